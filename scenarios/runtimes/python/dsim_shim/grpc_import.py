"""Makes `import grpc` load the package in the folder `grpc` beside this file, whether or not grpcio is installed."""

from __future__ import annotations

import os
import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder

from . import guard, reports
from .patching import after_import, replace

_SHIM = os.path.dirname(__file__)


def _has_own_grpc() -> bool:
    """Whether a module of the program has the name `grpc`, and so would also hide grpcio."""
    spec = PathFinder.find_spec("grpc")
    if not spec or not spec.origin:
        return False
    return reports.is_program(spec.origin) and not os.path.isdir(os.path.join(os.path.dirname(spec.origin), "_cython"))


class _Finder:
    def find_spec(self, name: str, path: Sequence[str] | None, _target: object = None) -> ModuleSpec | None:
        if name == "grpc" and not _has_own_grpc():
            return PathFinder.find_spec(name, [_SHIM])
        if name.startswith("grpc.") and path and reports.is_shim(path[0]):
            return PathFinder.find_spec(name, path) or reports.unsupported("import " + name)
        return None


def start() -> None:
    guard.native_packages.remove("grpc")
    sys.meta_path.insert(0, _Finder())
    # The compiler is native code, which cannot write to the node's disk.
    refusal = reports.refusal("generating stubs with grpc_tools.protoc during the run")
    after_import("grpc_tools.protoc", lambda protoc: replace(protoc, main=refusal))
