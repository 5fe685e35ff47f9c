"""SQLite on the node: its files, clock, random numbers, and its waiting for a locked database.

SQLite reaches the operating system through a table of functions (https://sqlite.org/c3ref/vfs.html), in which the shim
replaces a few. That covers every way to name a file, also `ATTACH`, `VACUUM INTO` and URIs.
"""

from __future__ import annotations

import contextlib
import os
import sys
from _random import Random
from builtins import id as address_of
from collections.abc import Callable
from typing import Any

from . import clock, disk, entropy, files, locks, native, reports, scheduler, syncs, timestamps
from .patching import after_import, replace, replace_in_c_class

_COMPANIONS = ("-wal", "-shm", "-journal")
_UNIX_EPOCH_JULIAN_MILLIS = 210_866_760_000_000
_CANNOT_OPEN = 14
_METHODS, _X_SYNC = 19, 5

_FUNCTIONS = (
    "xOpen", "xDelete", "xAccess", "xFullPathname", "xDlOpen", "xDlError", "xDlSym", "xDlClose", "xRandomness",
    "xSleep", "xCurrentTime", "xGetLastError", "xCurrentTimeInt64",
)  # fmt: skip

_callbacks: list[object] = []
"""The callbacks, which must live as long as SQLite has their addresses."""

_users: dict[int, scheduler.Task] = {}
"""The thread that is in a call of each connection, by its address."""


def _on_disk(name: str) -> str:
    """The real path of a database. The files beside it are copied with it."""
    locks.announce()
    for path in (*(name + suffix for suffix in _COMPANIONS), name):
        if not path.endswith("-shm"):  # an index, which SQLite rebuilds
            files.report_input(path)
        real = files.to_write(path, "DATABASE")
        timestamps.databases.add(real)
    return real


def _sleep(_table: object, micros: int) -> int:
    try:
        scheduler.wait(None, micros / 1e6)
    except BaseException as error:  # of a signal handler; it cannot pass through SQLite
        scheduler.raise_later(error)
    return micros


def _read_clock(_table: object, millis: Any) -> int:
    millis[0] = _UNIX_EPOCH_JULIAN_MILLIS + clock.peek_ns() // 10**6
    return 0


def _fill_randomly(_table: object, size: int, buffer: int) -> int:
    """Seeds the generator of SQLite, without a draw from the program's."""
    bits = Random(entropy.first_pid << 32 | os.getpid()).getrandbits(8 * size)
    native.ctypes.memmove(buffer, bits.to_bytes(size, "little"), size)
    return size


def _replace_functions(find_table: Any) -> None:
    c = native.ctypes
    integer, pointer = c.c_int, c.c_void_p
    head = [(name, integer) for name in ("iVersion", "szOsFile", "mxPathname")]
    fields = head + [(name, pointer) for name in ("pNext", "zName", "pAppData", *_FUNCTIONS)]
    find_table.restype = c.POINTER(type("Table", (c.Structure,), {"_fields_": fields}))
    table = find_table(None).contents
    path_function = c.CFUNCTYPE(integer, pointer, c.c_char_p, integer, pointer)
    resolve = path_function(table.xFullPathname)

    def resolve_on_disk(this: int, name: bytes, size: int, buffer: int) -> int:
        with contextlib.suppress(OSError):
            return int(resolve(this, os.fsencode(_on_disk(os.fsdecode(name))), size, buffer))
        return _CANNOT_OPEN

    functions = {
        "xFullPathname": path_function(resolve_on_disk),
        "xSleep": c.CFUNCTYPE(integer, pointer, integer)(_sleep),
        "xCurrentTimeInt64": c.CFUNCTYPE(integer, pointer, c.POINTER(c.c_int64))(_read_clock),
        "xRandomness": c.CFUNCTYPE(integer, pointer, integer, pointer)(_fill_randomly),
    }
    _callbacks.extend(functions.values())
    while table:  # there is one for each way of locking
        for name, function in functions.items():
            if name != "xFullPathname" or c.string_at(table.zName).startswith(b"unix"):
                setattr(table, name, c.cast(function, pointer))
        if syncs.is_on and c.string_at(table.zName).startswith(b"unix"):
            _announce_syncs(table)
        table = table.pNext and type(table).from_address(table.pNext)


