"""The buffers of `socket.makefile`. Each has a real lock, which a thread keeps while it waits for data.

A second thread that reads or closes the file would block outside the simulation. It waits for a simulated lock first.
"""

from __future__ import annotations

import io
import threading
import types
from collections.abc import Callable
from typing import Any

from .patching import after_import, replace

_READING = ("read", "read1", "readinto", "readinto1", "readline", "peek", "close")


def _guarded(buffer: Any) -> type:
    def initialize(file: Any, *args: Any) -> None:
        file._dsim_lock = threading.RLock()
        buffer.__init__(file, *args)

    def guard(method: Callable[..., Any]) -> Callable[..., Any]:
        def call(file: Any, *args: Any) -> Any:
            with file._dsim_lock:
                return method(file, *args)

        return call

    methods = {name: guard(getattr(buffer, name)) for name in _READING}
    return type(buffer.__name__, (buffer,), {"__init__": initialize, "__module__": "_io", **methods})


def install() -> None:
    def guard_files(socket: Any) -> None:
        buffers = {name: _guarded(getattr(io, name)) for name in ("BufferedReader", "BufferedRWPair")}
        replace(socket, io=types.SimpleNamespace(**{**vars(io), **buffers}))

    after_import("socket", guard_files)
