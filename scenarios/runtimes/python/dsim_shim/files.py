"""Leads `open` and the file functions of `os` to the node's disk. `os.path`, `pathlib` and `shutil` use them."""

from __future__ import annotations

import builtins
import contextlib
import errno
import io
import os
import time
import weakref
from _io import FileIO
from builtins import open as real_open
from collections.abc import Callable, Iterator
from os import access, chdir, listdir, stat
from os import open as real_os_open
from typing import Any

from . import channel, disk, endpoints, originals, pipes, reports, scheduler, syncs, terminal, timestamps
from .patching import after_import, extend, replace

WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC

_HIDDEN = ("dsim-runs", "__pycache__")
"""Programs must not see these folders, because they appear between a run and its replay."""

_STANDARD_STREAMS = {"/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2}

_RANDOM_DEVICES = ("/dev/random", "/dev/urandom")

_open_files: list[weakref.ref[Any]] = []

_noted: dict[tuple[str, ...], object] = {}
"""The time of the step in which each note was last sent."""


def _note(command: str, *paths: str) -> None:
    """Lets dsim find the files that nodes try to share. No other node runs during a step, so one note is enough."""
    if _noted.get((command, paths[0])) != scheduler.step_time:
        _noted[command, paths[0]] = scheduler.step_time
        channel.note(command, *map(channel.encode, paths))


def to_write(path: str, kind: str = "ENTRY") -> str:
    """The real path for an operation that changes an entry of the node's disk."""
    view = disk.to_read(path)
    if disk.is_device(view):
        reports.unsupported("changing " + disk.absolute(path))
    timestamps.settle()
    syncs.before_change(kind, view)
    real = disk.to_write(path)
    originals.follow_copies()
    if real:
        timestamps.before_change(real)
        _note("changes-file", disk.absolute(path), real)
    return real


def _to_move(path: str) -> str:
    return to_write(path, "MOVE")


def _on_disk(function: Callable[..., Any], translate: Callable[[str], str], *names: str) -> Callable[..., Any]:
    """A function whose first arguments, which have these names, are paths of the node."""

    def call(*args: Any, **options: Any) -> Any:
        if any(name.endswith("dir_fd") and value is not None for name, value in options.items()):
            reports.unsupported(f"os.{function.__name__} with dir_fd")
        options.pop("follow_symlinks", None)  # the links of the disk are not the program's
        paths = [*args[: len(names)], *(options.pop(name) for name in (*names, "fd") if name in options)]
        try:
            if translate is to_write and paths and isinstance(paths[0], int):
                originals.make_own(paths[0], "os." + function.__name__)
            real = [path if isinstance(path, int) else translate(os.fsdecode(path)) for path in paths]
            return function(*real, *args[len(names) :], **options)
        except OSError as error:
            for attribute, path in zip(("filename", "filename2"), paths):
                setattr(error, attribute, path if isinstance(path, int) else os.fspath(path))
            raise

    return call


def _to_examine(path: str) -> str:
    """The real path for asking about a file. A program may wait for a file that another node creates."""
    real = disk.to_read(path)
    if not access(real, os.F_OK):
        _note("seeks-file", disk.absolute(path))
    return real


def report_input(path: str) -> None:
    _note("seeks-file", disk.absolute(path))
    if disk.is_original(path) and not disk.is_device(path):
        reports.input_file(disk.absolute(path))


def _os_open(path: Any, flags: int, mode: int = 0o666, **options: Any) -> Any:
    name = os.fsdecode(path)
    real = disk.to_read(name)
    if real in _RANDOM_DEVICES:
        reports.warn_of_randomness(real)
    if not flags & (os.O_TRUNC | os.O_WRONLY):
        report_input(name)
    opened_nanos = time.time_ns() if flags & WRITE_FLAGS else 0
    is_changing = flags & WRITE_FLAGS and real not in disk.WRITABLE_DEVICES
    open_on_disk = _on_disk(real_os_open, to_write if is_changing else disk.to_read, "path")
    descriptor = open_on_disk(path, flags & ~os.O_NOFOLLOW, mode, **options)
    originals.on_open(descriptor, name, real)
    if is_changing:
        timestamps.add_writer(descriptor, real, opened_nanos)
        syncs.on_open(descriptor, flags)
    return descriptor


def _stat(path: Any, **options: Any) -> os.stat_result:
    """Reports the time of the last modification for all three times of a file."""
    real = stat(path, **options)
    is_own = originals.is_own(path) if isinstance(path, int) else disk.is_own(path)
    seconds = (timestamps.of_own(path) if is_own else disk.ORIGINAL_NANOS) / 1e9
    links = real.st_nlink - (disk.hidden_links(real) if is_own else 0)
    device, number = disk.inode_to_show(real) if is_own else disk.inode(real)
    fields = {name: getattr(real, name) for name in ("st_blksize", "st_blocks", "st_rdev")}
    for name in ("st_atime", "st_mtime", "st_ctime"):
        fields.update({name: seconds, name + "_ns": round(seconds * 1e9)})
    return os.stat_result((real.st_mode, number, device, links, *real[4:7], *[int(seconds)] * 3), fields)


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
    if isinstance(file, (int, str)) and (file in _STANDARD_STREAMS or file in terminal.descriptors):
        descriptor = file if isinstance(file, int) else _STANDARD_STREAMS[file]
        return (terminal.Device if "b" in mode else terminal.text_stream)(descriptor)
    if isinstance(file, int) and file in endpoints.descriptors:
        return _flushed_at_exit(pipes.open_file(file, mode, buffering, encoding, errors, newline, closes=closefd))
    opened: Any = real_open(file, mode, buffering, encoding, errors, newline, closefd, opener or _os_open)
    if not opened.writable():
        return opened
    if "b" not in mode and not isinstance(file, int) and file != os.devnull:
        opened = LogFile(opened.detach(), encoding, errors, newline, line_buffering=buffering == 1)
        replace(opened, mode=mode, lines=terminal.Lines(os.path.basename(os.fsdecode(file))))
    return _flushed_at_exit(opened)


def _flushed_at_exit(file: Any) -> Any:
    _open_files.append(weakref.ref(file, _open_files.remove))
    return file


def _open_raw(raw: Any, file: Any, mode: str = "r", closefd: bool = True, opener: Any = None) -> None:
    if isinstance(file, int) and (file in endpoints.descriptors or file in terminal.descriptors):
        reports.unsupported("io.FileIO on a socket, a pipe or the terminal")
    FileIO.__init__(raw, file, mode, closefd, opener or _os_open)


def is_redirected(frame: Any) -> bool:
    """Whether a frame that opens a file or forks is one of the shim's."""
    return bool(frame.f_globals.get("__package__") == __package__)


def _listdir(path: Any = ".") -> list[Any]:
    if isinstance(path, int):
        originals.make_own(path, "os.listdir")
    entries = _on_disk(listdir, disk.to_read, "path")("." if path is None else path)
    names = sorted(name for name in entries if name not in _HIDDEN)
    return list(map(os.fsencode, names)) if isinstance(path, bytes) else names


class DirEntry:
    def __init__(self, directory: str, name: str) -> None:
        self.name = name
        self.path = os.path.join(directory, name)

    def __fspath__(self) -> str:
        return self.path

    def __repr__(self) -> str:
        return f"<DirEntry {self.name!r}>"

    def inode(self) -> int:
        return self.stat().st_ino

    def is_dir(self, **_: bool) -> bool:
        return os.path.isdir(self.path)

    def is_file(self, **_: bool) -> bool:
        return os.path.isfile(self.path)

    def __class_getitem__(cls, _: object) -> type[DirEntry]:
        return cls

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


def _redirect_history(readline: Any) -> None:
    read, write, append = (getattr(readline, verb + "_history_file", None) for verb in ("read", "write", "append"))

    def on_disk(function: Any, translate: Callable[[str], str], path: Any) -> None:
        _on_disk(function, translate, "path")(os.path.expanduser("~/.history") if path is None else path)

    replace(
        readline,
        read_history_file=lambda path=None: on_disk(read, disk.to_read, path),
        write_history_file=lambda path=None: on_disk(write, to_write, path),
    )
    if append:
        replace(
            readline,
            append_history_file=lambda count, path=None: on_disk(lambda real: append(count, real), to_write, path),
        )


def flush_all() -> None:
    """Flushes the open files, as an orderly exit does. A crash loses what is buffered."""
    for reference in list(_open_files):
        with contextlib.suppress(OSError, ValueError):
            if file := reference():
                file.flush()


def forget_open_files() -> None:
    """A new process must not flush what its parent has buffered."""
    _open_files.clear()


def once_mounted(real: Callable[..., Any], simulated: Callable[..., Any]) -> Callable[..., Any]:
    """The server imports modules that store these functions, but itself works on the real file system."""
    return lambda *args, **options: (simulated if disk.is_mounted() else real)(*args, **options)


def install() -> None:
    simulated: dict[str, Callable[..., Any]] = {
        "open": _os_open,
        "listdir": _listdir,
        "scandir": Scan,
        "chdir": _chdir,
        "getcwd": lambda: disk.cwd,
        "getcwdb": lambda: os.fsencode(disk.cwd),
        "sync": lambda: None,
        "readlink": _readlink,
        **dict.fromkeys(("stat", "lstat", "fstat"), _on_disk(_stat, _to_examine, "path")),
        "listxattr": lambda *_args, **_options: [],
    }
    for names, translate, parameters in (
        ("access statvfs pathconf getxattr", disk.to_read, ("path",)),
        ("mkdir rmdir remove unlink utime truncate chmod fchmod lchmod chown fchown lchown", to_write, ("path",)),
        ("rename replace link", _to_move, ("src", "dst")),
    ):
        for name in filter(vars(os).__contains__, names.split()):
            simulated[name] = _on_disk(getattr(os, name), translate, *parameters)
    replace(os, **{name: once_mounted(vars(os)[name], call) for name, call in simulated.items() if name in vars(os)})
    for module in (builtins, io):
        replace(module, open=once_mounted(real_open, _open))
    replace(os, DirEntry=DirEntry)
    extend(io, "FileIO", __init__=once_mounted(FileIO.__init__, _open_raw))
    after_import("readline", _redirect_history)
