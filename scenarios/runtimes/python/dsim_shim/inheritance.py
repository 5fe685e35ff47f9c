"""Makes a forked process forget what a new interpreter would not have inherited.

The program's modules are imported again. Libraries stay loaded, because native code cannot be loaded twice, so the
state that the standard library keeps for a program is reset piece by piece.
"""

from __future__ import annotations

import atexit
import contextlib
import gc
import itertools
import logging
import os
import socket
import sys
import threading
import types
import weakref
from importlib.machinery import EXTENSION_SUFFIXES
from typing import Any

from . import files, locks, reports, signals, threads
from .patching import replace

_REGISTRIES = (
    ("concurrent.futures.process", "_threads_wakeups"),
    ("concurrent.futures.thread", "_threads_queues"),
    ("logging", "_handlerList"),
    ("logging", "_handlers"),
    ("multiprocessing.process", "_children"),
    ("multiprocessing.util", "_afterfork_registry"),
    ("multiprocessing.util", "_finalizer_registry"),
)
"""The collections in which modules keep objects of the parent."""

_EXIT_FLAGS = (
    ("concurrent.futures.process", "_global_shutdown"),
    ("concurrent.futures.thread", "_shutdown"),
    ("multiprocessing.util", "_exiting"),
)
"""The variables in which modules note that the main thread of the parent has ended."""

_DEFAULT_RECURSION_LIMIT = 1000

_objects_of_parent: list[object] = []
"""They must stay alive. Their finalizers would flush the parent's buffers, and close descriptors of the child."""


def _places(module: object) -> list[str]:
    """The file of a module, or the folders of a package without `__init__.py`."""
    attributes = vars(module) if isinstance(module, types.ModuleType) else {}
    return [attributes["__file__"]] if attributes.get("__file__") else list(attributes.get("__path__", ()))


def _forget_program() -> None:
    places = [(name, place) for name, module in list(sys.modules.items()) for place in _places(module)]
    native = {name.partition(".")[0] for name, place in places if place.endswith(tuple(EXTENSION_SUFFIXES))}
    for name, place in places:
        if reports.is_program(place) and name.partition(".")[0] not in native:
            sys.modules.pop(name, None)
    sys.modules["__main__"] = sys.modules["__mp_main__"] = types.ModuleType("__main__")


def _reset_logging() -> None:
    """A library's `NullHandler` stays, because the library is not imported again."""
    logging.disable(logging.NOTSET)
    for logger in (logging.root, *logging.root.manager.loggerDict.values()):
        if isinstance(logger, logging.Logger):
            logger.handlers = [handler for handler in logger.handlers if isinstance(handler, logging.NullHandler)]
            logger.filters, logger.propagate, logger.disabled = [], True, False
            logger.setLevel(logging.WARNING if logger is logging.root else logging.NOTSET)


def _reset_libraries() -> None:
    loaded: dict[str, Any] = sys.modules
    for module, registry in _REGISTRIES:
        if loaded.get(module):
            getattr(loaded[module], registry).clear()
    for module, flag in _EXIT_FLAGS:
        if loaded.get(module):
            setattr(loaded[module], flag, False)
    if managers := loaded.get("multiprocessing.managers"):
        managers.BaseProxy._address_to_local.clear()
    if events := loaded.get("asyncio.events"):
        events._event_loop_policy = None
    socket.setdefaulttimeout(None)
    replace(weakref.finalize, _registry={}, _registered_with_atexit=False)
    atexit._clear()
    atexit.register(logging.shutdown)
    atexit.register(loaded["multiprocessing.util"]._exit_function)


def _reset_interpreter() -> None:
    replace(sys, stdin=sys.__stdin__, stdout=sys.__stdout__, stderr=sys.__stderr__, excepthook=sys.__excepthook__)
    replace(threading, excepthook=threads.ignore_exception, _counter=itertools.count(1).__next__)
    replace(threading.current_thread(), name="MainThread", _daemonic=False)
    with contextlib.suppress(RecursionError):  # the frames of the parent are still on the stack
        sys.setrecursionlimit(_DEFAULT_RECURSION_LIMIT)


def forget_parent(environment: dict[str, str]) -> None:
    _objects_of_parent.extend(gc.get_objects())
    gc.freeze()  # or each collection would visit them
    files.forget_open_files()
    locks.release_all()
    signals.reset()
    os.environ.clear()
    os.environ.update(environment)
    _reset_interpreter()
    _forget_program()
    _reset_logging()
    _reset_libraries()
