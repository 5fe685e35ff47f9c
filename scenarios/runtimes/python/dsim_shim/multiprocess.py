"""Adapts `multiprocessing`: its semaphores wait in virtual time, and its managers use TCP."""

from __future__ import annotations

import importlib
import mmap
import os
import sys
from collections.abc import Callable
from os import register_at_fork
from typing import Any

from . import edition, reports, scheduler
from .patching import after_import, replace

RECURSIVE_MUTEX = 0

fork_callbacks: list[Callable[[], object]] = []
"""The program's callbacks for `os.fork`. Python cannot unregister one, so a callback runs only while it is listed."""


class SemLock:
    """Takes the place of `_multiprocessing.SemLock`. Its value is in memory that forked processes share."""

    SEM_VALUE_MAX = 2**31 - 1
    name = None
    handle = 0

    def __init__(self, kind: int, value: int, maxvalue: int, _name: str, _unlink: bool) -> None:
        self.kind = kind
        self.maxvalue = maxvalue
        self._value = memoryview(mmap.mmap(-1, 4)).cast("i")
        self._value[0] = value
        self._owner: scheduler.Task | None = None
        self._acquired = 0

    def acquire(self, block: bool = True, timeout: float | None = None) -> bool:
        if not (self.kind == RECURSIVE_MUTEX and self._is_mine()):
            if not scheduler.wait(self._get_value, timeout if block else 0):
                return False
            self._value[0] -= 1
            self._owner = scheduler.current
        self._acquired += 1
        return True

    def release(self) -> None:
        if self.kind == RECURSIVE_MUTEX and not self._is_mine():
            raise AssertionError("attempt to release recursive lock not owned by thread")
        if self._value[0] >= self.maxvalue:
            raise ValueError("semaphore or lock released too many times")
        self._acquired -= 1
        if self.kind != RECURSIVE_MUTEX or not self._acquired:
            self._value[0] += 1

    __enter__ = acquire

    def __exit__(self, *_: object) -> None:
        self.release()

    def _count(self) -> int:
        return self._acquired

    def _is_mine(self) -> bool:
        return self._acquired > 0 and self._owner is scheduler.current

    def _get_value(self) -> int:
        return self._value[0]

    def _is_zero(self) -> bool:
        return not self._value[0]

    def _after_fork(self) -> None:
        self._acquired = 0


def _adapt_start_methods(context: Any) -> None:
    if edition.has("START_METHODS"):
        importlib.import_module(".spawning", __package__).install(context)
        return
    forking = context._default_context._default_context = context._concrete_contexts["fork"]
    context._concrete_contexts.update(dict.fromkeys(context._concrete_contexts, forking))
    replace(importlib.import_module("_multiprocessing"), SemLock=SemLock)


def _report_exceptions(process: Any) -> None:
    bootstrap = process.BaseProcess._bootstrap

    def bootstrap_and_report(child: Any, **options: Any) -> Any:
        run = child.run

        def run_and_report() -> None:
            try:
                run()
            except Exception as error:
                reports.exception(error)
                sys.exit(1)

        child.run = run_and_report
        return bootstrap(child, **options)

    replace(process.BaseProcess, _bootstrap=bootstrap_and_report)


def _listed(callback: Callable[[], object]) -> Callable[[], object]:
    def call() -> object:
        return callback() if call in fork_callbacks else None

    fork_callbacks.append(call)
    return call


def _register_at_fork(**callbacks: Any) -> None:
    """The callbacks of a library always run, because the library stays loaded in a spawned child."""
    caller = sys._getframe(2)  # the frame between is that of `Builtin`
    if reports.is_program(caller.f_code.co_filename):
        callbacks = {when: _listed(each) if callable(each) else each for when, each in callbacks.items()}
    register_at_fork(**callbacks)


def start() -> None:
    if edition.has("START_METHODS"):
        replace(os, register_at_fork=_register_at_fork)
    after_import("multiprocessing.context", _adapt_start_methods)
    after_import("multiprocessing.process", _report_exceptions)
    after_import("multiprocessing.connection", lambda connection: replace(connection, default_family="AF_INET"))
