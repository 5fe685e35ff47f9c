"""Access to C functions and structures. A Python may be built without `ctypes`; the names are then None."""

from __future__ import annotations

import importlib
from typing import Any

ctypes: Any = None

process: Any = None
"""The symbols of the interpreter and of the C library."""

try:
    ctypes = importlib.import_module("ctypes")
    process = ctypes.CDLL(None)
except (ImportError, OSError):
    ctypes = None
