"""Ends the run where a program would leave the simulation by accident. It does not stop one that wants to."""

from __future__ import annotations

import _posixsubprocess
import sys
from importlib.machinery import PathFinder
from typing import Any, NoReturn

from . import edition, files, reports, scheduler
from .patching import after_import, replace

_EVENTS = frozenset((
    "socket.__new__", "socket.sethostname", "os.forkpty", "os.exec", "os.posix_spawn", "os.system",
    "os.kill", "os.killpg", "signal.pthread_kill", "cpython.PyInterpreterState_New",
))  # fmt: skip

_REDIRECTED_EVENTS = frozenset((
    "os.fork", "os.chflags", "os.chmod", "os.chown", "os.link", "os.mkdir", "os.remove", "os.removexattr", "os.rename",
    "os.rmdir", "os.setxattr", "os.symlink", "os.truncate", "os.utime",
))  # fmt: skip
"""Only the shim may make these calls. A program could reach them by the module `posix`."""

native_packages = {
    "zmq", "grpc", "gevent", "eventlet", "uvloop", "pycurl", "pycares", "pynng", "mpi4py", "psycopg", "psycopg2",
    "MySQLdb", "confluent_kafka",
}  # fmt: skip
"""These modules have sockets or threads of their own."""

_REFUSED_FUNCTIONS = {
    "_posixshmem.shm_open": "multiprocessing.shared_memory",
    "_queue.SimpleQueue": "_queue.SimpleQueue",
    "_interpreters.create": "a second interpreter",
    "_xxsubinterpreters.create": "a second interpreter",
    "_testcapi.run_in_subinterp": "a second interpreter",
}
"""The calls that have no audit event, each with its name in the refusal."""


def _is_redirected(event: str, arguments: tuple[Any, ...], caller: Any) -> bool:
    """A descriptor that can truncate a file was opened for writing, and so leads to a copy."""
    return files.is_redirected(caller) or (event == "os.truncate" and isinstance(arguments[0], int))


def _refuse_import(module: str) -> NoReturn:
    if not edition.has("CATCHABLE_IMPORTS"):
        reports.unsupported("import " + module)
    package = module.partition(".")[0]
    reports.warn(f"the native package {package} is not loaded in the simulator")
    if package != "uvloop":  # it only makes asyncio faster, so it cannot have prevented a failure
        reports.ignored("the native package " + package)
    refused_at = scheduler.step_time
    raise reports.RefusedImportError(module, lambda: scheduler.step_time > refused_at)


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event in _EVENTS:
        reports.unsupported(event)
    elif event in _REDIRECTED_EVENTS and not _is_redirected(event, arguments, sys._getframe(1)):
        reports.unsupported(event.replace("os.", "posix."))
    elif event == "ctypes.dlsym" and arguments[1] == "PyThreadState_SetAsyncExc":  # it needs the real id of a thread
        reports.unsupported(arguments[1])
    elif event == "import" and (package := arguments[0].partition(".")[0]) in native_packages:
        if PathFinder.find_spec(package):  # else the import fails, which libraries that merely try it expect
            _refuse_import(arguments[0])
    elif event == "open" and arguments[2] & files.WRITE_FLAGS and not isinstance(arguments[0], int):
        if not files.is_redirected(sys._getframe(1)):
            reports.unsupported(f"writing {arguments[0]} without open()")


def _refuse(module: str, cls: str, method: str, call: str) -> None:
    after_import(module, lambda loaded: replace(getattr(loaded, cls), **{method: reports.refusal(call)}))


def _refuse_function(path: str, call: str) -> None:
    module, function = path.split(".")
    after_import(module, lambda loaded: replace(loaded, **{function: reports.refusal(call)}))


def start() -> None:
    replace(_posixsubprocess, fork_exec=reports.refusal("starting a process"))
    for path, call in _REFUSED_FUNCTIONS.items():
        _refuse_function(path, call)
    _refuse("ssl", "SSLContext", "wrap_socket", "ssl.SSLContext.wrap_socket")
    _refuse("ssl", "SSLContext", "wrap_bio", "ssl.SSLContext.wrap_bio")
    _refuse("tkinter", "Tk", "__init__", "tkinter.Tk")
    sys.addaudithook(_audit)
