"""The start methods `spawn` and `forkserver` of `multiprocessing`.

The child is forked, and then forgets what a new interpreter would not have. It keeps only the sockets and pipes among
its pickled arguments, and imports the main module again.
"""

from __future__ import annotations

import _thread
import atexit
import contextvars
import datetime
import functools
import importlib
import io
import itertools
import os
import pickle
import sys
import weakref
from typing import Any, NoReturn

from . import inheritance, lifetime, loader, multiprocess, processes, threads
from .patching import Builtin, after_import, replace

_handles = itertools.count(1)
_semaphores: weakref.WeakValueDictionary[int, SemLock] = weakref.WeakValueDictionary()


class SemLock(multiprocess.SemLock):
    """A semaphore that can be pickled for a child. The child finds its forked copy by the handle."""

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.handle = next(_handles)
        _semaphores[self.handle] = self

    @staticmethod
    def _rebuild(handle: int, *_: object) -> SemLock:
        _semaphores[handle]._after_fork()
        return _semaphores[handle]


def _library(name: str) -> Any:
    return importlib.import_module("multiprocessing." + name)


@functools.cache
def _environment_of_server() -> dict[str, str]:
    """The fork server starts with the first child, and keeps the variables of that moment."""
    return dict(os.environ)


@functools.cache
def _main_of_server() -> dict[str, str]:
    """From Python 3.13.8 on, the server imports the main file at its start, so its children have it at any time."""
    path = _library("spawn").get_preparation_data("").get("init_main_from_path")
    return {"init_main_from_path": path} if path and sys.version_info >= (3, 13, 8) else {}


def _fork(kept: tuple[int, ...], environment: dict[str, str]) -> int:
    """The program's callbacks for `os.fork` do not run, and the child loses them."""
    callbacks = multiprocess.fork_callbacks.copy()
    multiprocess.fork_callbacks.clear()
    pid = processes.fork_process(kept=kept, prepare=functools.partial(inheritance.forget_parent, environment))
    if pid:
        multiprocess.fork_callbacks.extend(callbacks)
    return pid


def _launch(popen: Any, process: Any) -> None:
    """Takes the place of `Popen._launch`. Pickling notes in `popen._fds` the descriptors that the child needs."""
    pickled = io.BytesIO()
    preparation = _library("spawn").get_preparation_data(process.name)
    if popen.method == "forkserver":
        preparation.update(_main_of_server())
    _library("context").set_spawning_popen(popen)
    try:
        for part in (preparation, process):
            _library("reduction").dump(part, pickled)
    finally:
        _library("context").set_spawning_popen(None)
    environment = _environment_of_server() if popen.method == "forkserver" else dict(os.environ)
    (popen.sentinel, to_parent), (from_parent, to_child) = os.pipe(), os.pipe()
    popen.pid = _fork((*popen._fds, to_parent, from_parent), environment)
    if not popen.pid:
        pickled.seek(0)
        contextvars.Context().run(_run_child, popen.method, pickled, from_parent)
    util = _library("util")
    util.close_fds(to_parent, from_parent)
    popen.finalizer = util.Finalize(popen, util.close_fds, (popen.sentinel, to_child))


def _run_child(method: str, pickled: io.BytesIO, from_parent: int) -> NoReturn:
    status = lifetime.exit_status(_bootstrap, pickled, from_parent)
    if method == "spawn":
        lifetime.end(status)
    if sys.version_info >= (3, 13):
        atexit._run_exitfuncs()
    os._exit(status)


def _bootstrap(pickled: io.BytesIO, from_parent: int) -> NoReturn:
    """Does the work of `multiprocessing.spawn._main`."""
    current = _library("process").current_process()
    current._inheriting = True  # so that a main module without a guard cannot start children for ever
    _library("spawn").prepare(pickle.load(pickled))
    process = pickle.load(pickled)
    del current._inheriting
    sys.exit(process._bootstrap(parent_sentinel=from_parent))


def _start(method: str, process: Any) -> Any:
    popen = _library("popen_spawn_posix").Popen
    return type("Popen", (popen,), {"method": method, "_launch": _launch})(process)


def install(context: Any) -> None:
    replace(importlib.import_module("_multiprocessing"), SemLock=SemLock)
    for cls in (context.SpawnProcess, context.ForkServerProcess):
        replace(cls, _Popen=staticmethod(functools.partial(_start, cls._start_method)))
    after_import("multiprocessing.spawn", lambda spawn: replace(spawn, _fixup_main_from_path=loader.import_main))
    replace(Builtin, __reduce__=lambda function: function.__name__)  # for a target such as `time.sleep`
    for name in ("now", "utcnow", "today"):  # a method is pickled by the name of its function
        getattr(datetime.datetime, name).__func__.__name__ = name
    replace(_thread, Lock=threads.Lock)  # a manager is pickled with this class