def _announce_syncs(table: Any) -> None:
    """Each file gets a copy of its methods (https://sqlite.org/c3ref/io_methods.html) with another `xSync`."""
    c = native.ctypes
    open_function = c.CFUNCTYPE(c.c_int, c.c_void_p, c.c_void_p, c.c_void_p, c.c_int, c.c_void_p)
    real_open, methods_type = open_function(table.xOpen), c.c_void_p * _METHODS
    paths: dict[int, bytes | None] = {}
    copies: dict[int, Any] = {}

    def on_sync(file: int, _flags: int) -> int:
        with contextlib.suppress(OSError):
            syncs.in_native_code(paths[file] or b"")
        return 0

    def on_open(this: int, name: int | None, file: int, flags: int, flags_out: int) -> int:
        status, methods = real_open(this, name, file, flags, flags_out), c.c_void_p.from_address(file)
        if methods.value:
            copy = copies.setdefault(methods.value, methods_type(*methods_type.from_address(methods.value)))
            copy[_X_SYNC], paths[file] = c.cast(sync, c.c_void_p), c.c_char_p(name).value
            methods.value = c.addressof(copy)
            syncs.before_change("DATABASE", paths[file] or b"")
        return int(status)

    sync, open_file = c.CFUNCTYPE(c.c_int, c.c_void_p, c.c_int)(on_sync), open_function(on_open)
    _callbacks.extend((sync, open_file))
    table.xOpen = c.cast(open_file, c.c_void_p)


def _redirect_connect(sqlite: Any) -> None:
    """Redirects `connect` instead, for a Python that hides the functions of SQLite."""
    connect = sqlite.connect

    def refuse_attach(action: int, name: str | None, *_: object) -> int:
        if action == sqlite.SQLITE_ATTACH and name not in ("", ":memory:"):
            reports.unsupported("ATTACH or VACUUM INTO with this build of Python")
        return int(sqlite.SQLITE_OK)

    def on_disk(database: Any, *args: Any, **options: Any) -> Any:
        name = os.fsdecode(database)
        if syncs.is_on:
            reports.unsupported("SQLite at a power loss with this build of Python")
        if name.startswith("file:"):
            reports.unsupported("sqlite3.connect with a URI")
        reports.warn("with this build of Python, SQLite has the real clock: the run may not replay")
        connection = connect(name if name in ("", ":memory:") else _on_disk(name), *args, **options)
        connection.set_authorizer(refuse_attach)
        return connection

    def refuse_other_ways(event: str, arguments: tuple[Any, ...]) -> None:
        if event == "sqlite3.connect" and not os.fsdecode(arguments[0] or disk.top).startswith((disk.top, ":memory:")):
            reports.unsupported("sqlite3.Connection with this build of Python")

    replace(sqlite, connect=on_disk)
    sys.addaudithook(refuse_other_ways)


def _one_at_a_time(method: Callable[..., Any], connection_of: Callable[[Any], object]) -> Callable[..., Any]:
    """A connection has a real lock, which a thread keeps while it waits. Another thread waits in the simulation."""

    def call(this: object, /, *args: Any, **options: Any) -> Any:
        key = address_of(connection_of(this))
        if _users.get(key) is scheduler.current:
            return method(this, *args, **options)
        if key in _users:
            scheduler.wait(lambda: key not in _users)
        _users[key] = scheduler.current
        try:
            return method(this, *args, **options)
        finally:
            del _users[key]

    return call


def _table_finder(sqlite: Any) -> Any:
    """SQLite's function that finds its table; None if this build of Python hides it."""
    try:
        return native.ctypes.CDLL(getattr(sqlite, "__file__", None)).sqlite3_vfs_find
    except (AttributeError, OSError):
        return None


def is_fully_simulated() -> bool:
    try:
        return _table_finder(__import__("_sqlite3")) is not None
    except ImportError:
        return False


def _adapt(sqlite: Any) -> None:
    if find_table := _table_finder(sqlite):
        _replace_functions(find_table)
    else:
        _redirect_connect(sqlite)
    statements = ("execute", "executemany", "executescript", "close")
    for cls, names, connection_of in (
        (sqlite.Connection, ("commit", "rollback", "__exit__"), lambda connection: connection),
        (sqlite.Cursor, ("fetchone", "fetchmany", "fetchall"), lambda cursor: cursor.connection),
    ):
        methods = {name: _one_at_a_time(vars(cls)[name], connection_of) for name in (*statements, *names)}
        replace_in_c_class(cls, **methods)


def start() -> None:
    os.putenv("SQLITE_TMPDIR", disk.top)


def install() -> None:
    after_import("_sqlite3", _adapt)
