"""`select`, `poll` and `epoll` on simulated sockets and the terminal."""

from __future__ import annotations

import errno
import select
from collections.abc import Callable, Iterable
from select import POLLERR, POLLHUP, POLLIN, POLLNVAL, POLLOUT, POLLPRI
from typing import Any

from . import endpoints, scheduler, terminal
from .patching import replace


def _descriptor(file: Any) -> int:
    if not (isinstance(file, int) or hasattr(file, "fileno")):
        raise TypeError("argument must be an int, or have a fileno() method.")
    descriptor: int = file if isinstance(file, int) else file.fileno()
    if descriptor < 0:
        raise ValueError(f"file descriptor cannot be a negative integer ({descriptor})")
    return descriptor


def _events(descriptor: int) -> int:
    if endpoint := endpoints.descriptors.get(descriptor):
        return (
            POLLIN * endpoint.is_readable()
            | POLLOUT * endpoint.is_writable()
            | POLLERR * bool(endpoint.error)
            | POLLHUP * endpoint.is_idle()
        )
    if descriptor == 0:
        return POLLIN * bool(terminal.keyboard.typed)
    return POLLIN | POLLOUT if descriptor < endpoints.FIRST_DESCRIPTOR else POLLNVAL


def _wait(is_ready: Callable[[], object], seconds: float | None) -> None:
    scheduler.current.multiplexes = True
    if seconds == 0:  # an event loop does this between its callbacks
        scheduler.charge(scheduler.POLL_WORK // 10)
    else:
        scheduler.charge(scheduler.POLL_WORK)
        scheduler.wait(is_ready, seconds)


def _select(
    readers: Iterable[Any], writers: Iterable[Any], others: Iterable[Any], timeout: float | None = None
) -> tuple[list[Any], ...]:
    if timeout is not None and timeout < 0:
        raise ValueError("timeout must be non-negative")
    lists = {POLLIN: readers, POLLOUT: writers, POLLPRI: others}
    watched = [(file, _descriptor(file), event) for event, files in lists.items() for file in files]
    if any(_events(descriptor) == POLLNVAL for _, descriptor, _ in watched):
        raise endpoints.error(errno.EBADF)
    _wait(lambda: any(_events(descriptor) & event for _, descriptor, event in watched), timeout)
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
            _wait(self._ready, None if timeout is None or timeout < 0 else timeout / 1000)
        return self._ready(POLLNVAL)


class Epoll(Poll):
    """Level-triggered. Unlike `poll`, it ignores a socket that was closed, even if another gets its descriptor."""

    def __init__(self, sizehint: int = -1, flags: int = 0) -> None:
        super().__init__()
        self._registered: dict[int, endpoints.Endpoint | None] = {}
        self.closed = False

    def register(self, fd: object, eventmask: int = POLLIN | POLLPRI | POLLOUT) -> None:
        super().register(fd, eventmask)
        self._registered[_descriptor(fd)] = endpoints.descriptors.get(_descriptor(fd))

    def _ready(self, also: int = 0) -> list[tuple[int, int]]:
        return [
            (fd, events) for fd, events in super()._ready() if self._registered[fd] is endpoints.descriptors.get(fd)
        ]

    def poll(self, timeout: float | None = None, maxevents: int = -1) -> list[tuple[int, int]]:
        _wait(self._ready, None if timeout is None or timeout < 0 else timeout)
        return self._ready()[: maxevents if maxevents > 0 else None]

    def close(self) -> None:
        self.closed = True

    def __enter__(self) -> Epoll:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def install() -> None:
    replace(select, select=_select, poll=Poll, epoll=Epoll, EPOLLIN=POLLIN, EPOLLOUT=POLLOUT)
    for name in ("kqueue", "devpoll"):
        vars(select).pop(name, None)
