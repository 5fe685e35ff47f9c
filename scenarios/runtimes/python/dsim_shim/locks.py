"""Advisory locks on files. The kernel keeps them, on the node's copies; a thread waits for one in virtual time."""

from __future__ import annotations

import contextlib
import errno
import fcntl
import functools
import os
from collections.abc import Callable
from fcntl import flock, lockf
from os import close, fstat
from os import lockf as os_lockf
from typing import Any

from . import channel, disk, originals, scheduler
from .patching import replace

POLL_SECONDS = 0.01
"""On a shared disk, no event reports that another node has released a lock."""

_locked: dict[int, disk.Inode] = {}


@functools.cache
def announce() -> None:
    """Has dsim wait for the real end of this process at a crash, since the kernel releases its locks only then."""
    channel.send("locks")


def acquire(file: Any, attempt: Callable[[int], object], *, waits: bool) -> Any:
    """Makes a call that fails while another holds the lock; if it `waits`, until it succeeds. Returns its result."""
    descriptor = file if isinstance(file, int) else file.fileno()
    originals.make_own(descriptor, "a lock")
    announce()
    _locked[descriptor] = disk.inode(fstat(descriptor))

    def is_over() -> bool:
        try:
            attempt(descriptor)
        except OSError as error:
            return error.errno not in (errno.EAGAIN, errno.EACCES)
        return True

    while waits and not scheduler.wait(is_over, POLL_SECONDS if disk.is_shared else None):
        pass
    try:
        return attempt(descriptor)
    except (BlockingIOError, PermissionError):
        scheduler.charge(scheduler.POLL_WORK)
        raise


def release_all() -> None:
    """Releases the locks of a process that has ended while the real one stays."""
    for descriptor, file in _locked.items():
        with contextlib.suppress(OSError):
            if disk.inode(fstat(descriptor)) == file:
                close(descriptor)


def _with_flags(real: Callable[..., object]) -> Callable[..., Any]:
    def lock(file: Any, operation: int, *region: int) -> Any:
        at_once = operation if operation == fcntl.LOCK_UN else operation | fcntl.LOCK_NB
        return acquire(file, lambda descriptor: real(descriptor, at_once, *region), waits=at_once != operation)

    return lock


def _os_lockf(descriptor: int, command: int, length: int) -> Any:
    at_once = os.F_TLOCK if command == os.F_LOCK else command
    return acquire(descriptor, lambda _: os_lockf(descriptor, at_once, length), waits=at_once != command)


def install() -> None:
    replace(fcntl, flock=_with_flags(flock), lockf=_with_flags(lockf))
    replace(os, lockf=_os_lockf)
