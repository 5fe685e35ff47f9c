"""Has the Linux kernel keep native code from the user's files and from the real network.

Landlock (https://docs.kernel.org/userspace-api/landlock.html) needs no privileges. It does not cover the modes and
times of files, so `files` and `guard` do. Where it is missing, they are all that protects the files.
"""

from __future__ import annotations

import contextlib
import os
import struct
import sys
from collections.abc import Iterable
from os import close
from os import open as real_open

from . import disk, native

_CREATE_RULESET, _ADD_RULE, _RESTRICT_SELF = 444, 445, 446
_ASK_VERSION = 1
_PATH_BENEATH = 1
_SET_NO_NEW_PRIVS = 38

_WRITE_FILE = 1 << 1
_REMOVE_MAKE_AND_MOVE = sum(1 << bit for bit in range(4, 14))
_TRUNCATE = 1 << 14
_BIND_AND_CONNECT = 0b11

_OLDEST_VERSION = 2
"""The first version forbids every move of a file to another directory."""

_version = 0


def _call(number: int, *arguments: int | bytes | None) -> int:
    words = [native.ctypes.c_long(each) if isinstance(each, int) else each for each in arguments]
    return int(native.process.syscall(number, *words))


def install() -> None:
    global _version
    if native.ctypes and sys.platform == "linux":
        _version = _call(_CREATE_RULESET, None, 0, _ASK_VERSION)


def _allow(ruleset: int, path: str, rights: int) -> None:
    descriptor = real_open(path, os.O_PATH)
    _call(_ADD_RULE, ruleset, _PATH_BENEATH, struct.pack("=Qi", rights, descriptor), 0)
    close(descriptor)


def start(directories: Iterable[str]) -> None:
    """From now on, this process and its children write only below the directories, and use no TCP."""
    if _version < _OLDEST_VERSION:
        return
    writing = _WRITE_FILE | (_TRUNCATE if _version >= 3 else 0)
    handled = struct.pack("=QQ", writing | _REMOVE_MAKE_AND_MOVE, _BIND_AND_CONNECT if _version >= 4 else 0)
    ruleset = _call(_CREATE_RULESET, handled, len(handled), 0)
    for directory in directories:
        _allow(ruleset, directory, writing | _REMOVE_MAKE_AND_MOVE)
    for device in disk.WRITABLE_DEVICES:
        with contextlib.suppress(OSError):
            _allow(ruleset, device, writing)
    native.process.prctl(_SET_NO_NEW_PRIVS, *map(native.ctypes.c_long, (1, 0, 0, 0)))
    if _call(_RESTRICT_SELF, ruleset, 0):
        raise OSError("the kernel has refused the rules of Landlock")
    close(ruleset)
