"""Of grpcio's experimental interface, only the former name of `grpc.aio` is supported."""

from __future__ import annotations

import importlib
from typing import Any

from . import _notices

__path__: list[str] = [__file__]
"""Makes this module a package, so that the import of a submodule is refused and does not just fail."""


def __getattr__(name: str) -> Any:
    if name.startswith("__"):
        raise AttributeError(name)
    return importlib.import_module("grpc.aio") if name == "aio" else _notices.refused(f"{__name__}.{name}")
