"""The node's own view of the file system: copy on write, in a directory that survives a crash.

The view begins as a symbolic link to the real tree. Before a change, each directory on the way becomes a real one
with a link for each entry, and the file becomes a copy. So the operating system does all reading and listing.
"""

from __future__ import annotations

import contextlib
import os
import stat as modes
from builtins import open as real_open
from collections.abc import Callable
from os import chmod, link, listdir, lstat, mkdir, readlink, stat, symlink, unlink, utime

ORIGINAL_NANOS = 946_684_800 * 10**9
"""The time of modification of the user's files: the beginning of the run."""

WRITABLE_DEVICES = ("/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/tty")

_DEVICES = ("/dev/", "/proc/", "/sys/")

_RESOLVER_FILES = ("/etc/hosts", "/etc/resolv.conf")
"""With RESOLVER_FILES, dsim writes these files for each disk, with the host names of the scenario."""

Inode = tuple[int, int]

cwd = ""
is_shared = False

top = ""
"""The real directory that holds the views. Beside them it has a link to each copy: see `copy_of`."""

_views: dict[str, str] = {}

copy_listeners: list[Callable[[str], None]] = []
"""These listeners get the real path of each new copy of a user's file."""


def mount(directory: str, working_directory: str, *, shared: bool) -> None:
    """On a node's own disk the working directory has a view of its own: writing there does not expand its parents."""
    global cwd, top, is_shared
    cwd, top, is_shared = working_directory, directory, shared
    if "etc" in listdir(directory):
        _views.update({path + os.sep: directory + path for path in _RESOLVER_FILES})
    for real in (os.sep,) if is_shared else (cwd, os.sep):
        view = _views[os.path.join(real, "")] = os.path.join(directory, "root" if real == os.sep else "work")
        with contextlib.suppress(FileExistsError):
            symlink(real, view)


def is_mounted() -> bool:
    return bool(_views)


def is_device(path: str) -> bool:
    return path.startswith(_DEVICES) and not path.startswith("/dev/shm/")


def absolute(path: str) -> str:
    return os.sep + os.path.normpath(os.path.join(cwd, path)).lstrip(os.sep)


def _locate(path: str) -> list[str]:
    """The view of a path, followed by the names that lead from there."""
    full = os.path.join(absolute(path), "")
    if not path or is_device(full):
        return [path and full[:-1]]
    root = next(root for root in _views if full.startswith(root))
    return [_views[root], *full[len(root) :].split(os.sep)[:-1]]


def inode(status: os.stat_result) -> Inode:
    return status.st_dev, status.st_ino


def _record(kind: str, file: Inode) -> str:
    return os.path.join(top, f"{kind}-{file[0]}-{file[1]}")


def copy_of(original: Inode) -> str:
    """A real path of the copy of a user's file, wherever the program has moved it. It exists once the copy does."""
    return _record("original", original)


def hidden_links(status: os.stat_result) -> int:
    """How many of the links to a file of the node are not the program's. `DurableFile.java` makes one of them."""
    count = 0
    for path in (_record("copy", inode(status)), os.path.join(top, f"durable-{status.st_ino}")):
        with contextlib.suppress(OSError):
            count += inode(lstat(path)) == inode(status)
    return count


def inode_to_show(status: os.stat_result) -> Inode:
    """A copy shows its original's inode, or a program that follows the file would take it for a new file."""
    with contextlib.suppress(OSError):
        device, number = readlink(_record("source", inode(status))).split()
        return int(device), int(number)
    return inode(status)


def _copy(original: str, path: str) -> None:
    with real_open(original, "rb") as source:
        unlink(path)
        with real_open(path, "wb") as copy:
            copy.writelines(iter(lambda: source.read(1 << 20), b""))
    status, kept = stat(original), _record("copy", inode(stat(path)))
    chmod(path, modes.S_IMODE(status.st_mode) | modes.S_IWUSR)
    for listener in copy_listeners:
        listener(path)
    with contextlib.suppress(OSError):  # two names of one file, or a file system without hard links
        link(path, kept)
        symlink(kept, copy_of(inode(status)))
        symlink(f"{status.st_dev} {status.st_ino}", _record("source", inode(stat(path))))


def _expand(original: str, path: str) -> None:
    names = listdir(original)
    unlink(path)
    mkdir(path)
    for name in names:
        symlink(os.path.join(original, name), os.path.join(path, name))


def _make_own(path: str) -> None:
    """Replaces a link by a copy of its file, or by a directory of links."""
    try:
        if is_device(path) or not modes.S_ISLNK(lstat(path).st_mode):
            return
    except OSError:
        return  # the caller's operation creates the file or reports the error
    original, parent = readlink(path), os.path.dirname(path)
    try:
        mode = stat(original).st_mode
    except FileNotFoundError:
        mode = 0
    if modes.S_ISDIR(mode) or modes.S_ISREG(mode):
        changed_at = stat(parent).st_mtime_ns
        (_expand if modes.S_ISDIR(mode) else _copy)(original, path)
        utime(path, ns=(ORIGINAL_NANOS, ORIGINAL_NANOS))
        utime(parent, ns=(changed_at, changed_at))
    else:
        unlink(path)


def is_own(real: str) -> bool:
    """Whether a real path that exists leads to a file or directory of the node."""
    while real.startswith(top + os.sep) and not modes.S_ISLNK(lstat(real).st_mode):
        real = os.path.dirname(real)
    return real == top


def to_read(path: str) -> str:
    """The real path for reading."""
    return os.path.join(*_locate(path))


def hide_views(text: str) -> str:
    """A text with the program's paths in the place of real ones, which SQLite reports."""
    for root, view in _views.items():
        text = text.replace(view + os.sep, root)
    return text


def is_original(path: str) -> bool:
    """Whether a path leads to a file outside the node's disk."""
    try:
        seen = stat(to_read(path))
        return modes.S_ISREG(seen.st_mode) and os.path.samestat(seen, stat(absolute(path)))
    except OSError:
        return False


def to_write(path: str) -> str:
    """The real path for creating, changing or removing. No link leads from it to the user's files."""
    real = ""
    for name in _locate(path):
        real = os.path.join(real, name)
        _make_own(real)
    return real
