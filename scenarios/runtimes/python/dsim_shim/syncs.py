"""Tells dsim what the program makes durable, if the node may lose power. See `DurableDisk.java`."""

from __future__ import annotations

import _thread
import mmap
import os
import stat as modes
import sys
from _io import FileIO
from os import fsync as real_fsync
from os import stat
from typing import Any

from . import channel, disk, reports, scheduler
from .patching import after_import, extend, replace, replace_in_c_class

_C_FUNCTIONS = ("fsync", "fdatasync", "msync", "sync", "syncfs", "sync_file_range", "pwritev2")
_NATIVE_STORES = ("apsw", "berkeleydb", "duckdb", "leveldb", "lmdb", "plyvel", "rocksdb", "rocksdict")

is_on = False


def _announce(call: str, inode: int) -> None:
    while millis := int(channel.ask("sync", call, inode)):
        scheduler.wait(None, millis / 1000)


def before_change(kind: str, real: str | bytes) -> None:
    """Announces a path that may change. `ChangedPath.java` describes the kinds."""
    if is_on and real and b"\0" not in (path := os.fsencode(real)):
        channel.note("changes", kind, path.hex())


def in_native_code(path: bytes) -> None:
    """The caller may hold a real lock, so it must not wait if another thread could run into that lock."""
    _announce("SYNC_AT_ONCE" if _thread._count() else "SYNC", stat(path).st_ino)


def on_open(descriptor: int, flags: int) -> None:
    if is_on and flags & (os.O_SYNC | os.O_DSYNC):
        _announce("OPEN_SYNCHRONOUS", stat(descriptor).st_ino)
    elif is_on and flags & os.O_TRUNC:
        _announce("TRUNCATED", stat(descriptor).st_ino)


def _fsync(fd: Any) -> None:
    status = stat(fd if isinstance(fd, int) else fd.fileno())
    if modes.S_ISREG(status.st_mode) or modes.S_ISDIR(status.st_mode):
        _announce("SYNC", status.st_ino)
    else:
        real_fsync(fd)  # raises the error


def _watch_truncations() -> None:
    real_truncate, real_ftruncate, real_method = os.truncate, os.ftruncate, FileIO.truncate

    def truncate(path: Any, length: int) -> None:
        real_truncate(path, length)
        _announce("TRUNCATED", stat(path if isinstance(path, int) else disk.to_read(os.fsdecode(path))).st_ino)

    def ftruncate(fd: int, length: int) -> None:
        real_ftruncate(fd, length)
        _announce("TRUNCATED", stat(fd).st_ino)

    def method(file: FileIO, size: int | None = None) -> int:
        length = real_method(file, size)
        _announce("TRUNCATED", stat(file.fileno()).st_ino)
        return length

    replace(os, truncate=truncate, ftruncate=ftruncate)
    replace_in_c_class(FileIO, truncate=method)


def _watch_mappings() -> None:
    real_flush = mmap.mmap.flush

    def remember(mapping: Any, fileno: int, *_args: object, **_options: object) -> None:
        mapping._dsim_inode = stat(fileno).st_ino if fileno >= 0 else 0

    def flush(mapping: Any, *args: int) -> None:
        real_flush(mapping, *args)
        if mapping._dsim_inode:
            _announce("SYNC", mapping._dsim_inode)

    extend(mmap, "mmap", __init__=remember, flush=flush)


def _warn_of_unseen(way: str) -> None:
    reports.warn(f"dsim cannot see a sync by {way}, so a power loss may take data that would really be safe")
    reports.ignored("a sync by " + way)


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event == "ctypes.dlsym" and arguments[1] in _C_FUNCTIONS:
        _warn_of_unseen(f"ctypes ({arguments[1]})")


def _watch_pwritev() -> None:
    real = os.pwritev

    def pwritev(fd: int, buffers: Any, offset: int, flags: int = 0) -> int:
        if flags & (os.RWF_SYNC | os.RWF_DSYNC):
            reports.warn("RWF_SYNC and RWF_DSYNC are not simulated, so a power loss takes nothing from this file")
            on_open(fd, os.O_SYNC)
        return real(fd, buffers, offset, flags)

    replace(os, pwritev=pwritev)


def start() -> None:
    disk.copy_listeners.append(lambda path: _announce("SYNC_AT_ONCE", stat(path).st_ino))
    replace(os, **{name: _fsync for name in ("fsync", "fdatasync") if hasattr(os, name)})
    replace(os, sync=lambda: _announce("SYNC_ALL", 0))
    _watch_truncations()
    _watch_mappings()
    if hasattr(os, "RWF_SYNC"):
        _watch_pwritev()
    sys.addaudithook(_audit)
    for store in _NATIVE_STORES:
        after_import(store, lambda module: _warn_of_unseen(f"the native code of {module.__name__}"))
