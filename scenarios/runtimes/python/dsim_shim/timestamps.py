"""The times of modification of the node's files, by the node's clock.

The kernel gives a file the real time when it changes. Before virtual time passes, the file gets the virtual time in
its place. So the time moves with the file, survives a crash, and is the same for all who share the disk.
"""

from __future__ import annotations

import contextlib
import os
from os import stat, utime
from time import time_ns as real_time_ns
from typing import NamedTuple

from . import clock, disk, scheduler

_TOLERANCE_NANOS = 2 * 10**9
_SERVER_STARTED_NANOS = real_time_ns()


class Writer(NamedTuple):
    descriptor: int
    real: str
    file: disk.Inode
    step_time: int
    opened_nanos: int


_writers: list[Writer] = []

_changed: list[str] = []
"""The real paths that the latest operation may have changed."""

databases: set[str] = set()
"""The real paths of files that SQLite may change at any time."""


def _is_real(status: os.stat_result) -> bool:
    return _SERVER_STARTED_NANOS - _TOLERANCE_NANOS < status.st_mtime_ns < real_time_ns() + _TOLERANCE_NANOS


def _stamp(target: int | str, nanos: int, file: disk.Inode | None = None) -> bool:
    """Sets the time of a file that has changed. Returns whether the descriptor or path still leads to the file."""
    with contextlib.suppress(OSError):
        status = stat(target)
        if file in (None, disk.inode(status)):
            if _is_real(status):
                utime(target, ns=(nanos, nanos))
            return True
    return False


def settle() -> None:
    """Gives the virtual time to all that this process has changed since the last call."""
    for writer in _writers[::-1]:
        nanos = writer.opened_nanos if writer.step_time == scheduler.step_time else clock.peek_ns()
        if not _stamp(writer.descriptor, nanos, writer.file):
            _stamp(writer.real, nanos, writer.file)
            _writers.remove(writer)
    _changed.extend(databases)
    while _changed:
        _stamp(_changed.pop(), clock.peek_ns())


def before_change(real: str) -> None:
    """Announces an operation on an entry of the node's disk, and so on its directory."""
    _changed.extend((real, os.path.dirname(real)))


def add_writer(descriptor: int, real: str, opened_nanos: int) -> None:
    _writers.append(Writer(descriptor, real, disk.inode(stat(descriptor)), scheduler.step_time, opened_nanos))


def of_own(target: int | str) -> int:
    """The time of a file of the node, in nanoseconds. A file that native code has changed gets its time only now."""
    settle()
    _stamp(target, clock.peek_ns())
    return stat(target).st_mtime_ns
