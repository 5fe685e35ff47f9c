"""The calls of `os` and `fcntl` on descriptors of sockets, pipes and the terminal. A pipe is a pair of sockets."""

from __future__ import annotations

import errno
import fcntl
import os
import resource
import socket
import stat
import struct
import sys
import termios
from collections.abc import Callable, Iterable
from fcntl import fcntl as real_fcntl
from fcntl import ioctl as real_ioctl
from os import close, dup, dup2
from typing import Any

from . import channel, endpoints, locks, names, originals, reports, sockets, terminal
from .patching import replace

SIOCGIFADDR = 0x8915

SOFT_LIMIT, HARD_LIMIT = 1024, 524_288
"""The limits of descriptors that most distributions of Linux set."""

_LOCKING = {
    getattr(fcntl, command): getattr(fcntl, command.removesuffix("W"))
    for command in ("F_GETLK", "F_SETLK", "F_SETLKW", "F_OFD_GETLK", "F_OFD_SETLK", "F_OFD_SETLKW")
    if hasattr(fcntl, command)
}
"""The commands of `fcntl` for locks, each with its form that does not wait."""

_HARMLESS_COMMANDS = [
    getattr(fcntl, command, None)
    for command in ("F_GETFD", "F_SETFD", "F_GETFL", "F_SETFL", "F_DUPFD", "F_DUPFD_CLOEXEC", "F_FULLFSYNC")
]


def _on_socket(descriptor: int, call: Callable[..., Any], argument: object) -> Any:
    borrowed = socket.socket(fileno=descriptor)
    try:
        return call(borrowed, argument)
    finally:
        borrowed.detach()


def _read(descriptor: int, size: int) -> Any:
    if descriptor in endpoints.descriptors:
        if endpoints.lookup(descriptor).pipe_end == os.O_WRONLY:
            raise endpoints.error(errno.EBADF)
        return _on_socket(descriptor, socket.socket.recv, size)
    return terminal.read(descriptor, size)


def _write(descriptor: int, data: bytes) -> Any:
    if descriptor in endpoints.descriptors:
        if endpoints.lookup(descriptor).pipe_end == os.O_RDONLY:
            raise endpoints.error(errno.EBADF)
        return _on_socket(descriptor, socket.socket.send, data)
    return terminal.write(descriptor, data)


def _readv(descriptor: int, buffers: Iterable[Any]) -> int:
    views = [memoryview(buffer).cast("B") for buffer in buffers]
    return sockets.scatter(_read(descriptor, sum(map(len, views))), views)


def _close(descriptor: int) -> None:
    if channel.uses(descriptor):
        reports.unsupported("os.close of a descriptor that the program has not opened")
    terminal.descriptors.pop(descriptor, None)
    (endpoints.close if descriptor in endpoints.descriptors else close)(descriptor)


def _on_copy(descriptor: int, copy: int) -> int:
    """If the copy was standard output and now leads to a file, its lines count as lines of that file."""
    originals.on_copy(descriptor, copy)
    if descriptor in terminal.descriptors:
        terminal.descriptors[copy] = terminal.descriptors[descriptor]
    elif copy in (1, 2) and (name := originals.name_of(descriptor)):
        terminal.descriptors[copy] = terminal.Lines(name)
    else:
        terminal.descriptors.pop(copy, None)
    return copy


def _dup2(fd: int, fd2: int, inheritable: bool = True) -> int:
    if fd in endpoints.descriptors or fd2 >= endpoints.FIRST_DESCRIPTOR:
        reports.unsupported("os.dup2 on a socket or pipe")
    if channel.uses(fd2):
        reports.unsupported("os.dup2 onto a descriptor that the program has not opened")
    return _on_copy(fd, dup2(fd, fd2, inheritable))


def _fcntl(descriptor: int, command: int, argument: int = 0) -> int:
    owner = terminal.keyboard if terminal.is_keyboard(descriptor) else endpoints.lookup(descriptor)
    if command == fcntl.F_GETFL:
        return os.O_RDWR | os.O_NONBLOCK * owner.is_nonblocking
    if command == fcntl.F_GETFD:
        return 0 if descriptor in endpoints.inheritable else fcntl.FD_CLOEXEC
    if command == fcntl.F_SETFL:
        owner.is_nonblocking = bool(argument & os.O_NONBLOCK)
    elif command == fcntl.F_SETFD:
        endpoints.set_inheritable(descriptor, not argument & fcntl.FD_CLOEXEC)
    else:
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


def _fstat(descriptor: int) -> os.stat_result:
    endpoint = endpoints.lookup(descriptor)
    mode = stat.S_IFIFO | 0o600 if endpoint.pipe_end is not None else stat.S_IFSOCK | 0o777
    return os.stat_result((mode, endpoint.serial, 0, 1, os.getuid(), os.getgid(), 0, 0, 0, 0))


