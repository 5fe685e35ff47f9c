"""Chooses the store behind `shelve` and `dbm`. GDBM and NDBM open their files in native code, so they are hidden."""

from __future__ import annotations

import sys
from importlib.machinery import PathFinder
from typing import Any

from . import channel, clock, databases, edition, reports, syncs
from .patching import after_import, hide, replace

_NATIVE_STORES = ("_gdbm", "_dbm")
_HAS_SQLITE_STORE = sys.version_info >= (3, 13)


def _has_replaced_store() -> bool:
    """Whether this Python would use a better store than `dbm.dumb` outside of dsim."""
    if _HAS_SQLITE_STORE:
        return sys.modules.get("dbm.sqlite3", True) is None
    return any(name in sys.builtin_module_names or PathFinder.find_spec(name) for name in _NATIVE_STORES)


def _choose_store(_dbm: Any) -> None:
    if not (_HAS_SQLITE_STORE and edition.has("SQLITE_SHELVES") and databases.is_fully_simulated()):
        hide("dbm.sqlite3")


def _explain_losses(dumb: Any) -> None:
    real_open = dumb.open

    def open_store(*args: Any, **options: Any) -> Any:
        if _has_replaced_store():
            reports.ignored("the native store behind shelve and dbm")
        if syncs.is_on:
            warning = f"{reports.here()}: shelve and dbm use dbm.dumb, which never syncs"
            channel.note("warning", reports.portable(warning))
        return real_open(*args, **options)

    replace(dumb, open=open_store)


def start() -> None:
    hide(*_NATIVE_STORES)
    after_import("dbm", _choose_store)
    if syncs.is_on or clock.restarted_nanos:  # the stores differ only in what survives a fault
        after_import("dbm.dumb", _explain_losses)
