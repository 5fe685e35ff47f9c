"""Loads the program's source files: each `while` loop counts its rounds, and each class gets a stable hash."""

from __future__ import annotations

import ast
import builtins
import hashlib
import importlib.util
import marshal
import os
import runpy
import sys
import types
import warnings
from builtins import open as real_open
from importlib.machinery import SourceFileLoader
from os import getpid, listdir, rename

from . import channel, disk, edition, identity, patching, preemption, reports, scheduler

_ALWAYS_LOADED = frozenset(("os", "io", "abc", "codecs", "site", "stat", "__main__", *sys.builtin_module_names))

cache = ""
"""The directory with the compiled sources of all nodes."""


def _compile(source: bytes, path: str) -> types.CodeType:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # a process that finds the code in the cache must print the same
        tree = ast.parse(source, path)
        preemption.mark(tree, path)
        for node in ast.walk(tree):
            if isinstance(node, ast.While):
                node.body.insert(0, ast.Expr(ast.Call(ast.Name("__dsim_round__", ast.Load()), [], [])))
            elif isinstance(node, ast.ClassDef):
                first = (*node.decorator_list, node)[0]
                node.decorator_list.insert(0, ast.copy_location(ast.Name("__dsim_class__", ast.Load()), first))
        return compile(ast.fix_missing_locations(tree), path, "exec", dont_inherit=True)


def _load(path: str) -> types.CodeType:
    with real_open(disk.to_read(path), "rb") as file:
        source = file.read()
    cached = os.path.join(cache, hashlib.sha256(bytes([preemption.is_on]) + os.fsencode(path) + source).hexdigest())
    if not os.path.exists(cached):
        draft = f"{cached}.{getpid()}"
        with real_open(draft, "wb") as output:
            marshal.dump(_compile(source, path), output)
        rename(draft, cached)
    with real_open(cached, "rb") as file:
        code: types.CodeType = marshal.loads(file.read())
    return code


def _is_missing(module_name: str) -> bool:
    """Imports the packages above the module, as running it does."""
    try:
        spec = importlib.util.find_spec(module_name)
    except ModuleNotFoundError as error:
        if not f"{module_name}.".startswith(f"{error.name}."):
            raise
        return True
    return spec is None or (spec.submodule_search_locations is not None and _is_missing(module_name + ".__main__"))


def _run_script(path: str, variables: dict[str, object]) -> None:
    """Python deletes `__file__` after a script, unless `sys.exit` has ended it. A later child cannot import it then."""
    keeps_file = not edition.has("START_METHODS")
    try:
        exec(_load(path), variables)
    except SystemExit:
        keeps_file = True
        raise
    finally:
        if not keeps_file:
            variables.pop("__file__", None)


def run_main(path: str, module_name: str, arguments: list[str]) -> None:
    """Runs a file as `python PATH` does, or with a module name as `python -m NAME` does. Its path may be unknown."""
    sys.argv = [os.path.relpath(path) if path else "-m", *arguments]
    sys.path.insert(0, os.getcwd() if module_name else os.path.dirname(path))
    for name in listdir(sys.path[0]):
        if name.endswith(".py") and name[:-3] not in _ALWAYS_LOADED:
            patching.forget(name[:-3])
    main = sys.modules["__main__"] = types.ModuleType("__main__")
    vars(main).update(__file__=path, __builtins__=builtins)
    if not module_name:
        _run_script(path, vars(main))
    elif not path and _is_missing(module_name):
        channel.send_last("missing")
    else:
        vars(runpy)["_run_module_as_main"](module_name)


def import_main(path: str) -> None:
    """Imports the main file again, as a child of `multiprocessing` does."""
    main = sys.modules["__main__"] = sys.modules["__mp_main__"] = types.ModuleType("__mp_main__")
    vars(main).update(__file__=path, __builtins__=builtins)
    exec(_load(path), vars(main))


def install(directory: str) -> None:
    global cache
    cache = directory
    os.mkdir(cache)
    load_library = SourceFileLoader.get_code

    def get_code(loader: SourceFileLoader, name: str) -> types.CodeType | None:
        if not reports.is_program(loader.path):
            return _load(loader.path) if preemption.covers(name) else load_library(loader, name)
        reports.input_file(os.path.abspath(loader.path))
        return _load(loader.path)

    patching.replace(SourceFileLoader, get_code=get_code)
    vars(builtins).update(__dsim_round__=scheduler.charge, __dsim_class__=identity.stabilize)
