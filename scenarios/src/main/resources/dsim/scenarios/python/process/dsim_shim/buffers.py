"""The buffers of `socket.makefile`. Each has a real lock, which a thread keeps while others run.

A second thread that uses the file would block outside the simulation. It waits for a simulated lock first.
"""

from __future__ import annotations

import io
import threading
import types
from collections.abc import Callable
from typing import Any

from .patching import after_import, replace

_READING = ("read", "read1", "readinto", "readinto1", "readline", "peek", "close")
_WRITING = ("write", "flush", "close")


def _guard(method: Callable[..., Any], side: int) -> Callable[..., Any]:
    def call(file: Any, *args: Any) -> Any:
        with file._dsim_locks[side]:
            return method(file, *args)

    return call


def _guarded(buffer: Any, *sides: tuple[str, ...]) -> type:
    """A subclass with a simulated lock for the methods of each side."""

    def initialize(file: Any, *args: Any) -> None:
        file._dsim_locks = [threading.RLock() for _ in sides]
        buffer.__init__(file, *args)

    methods: dict[str, Callable[..., Any]] = {}
    for side, names in enumerate(sides):
        methods.update({name: _guard(methods.get(name, getattr(buffer, name)), side) for name in names})
    methods.update(__init__=initialize, __repr__=lambda file: "<_io." + buffer.__repr__(file)[1:])
    return type(buffer.__name__, (buffer,), {"__module__": "_io", **methods})


def install() -> None:
    def guard_files(socket: Any) -> None:
        buffers = {
            "BufferedReader": _guarded(io.BufferedReader, _READING),
            "BufferedWriter": _guarded(io.BufferedWriter, _WRITING),
            "BufferedRWPair": _guarded(io.BufferedRWPair, _WRITING, _READING),
        }
        replace(socket, io=types.SimpleNamespace(**{**vars(io), **buffers}))

    after_import("socket", guard_files)
