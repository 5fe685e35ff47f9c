"""`select`, `poll` and `epoll` on simulated sockets and the terminal."""

from __future__ import annotations

import errno
import operator
import os
import select
from collections.abc import Callable, Container, Iterable
from os import fstat
from select import POLLERR, POLLHUP, POLLIN, POLLNVAL, POLLOUT, POLLPRI
from typing import Any

from . import endpoints, reports, scheduler, slack, terminal
from .patching import replace

POLLRDHUP, EPOLLONESHOT, EPOLLET = 1 << 13, 1 << 30, 1 << 31


def _descriptor(file: Any) -> int:
    if not (isinstance(file, int) or hasattr(file, "fileno")):
        raise TypeError("argument must be an int, or have a fileno() method.")
    descriptor: int = file if isinstance(file, int) else file.fileno()
    if descriptor < 0:
        raise ValueError(f"file descriptor cannot be a negative integer ({descriptor})")
    return descriptor


def _events(descriptor: int) -> int:
    if endpoint := endpoints.descriptors.get(descriptor):
        if endpoint.pipe_end == os.O_RDONLY:
            return POLLIN * bool(endpoint.stream) | POLLHUP * endpoint.has_eof
        if endpoint.pipe_end == os.O_WRONLY:
            return POLLOUT | POLLERR * endpoint.has_eof
        return (
            POLLIN * endpoint.is_readable()
            | POLLOUT * endpoint.is_writable()
            | POLLERR * bool(endpoint.error)
            | POLLHUP * (endpoint.is_idle() or endpoint.has_lost_twin())
            | POLLRDHUP * endpoint.has_eof
        )
    if terminal.is_keyboard(descriptor):
        return POLLIN * bool(terminal.keyboard.typed)
    try:
        fstat(descriptor)
    except OSError:
        return POLLNVAL
    return POLLIN | POLLOUT


def _wait(is_ready: Callable[[], object], seconds: float | None, descriptors: Container[int]) -> None:
    scheduler.current.multiplexes = True
    scheduler.report_concurrency()
    if seconds == 0:  # an event loop does this between its callbacks
        scheduler.charge(scheduler.POLL_WORK // 10)
    else:
        scheduler.charge(scheduler.POLL_WORK)
        wait = terminal.wait if 0 in descriptors and terminal.is_keyboard(0) else scheduler.wait
        wait(is_ready, seconds and slack.added_to(seconds))


def _select(
    readers: Iterable[Any], writers: Iterable[Any], others: Iterable[Any], timeout: float | None = None
) -> tuple[list[Any], ...]:
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    lists = {POLLIN | POLLHUP | POLLERR: readers, POLLOUT: writers, POLLPRI: others}
    watched = [(file, _descriptor(file), event) for event, files in lists.items() for file in files]
    if any(_events(descriptor) == POLLNVAL for _, descriptor, _ in watched):
        raise endpoints.error(errno.EBADF)
    descriptors = [descriptor for _, descriptor, _ in watched]
    _wait(lambda: any(_events(descriptor) & event for _, descriptor, event in watched), timeout, descriptors)
    return tuple([file for file, descriptor, event in watched if _events(descriptor) & event & kind] for kind in lists)


class Poll:
    def __init__(self) -> None:
        self._masks: dict[int, int] = {}

    def register(self, fd: object, eventmask: int = POLLIN | POLLPRI | POLLOUT) -> None:
        self._masks[_descriptor(fd)] = eventmask | POLLERR | POLLHUP

    def modify(self, fd: object, eventmask: int) -> None:
        if _descriptor(fd) not in self._masks:
            raise endpoints.error(errno.ENOENT)
        self.register(fd, eventmask)

    def unregister(self, fd: object) -> None:
        del self._masks[_descriptor(fd)]

    def _ready(self, also: int = 0) -> list[tuple[int, int]]:
        return [(fd, events) for fd, mask in self._masks.items() if (events := _events(fd) & (mask | also))]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        if not any(_events(fd) == POLLNVAL for fd in self._masks):
            _wait(self._ready, None if timeout is None or timeout < 0 else timeout / 1000, self._masks)
        return self._ready(POLLNVAL)


class Interest:
    """A socket in an `Epoll`."""

    def __init__(self, descriptor: int, mask: int) -> None:
        self.descriptor = descriptor
        self.endpoint = endpoints.descriptors.get(descriptor)
        self.mask = mask | POLLERR | POLLHUP
        self.reported_at = -1  # the number of changes of the socket

    def is_open(self) -> bool:
        """Closing removes a socket, even if another gets its descriptor."""
        return self.endpoint is endpoints.descriptors.get(self.descriptor)

    def _changes(self) -> int:
        return self.endpoint.changes if self.endpoint else terminal.keyboard.lines

    def events(self) -> int:
        if not self.is_open() or (self.mask & EPOLLET and self.reported_at == self._changes()):
            return 0
        return _events(self.descriptor) & self.mask

    def report(self) -> tuple[int, int]:
        events, self.reported_at = self.events(), self._changes()
        if self.mask & EPOLLONESHOT:
            self.mask = 0
        return self.descriptor, events


class Epoll:
    def __init__(self, sizehint: int = -1, flags: int = 0) -> None:
        if operator.index(sizehint) <= 0 and sizehint != -1:
            raise ValueError("negative sizehint")
        self._interests: dict[int, Interest] = {}
        self.closed = False

    def _has(self, fd: object) -> bool:
        self.__enter__()
        if _events(_descriptor(fd)) == POLLNVAL:
            raise endpoints.error(errno.EBADF)
        return _descriptor(fd) in self._interests and self._interests[_descriptor(fd)].is_open()

    def register(self, fd: object, eventmask: int = POLLIN | POLLPRI | POLLOUT) -> None:
        if self._has(fd):
            raise endpoints.error(errno.EEXIST)
        if _descriptor(fd) > 2 and _descriptor(fd) not in endpoints.descriptors:
            raise endpoints.error(errno.EPERM)  # a file
        self._interests[_descriptor(fd)] = Interest(_descriptor(fd), eventmask)

    def modify(self, fd: object, eventmask: int) -> None:
        if not self._has(fd):
            raise endpoints.error(errno.ENOENT)
        self._interests[_descriptor(fd)] = Interest(_descriptor(fd), eventmask)

    def unregister(self, fd: object) -> None:
        try:
            if not self._has(fd):
                raise endpoints.error(errno.ENOENT)
        finally:
            self._interests.pop(_descriptor(fd), None)

    def _ready(self) -> list[Interest]:
        return [interest for interest in self._interests.values() if interest.events()]

    def poll(self, timeout: float | None = None, maxevents: int = -1) -> list[tuple[int, int]]:
        self.__enter__()
        if maxevents < 1 and maxevents != -1:
            raise ValueError(f"maxevents must be greater than 0, got {maxevents}")
        _wait(self._ready, None if timeout is None or timeout < 0 else timeout, self._interests)
        return [interest.report() for interest in self._ready()[: maxevents if maxevents > 0 else None]]

    def close(self) -> None:
        self.closed = True

    def __enter__(self) -> Epoll:
        if self.closed:
            raise ValueError("I/O operation on closed epoll object")
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    fileno = reports.refusal("select.epoll.fileno")
    fromfd = reports.refusal("select.epoll.fromfd")


def install() -> None:
    replace(select, select=_select, poll=Poll, epoll=Epoll, EPOLLIN=POLLIN, EPOLLOUT=POLLOUT)
    for name in ("kqueue", "devpoll"):
        vars(select).pop(name, None)