def _pipe(flags: int = 0) -> tuple[int, ...]:
    ends = tuple(end.detach() for end in socket.socketpair())
    for endpoint, end in zip(map(endpoints.lookup, ends), (os.O_RDONLY, os.O_WRONLY)):
        endpoint.pipe_end = end
        endpoint.is_nonblocking |= bool(flags & os.O_NONBLOCK)
    return ends


def _sendfile(descriptor: int, source: int, offset: int | None, count: int) -> Any:
    if sys._getframe(3).f_globals.get("__package__") == "asyncio":  # it then sends in pieces itself
        raise endpoints.error(errno.EINVAL)
    data = os.read(source, count) if offset is None else os.pread(source, count, offset)
    sent = 0
    try:
        sent = _write(descriptor, data) if data else 0
    finally:
        if offset is None and sent < len(data):
            os.lseek(source, sent - len(data), os.SEEK_CUR)
    return sent


def _fcntl_of_file(descriptor: int, command: int, argument: Any = 0) -> Any:
    if command in _LOCKING:
        at_once = _LOCKING[command]
        return locks.acquire(descriptor, lambda _: real_fcntl(descriptor, at_once, argument), waits=at_once != command)
    if command == getattr(fcntl, "F_FULLFSYNC", None):
        os.fsync(descriptor)  # so that the data survives a power loss
    if command not in _HARMLESS_COMMANDS:
        reports.unsupported(f"fcntl.fcntl with command {command}")
    result = real_fcntl(descriptor, command, argument)
    return _on_copy(descriptor, result) if command in (fcntl.F_DUPFD, fcntl.F_DUPFD_CLOEXEC) else result


def _ioctl_of_file(descriptor: int, request: int, *args: Any) -> Any:
    """Some requests change a file that is open for reading. Requests for terminals fail."""
    if descriptor > 2 and request not in (termios.FIONREAD, termios.FIOCLEX, termios.TIOCGWINSZ):
        originals.make_own(descriptor, "fcntl.ioctl")
    return real_ioctl(descriptor, request, *args)


def _divert(
    module: Any, name: str, simulated: Callable[..., Any], on_files: Any = None, *, on_input: bool = False
) -> None:
    """Replaces a function for sockets and pipes. Files keep the present one, unless another is given."""
    if not hasattr(module, name):
        return
    real = on_files or getattr(module, name)

    def call(file: Any, *args: Any, **options: Any) -> Any:
        descriptor = file.fileno() if hasattr(file, "fileno") else file
        is_simulated = descriptor in endpoints.descriptors or (on_input and terminal.is_keyboard(descriptor))
        return (simulated if is_simulated else real)(descriptor, *args, **options)

    replace(module, **{name: call})


def start() -> None:
    replace(os, read=_read, write=_write, close=_close, pipe=_pipe, pipe2=_pipe, dup2=_dup2)
    replace(os, readv=_readv, writev=lambda descriptor, buffers: _write(descriptor, b"".join(buffers)))
    if hasattr(os, "readinto"):
        replace(os, readinto=lambda descriptor, buffer: _readv(descriptor, [buffer]))
    _divert(fcntl, "fcntl", _fcntl, _fcntl_of_file, on_input=True)
    _divert(fcntl, "ioctl", _ioctl, _ioctl_of_file)
    _divert(os, "get_blocking", _get_blocking, on_input=True)
    _divert(os, "set_blocking", _set_blocking, on_input=True)
    _divert(os, "get_inheritable", lambda descriptor: descriptor in endpoints.inheritable)
    _divert(os, "set_inheritable", endpoints.set_inheritable)
    _divert(os, "dup", lambda descriptor: endpoints.lookup(descriptor).open(), lambda file: _on_copy(file, dup(file)))
    _divert(os, "fstat", _fstat)
    _divert(os, "sendfile", _sendfile)


def start_limit() -> None:
    get_real, set_real = resource.getrlimit, resource.setrlimit

    def getrlimit(kind: int) -> Any:
        return (endpoints.limit, HARD_LIMIT) if kind == resource.RLIMIT_NOFILE else get_real(kind)

    def setrlimit(kind: int, limits: tuple[int, int]) -> None:
        if kind != resource.RLIMIT_NOFILE:
            set_real(kind, limits)
        elif 0 <= limits[0] <= HARD_LIMIT:
            endpoints.limit = limits[0]
        else:
            raise ValueError("not allowed to raise maximum limit")

    endpoints.limit = SOFT_LIMIT
    replace(resource, getrlimit=getrlimit, setrlimit=setrlimit)
