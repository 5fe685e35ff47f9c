"""Buffers over a socket, a pipe or the terminal. Each has a real lock, which a thread keeps while others run.

A second thread that uses the file would block outside the simulation. It waits for a simulated lock first.
The buffers that `open` gives to a file on the disk never wait, and stay as they are.
"""

from __future__ import annotations

import io
import threading
from collections.abc import Callable
from typing import Any

from .patching import extend

_READING = ("read", "read1", "readinto", "readinto1", "readline", "peek", "close")
_WRITING = ("write", "flush", "close")


def _guard(method: Callable[..., Any], side: int) -> Callable[..., Any]:
    def call(file: Any, *args: Any) -> Any:
        if "_dsim_locks" not in vars(file):
            file._dsim_locks = threading.RLock(), threading.RLock()
        with file._dsim_locks[side]:
            return method(file, *args)

    return call


def _guard_class(name: str, *sides: tuple[str, ...]) -> None:
    """Gives the methods of each side a simulated lock."""
    buffer = getattr(io, name)
    methods: dict[str, Callable[..., Any]] = {}
    for side, names in enumerate(sides):
        methods.update({each: _guard(methods.get(each, getattr(buffer, each)), side) for each in names})
    extend(io, name, **methods)


def install() -> None:
    _guard_class("BufferedReader", _READING)
    _guard_class("BufferedWriter", _WRITING)
    _guard_class("BufferedRWPair", _WRITING, _READING)
