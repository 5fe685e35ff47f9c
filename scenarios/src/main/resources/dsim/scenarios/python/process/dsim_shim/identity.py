"""Serial numbers in the place of memory addresses, which would decide the order of sets."""

from __future__ import annotations

import builtins
import itertools
import re
import sys
import weakref
from builtins import id as address_of
from typing import Any

from . import reports
from .patching import after_import, hide

_LIBRARY_MODULES = (
    "threading",
    "queue",
    "socket",
    "socketserver",
    "concurrent.futures._base",
    "asyncio.futures",
    "asyncio.streams",
    "asyncio.queues",
    "asyncio.protocols",
    "asyncio.selector_events",
    "concurrent.futures.process",
    "multiprocessing.process",
    "multiprocessing.connection",
    "twisted.internet.abstract",
)

_SENDS_IDS = re.compile("/rpyc/|/multiprocessing/managers")
"""They name remote objects by their `id`."""

_serials = itertools.count(1)
_numbers: dict[int, tuple[int, object]] = {}


def _number(thing: object) -> int:
    address = address_of(thing)
    if address not in _numbers:
        try:
            reference: object = weakref.ref(thing, lambda _: _numbers.pop(address))
        except TypeError:
            reference = thing  # kept alive, so that its address is not used again
        _numbers[address] = next(_serials), reference
    return _numbers[address][0]


def _hash(thing: object) -> int:
    for base in type(thing).__mro__[:-1]:  # a later base class, such as tuple, may hash by value
        method = vars(base).get("__hash__", _hash)
        if method is not _hash and type(thing).__hash__ is _hash:
            return int(method(thing))
    return _number(thing)


def _repr(thing: object) -> str:
    cls = type(thing)
    for base in cls.__mro__[:-1]:
        method = vars(base).get("__repr__", _repr)
        if method is not _repr and cls.__repr__ is _repr:
            return str(method(thing))
    return f"<{cls.__module__}.{cls.__qualname__} object at {_number(thing):#x}>"


def stabilize(cls: Any) -> Any:
    """Decorates a class: replaces the `hash` and `repr` that it has from `object`."""
    if isinstance(cls, type):
        for name, method in (("__hash__", _hash), ("__repr__", _repr)):
            if getattr(cls, name) is getattr(object, name):
                setattr(cls, name, method)
    return cls


def _stabilize_module(module: Any) -> None:
    for value in vars(module).values():
        if isinstance(value, type) and value.__module__ == module.__name__ and not issubclass(value, BaseException):
            stabilize(value)


def _id(thing: object) -> int:
    caller = sys._getframe(1).f_code.co_filename
    is_numbered = type(thing).__hash__ is _hash or reports.is_program(caller) or _SENDS_IDS.search(caller)
    return _number(thing) if is_numbered else address_of(thing)


def start(seed: int) -> None:
    """Numbers differ between processes, as addresses do."""
    global _serials
    _serials = itertools.count((1 << 24) + seed % (1 << 24))


def install() -> None:
    hide("_asyncio")
    vars(builtins)["id"] = _id
    for name in _LIBRARY_MODULES:
        after_import(name, _stabilize_module)
