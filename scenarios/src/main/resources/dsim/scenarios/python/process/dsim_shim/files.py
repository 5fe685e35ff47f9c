"""Leads `open` and the file functions of `os` to the node's disk. `os.path`, `pathlib` and `shutil` use them."""

from __future__ import annotations

import builtins
import contextlib
import errno
import io
import os
import time
import weakref
from builtins import open as real_open
from collections.abc import Callable, Iterator
from os import chdir, listdir, stat
from os import open as real_os_open
from typing import Any

from . import disk, reports, terminal
from .patching import after_import, hide, replace

WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC

_HIDDEN = ("dsim-runs", "__pycache__")
"""They appear between a run and its replay."""

_STANDARD_STREAMS = {0: 0, 1: 1, 2: 2, "/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2}

_EPOCH = 946_684_800.0

_written_at: dict[str, float] = {}
_open_files: list[weakref.ref[Any]] = []


def _on_disk(function: Callable[..., Any], translate: Callable[[str], str], *names: str) -> Callable[..., Any]:
    """A function whose first arguments, which have these names, are paths of the node."""

    def call(*args: Any, **options: Any) -> Any:
        if any(name.endswith("dir_fd") and value is not None for name, value in options.items()):
            reports.unsupported(f"os.{function.__name__} with dir_fd")
        options.pop("follow_symlinks", None)  # the links of the disk are not the program's
        paths = [*args[: len(names)], *(options.pop(name) for name in names if name in options)]
        try:
            real = [path if isinstance(path, int) else translate(os.fsdecode(path)) for path in paths]
            return function(*real, *args[len(names) :], **options)
        except OSError as error:
            for attribute, path in zip(("filename", "filename2"), paths):
                setattr(error, attribute, path if isinstance(path, int) else os.fspath(path))
            raise

    return call


def _report_input(path: str) -> None:
    if disk.is_original(path) and not disk.is_device(path):
        reports.input_file(disk.absolute(path))


def _os_open(path: Any, flags: int, mode: int = 0o666, **options: Any) -> Any:
    if not flags & (os.O_TRUNC | os.O_WRONLY):
        _report_input(os.fsdecode(path))
    if flags & WRITE_FLAGS:
        _written_at[disk.to_read(os.fsdecode(path))] = time.time()
    translate = disk.to_write if flags & WRITE_FLAGS else disk.to_read
    return _on_disk(real_os_open, translate, "path")(path, flags & ~os.O_NOFOLLOW, mode, **options)


def _stat(path: Any, **options: Any) -> os.stat_result:
    """The times of a file are when this process last opened it for writing, or else the beginning of the run."""
    real, seconds = stat(path, **options), _written_at.get(path, _EPOCH)
    fields = {name: getattr(real, name) for name in ("st_blksize", "st_blocks", "st_rdev")}
    for name in ("st_atime", "st_mtime", "st_ctime"):
        fields.update({name: seconds, name + "_ns": round(seconds * 1e9)})
    return os.stat_result((*real[:7], *[int(seconds)] * 3), fields)


class LogFile(io.TextIOWrapper):
    """A text file whose lines dsim sees too: some programs write only to a log."""

    lines: terminal.Lines

    def write(self, text: str) -> int:
        count = super().write(text)
        self.lines.write(text)
        return count

    def close(self) -> None:
        self.lines.end_line()
        super().close()


def _open(
    file: Any,
    mode: str = "r",
    buffering: int = -1,
    encoding: str | None = None,
    errors: str | None = None,
    newline: str | None = None,
    closefd: bool = True,
    opener: Callable[[str, int], int] | None = None,
) -> Any:
    if isinstance(file, (int, str)) and file in _STANDARD_STREAMS:
        return (terminal.Device if "b" in mode else terminal.text_stream)(_STANDARD_STREAMS[file])
    opened: Any = real_open(file, mode, buffering, encoding, errors, newline, closefd, opener or _os_open)
    if not opened.writable():
        return opened
    if "b" not in mode and not isinstance(file, int) and file != os.devnull:
        opened = LogFile(opened.detach(), encoding, errors, newline, line_buffering=buffering == 1)
        replace(opened, mode=mode, lines=terminal.Lines(os.path.basename(os.fsdecode(file))))
    _open_files.append(weakref.ref(opened, _open_files.remove))
    return opened


def is_redirected(frame: Any) -> bool:
    """Whether a frame that opens a file or forks is one of the shim's."""
    return bool(frame.f_globals.get("__package__") == __package__)


def _listdir(path: Any = ".") -> list[Any]:
    names = sorted(name for name in _on_disk(listdir, disk.to_read, "path")(path) if name not in _HIDDEN)
    return list(map(os.fsencode, names)) if isinstance(path, bytes) else names


class DirEntry:
    def __init__(self, directory: str, name: str) -> None:
        self.name = name
        self.path = os.path.join(directory, name)

    def __fspath__(self) -> str:
        return self.path

    def is_dir(self, **_: bool) -> bool:
        return os.path.isdir(self.path)

    def is_file(self, **_: bool) -> bool:
        return os.path.isfile(self.path)

    def is_symlink(self) -> bool:
        return False

    is_junction = is_symlink

    def stat(self, **_: bool) -> os.stat_result:
        return os.stat(self.path)


class Scan(Iterator[DirEntry]):
    def __init__(self, path: Any = ".") -> None:
        self._entries = (DirEntry(path, name) for name in _listdir(path))

    def __next__(self) -> DirEntry:
        return next(self._entries)

    def __enter__(self) -> Scan:
        return self

    def close(self, *_: object) -> None:
        self._entries.close()

    __exit__ = close


def _chdir(path: Any) -> None:
    _listdir(path)  # fails as chdir would
    disk.cwd = disk.absolute(os.fsdecode(path))
    with contextlib.suppress(OSError):
        chdir(disk.cwd)  # for imports


def _readlink(path: Any) -> str:
    os.stat(path)
    raise OSError(errno.EINVAL, os.strerror(errno.EINVAL), path)


def _redirect_databases(sqlite: Any) -> None:
    connect = sqlite.connect

    def on_disk(database: Any, *args: Any, **options: Any) -> Any:
        name = os.fsdecode(database)
        if name.startswith("file:"):
            reports.unsupported("sqlite3.connect with a URI")
        _report_input(name)
        return connect(name if name == ":memory:" else disk.to_write(name), *args, **options)

    replace(sqlite, connect=on_disk)


def flush_all() -> None:
    """What an orderly exit does. A crash loses what is buffered."""
    for reference in list(_open_files):
        with contextlib.suppress(OSError, ValueError):
            if file := reference():
                file.flush()


def _once_mounted(real: Callable[..., Any], simulated: Callable[..., Any]) -> Callable[..., Any]:
    """The server imports modules that store these functions, but itself works on the real file system."""
    return lambda *args, **options: (simulated if disk.is_mounted() else real)(*args, **options)


def install() -> None:
    simulated: dict[str, Callable[..., Any]] = {
        "open": _os_open,
        "listdir": _listdir,
        "scandir": Scan,
        "chdir": _chdir,
        "getcwd": lambda: disk.cwd,
        "readlink": _readlink,
        **dict.fromkeys(("stat", "lstat", "fstat"), _on_disk(_stat, disk.to_read, "path")),
        "listxattr": lambda *_args, **_options: [],
    }
    for name in ("access", "statvfs"):
        simulated[name] = _on_disk(getattr(os, name), disk.to_read, "path")
    for name in ("mkdir", "rmdir", "remove", "unlink", "chmod", "chown", "utime", "truncate"):
        simulated[name] = _on_disk(getattr(os, name), disk.to_write, "path")
    for name in ("rename", "replace", "link"):
        simulated[name] = _on_disk(getattr(os, name), disk.to_write, "src", "dst")
    for name in ("symlink", "mkfifo", "mknod", "fchdir", "setxattr", "removexattr"):
        simulated[name] = reports.refusal("os." + name)
    replace(os, **{name: _once_mounted(vars(os)[name], call) for name, call in simulated.items() if name in vars(os)})
    for module in (builtins, io):
        replace(module, open=_once_mounted(real_open, _open))
    hide("_dbm", "_gdbm", "dbm.sqlite3")  # they open files themselves; `shelve` then uses `dbm.dumb`
    after_import("sqlite3.dbapi2", _redirect_databases)
