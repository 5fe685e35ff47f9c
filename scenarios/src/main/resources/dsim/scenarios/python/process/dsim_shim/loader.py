"""Loads the program's source files: each `while` loop counts its rounds, and each class gets a stable hash."""

from __future__ import annotations

import ast
import builtins
import hashlib
import marshal
import os
import runpy
import sys
import types
import warnings
from builtins import open as real_open
from importlib.machinery import SourceFileLoader
from os import getpid, listdir, rename

from . import identity, patching, reports, scheduler

_ALWAYS_LOADED = frozenset(("os", "io", "abc", "codecs", "site", "stat", "__main__", *sys.builtin_module_names))

_cache = ""


def _compile(source: bytes, path: str) -> types.CodeType:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # a process that finds the code in the cache must print the same
        tree = ast.parse(source, path)
        for node in ast.walk(tree):
            if isinstance(node, ast.While):
                node.body.insert(0, ast.Expr(ast.Call(ast.Name("__dsim_round__", ast.Load()), [], [])))
            elif isinstance(node, ast.ClassDef):
                node.decorator_list.insert(0, ast.Name("__dsim_class__", ast.Load()))
        return compile(ast.fix_missing_locations(tree), path, "exec", dont_inherit=True)


def _load(path: str) -> types.CodeType:
    with real_open(path, "rb") as file:
        source = file.read()
    cached = os.path.join(_cache, hashlib.sha256(os.fsencode(path) + source).hexdigest())
    if not os.path.exists(cached):
        draft = f"{cached}.{getpid()}"
        with real_open(draft, "wb") as output:
            marshal.dump(_compile(source, path), output)
        rename(draft, cached)
    with real_open(cached, "rb") as file:
        code: types.CodeType = marshal.loads(file.read())
    return code


def run_main(path: str, module_name: str, arguments: list[str]) -> None:
    """Runs a file as `python PATH` does, or with a module name as `python -m NAME` does."""
    sys.argv = [os.path.relpath(path), *arguments]
    sys.path.insert(0, os.getcwd() if module_name else os.path.dirname(path))
    for name in listdir(sys.path[0]):
        if name.endswith(".py") and name[:-3] not in _ALWAYS_LOADED:
            patching.forget(name[:-3])
    main = sys.modules["__main__"] = types.ModuleType("__main__")
    vars(main).update(__file__=path, __builtins__=builtins)
    if module_name:
        vars(runpy)["_run_module_as_main"](module_name)
    else:
        exec(_load(path), vars(main))


def install(cache: str) -> None:
    global _cache
    _cache = cache
    load_library = SourceFileLoader.get_code

    def get_code(loader: SourceFileLoader, name: str) -> types.CodeType | None:
        if not reports.is_program(loader.path):
            return load_library(loader, name)
        reports.input_file(os.path.abspath(loader.path))
        return _load(loader.path)

    patching.replace(SourceFileLoader, get_code=get_code)
    vars(builtins).update(__dsim_round__=scheduler.charge, __dsim_class__=identity.stabilize)
