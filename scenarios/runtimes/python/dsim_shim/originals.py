"""Descriptors that were opened for reading, and so lead to the user's files. They move to the node's copies."""

from __future__ import annotations

import contextlib
import os
from os import close, dup2, fstat, lseek
from os import open as real_open

from . import disk, reports, syncs

_paths: dict[disk.Inode, str] = {}
"""The files that this process has opened: the path of each that is the user's, and "" for each of the node."""

_names: dict[disk.Inode, str] = {}
"""The last part of the path of each that is the node's."""

_readers: dict[int, disk.Inode] = {}


def on_open(descriptor: int, path: str, real: str) -> None:
    file = disk.inode(fstat(descriptor))
    _paths[file] = "" if disk.is_own(real) else disk.absolute(path)
    if _paths[file]:
        _readers[descriptor] = file
    else:
        _names[file] = os.path.basename(path)


def on_copy(descriptor: int, copy: int) -> None:
    if descriptor in _readers:
        _readers[copy] = _readers[descriptor]


def name_of(descriptor: int) -> str:
    """The name of a file of the node; empty for anything else."""
    return _names.get(disk.inode(fstat(descriptor)), "")


def is_own(descriptor: int) -> bool:
    return _paths.get(disk.inode(fstat(descriptor))) == ""


def _move(descriptor: int, real: str) -> None:
    copy = real_open(real, os.O_RDONLY)
    lseek(copy, lseek(descriptor, 0, os.SEEK_CUR), os.SEEK_SET)
    dup2(copy, descriptor, inheritable=False)
    close(copy)
    _paths[disk.inode(fstat(descriptor))] = ""


def _leads_to(descriptor: int, file: disk.Inode) -> bool:
    with contextlib.suppress(OSError):
        return disk.inode(fstat(descriptor)) == file
    return False


def follow_copies() -> None:
    """Moves the readers of files that have been copied, also by another process."""
    for descriptor, file in list(_readers.items()):
        if _leads_to(descriptor, file):
            with contextlib.suppress(FileNotFoundError):
                _move(descriptor, disk.copy_of(file))
        else:
            del _readers[descriptor]


def make_own(descriptor: int, call: str) -> None:
    """Prepares a call that changes or locks the file of a descriptor."""
    follow_copies()
    path = _paths.get(disk.inode(fstat(descriptor)))
    if path is None or disk.is_device(path):
        reports.unsupported(f"{call} on a descriptor that is no file from open()")
    if path:
        syncs.before_change("ENTRY", disk.to_read(path))
        _move(descriptor, disk.to_write(path))
        follow_copies()
