"""The calls of `os` and `fcntl` on descriptors of sockets, pipes and the terminal. A pipe is a pair of sockets."""

from __future__ import annotations

import fcntl
import os
import socket
import struct
from collections.abc import Callable
from os import close, read, write
from typing import Any

from . import endpoints, names, reports, terminal
from .patching import replace

SIOCGIFADDR = 0x8915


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


def _fcntl(descriptor: int, command: int, argument: int = 0) -> int:
    owner = endpoints.lookup(descriptor) if descriptor else terminal.keyboard
    if command == fcntl.F_GETFL:
        return os.O_RDWR | os.O_NONBLOCK * owner.is_nonblocking
    if command == fcntl.F_GETFD:
        return fcntl.FD_CLOEXEC
    if command == fcntl.F_SETFL:
        owner.is_nonblocking = bool(argument & os.O_NONBLOCK)
    elif command != fcntl.F_SETFD:
        reports.unsupported(f"fcntl.fcntl with command {command}")
    return 0


def _get_blocking(descriptor: int) -> bool:
    return not _fcntl(descriptor, fcntl.F_GETFL) & os.O_NONBLOCK


def _set_blocking(descriptor: int, blocking: bool) -> None:
    _fcntl(descriptor, fcntl.F_SETFL, 0 if blocking else os.O_NONBLOCK)


def _ioctl(_descriptor: int, request: int, argument: object = 0, _mutates: bool = True) -> bytes:
    """Fills in a `struct ifreq`. Every interface but `lo` has the address of the node."""
    if request != SIOCGIFADDR or not isinstance(argument, bytes):
        reports.unsupported(f"fcntl.ioctl with request {request:#x} on a socket or pipe")
    ip = names.LOOPBACK if argument.startswith(b"lo\0") else names.own_ip
    answer = struct.pack("16sHH4s", argument, socket.AF_INET, 0, socket.inet_aton(ip))
    return answer + argument[len(answer) :]


def _divert(module: Any, name: str, simulated: Callable[..., Any], *, on_input: bool = False) -> None:
    """Replaces a function for sockets and pipes. Files keep the real one."""
    real = getattr(module, name)

    def call(file: Any, *args: Any, **options: Any) -> Any:
        descriptor = file if isinstance(file, int) else file.fileno()
        is_simulated = descriptor in endpoints.descriptors or (on_input and descriptor == 0)
        return (simulated if is_simulated else real)(descriptor, *args, **options)

    replace(module, **{name: call})


def start() -> None:
    replace(os, read=_read, write=_write, close=_close, pipe=lambda: tuple(end.detach() for end in socket.socketpair()))
    _divert(fcntl, "fcntl", _fcntl, on_input=True)
    _divert(os, "get_blocking", _get_blocking, on_input=True)
    _divert(os, "set_blocking", _set_blocking, on_input=True)
    _divert(fcntl, "ioctl", _ioctl)
    for name in ("fdopen", "dup", "dup2"):
        _divert(os, name, reports.refusal(f"os.{name} on a socket or pipe"))
