"""The calls of `os` and `fcntl` on descriptors of sockets, pipes and the terminal. A pipe is a pair of sockets."""

from __future__ import annotations

import fcntl
import os
import socket
from collections.abc import Callable
from os import close, read, write
from typing import Any

from . import endpoints, reports, terminal
from .patching import replace


def _on_socket(descriptor: int, call: Callable[..., Any], argument: object) -> Any:
    borrowed = socket.socket(fileno=descriptor)
    try:
        return call(borrowed, argument)
    finally:
        borrowed.detach()


def _read(descriptor: int, size: int) -> Any:
    if descriptor in endpoints.descriptors:
        return _on_socket(descriptor, socket.socket.recv, size)
    return terminal.read(size) if descriptor == 0 else read(descriptor, size)


def _write(descriptor: int, data: bytes) -> Any:
    if descriptor in endpoints.descriptors:
        return _on_socket(descriptor, socket.socket.send, data)
    return terminal.write(bytes(data)) if descriptor in (1, 2) else write(descriptor, data)


def _close(descriptor: int) -> None:
    (endpoints.close if descriptor in endpoints.descriptors else close)(descriptor)


def _only_on_files(module: Any, name: str) -> None:
    function = getattr(module, name)

    def call(file: Any, *args: Any, **options: Any) -> Any:
        if (file if isinstance(file, int) else file.fileno()) in endpoints.descriptors:
            reports.unsupported(f"{module.__name__}.{name} on a socket or pipe")
        return function(file, *args, **options)

    replace(module, **{name: call})


def start() -> None:
    replace(os, read=_read, write=_write, close=_close, pipe=lambda: tuple(end.detach() for end in socket.socketpair()))
    for name in ("fcntl", "ioctl"):
        _only_on_files(fcntl, name)
    for name in ("fdopen", "dup", "dup2", "set_blocking"):
        _only_on_files(os, name)
