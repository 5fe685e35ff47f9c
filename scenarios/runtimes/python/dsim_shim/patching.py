"""Replaces parts of the standard library."""

from __future__ import annotations

import contextlib
import functools
import gc
import sys
import types
from abc import ABCMeta
from collections.abc import Callable, Iterator
from importlib.machinery import BuiltinImporter, ExtensionFileLoader, SourceFileLoader
from typing import Any

_hooks: dict[str, list[Callable[[Any], None]]] = {}


class Builtin:
    """A function that, like one written in C, does not become a method when a class stores it."""

    def __init__(self, module: str, name: str, function: Callable[..., Any]) -> None:
        self.__module__ = module
        self.__name__ = self.__qualname__ = name
        self._function = function

    def __call__(self, /, *args: Any, **options: Any) -> Any:
        return self._function(*args, **options)


class SlotWrapper(Builtin):
    """A method that, like `object.__hash__`, is neither a function nor a method to `inspect`."""

    def __init__(self, name: str, function: Callable[..., Any]) -> None:
        super().__init__("builtins", name, function)

    def __get__(self, thing: object, cls: type | None = None) -> Callable[..., Any]:
        return self if thing is None and cls is not type(None) else functools.partial(self._function, thing)


def replace(owner: object, /, **replacements: object) -> None:
    """Sets attributes of a module or class."""
    for name, value in replacements.items():
        is_builtin = isinstance(owner, types.ModuleType) and isinstance(value, types.FunctionType)
        setattr(owner, name, Builtin(vars(owner)["__name__"], name, value) if is_builtin and callable(value) else value)


def replace_in_c_class(owner: type, /, **replacements: object) -> None:
    """Sets attributes of an immutable class. A subclass in its place would print and pickle differently."""
    gc.get_referents(vars(owner))[0].update(replacements)
    getattr(sys, "_clear_internal_caches", sys._clear_type_cache)()


class _StandIn(ABCMeta):
    """The type of a subclass that has taken the place of its base: objects that C code makes still belong to it."""

    def __instancecheck__(cls, thing: object) -> bool:
        return cls.__subclasscheck__(type(thing))

    def __subclasscheck__(cls, other: type) -> bool:
        return type.__subclasscheck__(vars(cls).get("_dsim_base", cls), other)


def extend(module: object, name: str, /, **methods: object) -> None:
    """Puts a subclass in the place of a class written in C."""
    base = getattr(module, name)

    def describe(thing: object) -> str:
        return str(base.__repr__(thing)).replace(f"<{name} ", f"<{base.__module__}.{name} ")

    attributes = {"__module__": base.__module__, "__repr__": describe, "_dsim_base": base, **methods}
    setattr(module, name, _StandIn(name, (base,), attributes))


def hide(*modules: str) -> None:
    """Hides modules written in C, so that the library uses its Python versions."""
    loaded: dict[str, Any] = sys.modules
    loaded.update(dict.fromkeys(modules))


def after_import(name: str, hook: Callable[[Any], None]) -> None:
    """Calls the hook with a module of the library as soon as it is imported."""
    if sys.modules.get(name):
        hook(sys.modules[name])
    else:
        _hooks.setdefault(name, []).append(hook)


@contextlib.contextmanager
def postponed_hooks() -> Iterator[None]:
    """Keeps the hooks for a later import of the same modules."""
    kept = dict(_hooks)
    _hooks.clear()
    yield
    _hooks.update(kept)


def forget(name: str) -> None:
    """Forgets a module of the library, because the program has one of that name."""
    _hooks.pop(name, None)
    sys.modules.pop(name, None)


def _with_hooks(execute: Callable[..., None]) -> Callable[..., None]:
    def exec_module(*loader_and_module: Any) -> None:
        execute(*loader_and_module)
        module = loader_and_module[-1]
        for hook in _hooks.pop(module.__name__, ()):
            hook(module)

    return exec_module


def install() -> None:
    for loader in (SourceFileLoader, ExtensionFileLoader):
        replace(loader, exec_module=_with_hooks(loader.exec_module))
    replace(BuiltinImporter, exec_module=staticmethod(_with_hooks(BuiltinImporter.exec_module)))
