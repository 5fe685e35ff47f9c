"""`breakpoint()`, and the debugger of a node that dsim runs with `--debug`. The run is the same with and without it."""

from __future__ import annotations

import importlib
import os
import sys
from typing import Any

from . import channel, identity, patching, reports

_session: Any = None


def attach() -> None:
    """Loads pdb for itself: a program that imports the same modules still runs their code."""
    global _session
    known = set(sys.modules)
    with patching.postponed_hooks(), identity.provisional():
        _session = importlib.import_module(".pdb_session", __package__).Session()
    for name in sys.modules.keys() - known:
        del sys.modules[name]


def begin() -> None:
    """Lets the debugger stop at the first line of the program."""
    if _session:
        _session.begin()


def _stop(*_args: object, **_options: object) -> None:
    if _session:
        _session.stop_in(reports.own_frame(sys._getframe()))
    else:
        activity = channel.activity
        reports.warn("the breakpoint is skipped: add --debug with the name of the node to stop there")
        channel.activity = activity


def _on_breakpoint(*_args: object, **_options: object) -> None:
    if os.environ.get("PYTHONBREAKPOINT") != "0":
        _stop()


def start() -> None:
    """The program's own pdb would wait for lines that the scenario never types."""
    patching.replace(sys, breakpointhook=_on_breakpoint)
    patching.after_import("pdb", lambda pdb: patching.replace(pdb, set_trace=_stop))
