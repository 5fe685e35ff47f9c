"""Starts the fork server with the same memory addresses each time, where Linux allows that.

A built-in class is hashed by its address, and before 3.12 so is None. It decides the order of a set of such
values, or of tuples that have them.
"""

import os
import sys

from . import native

_ASK = 0xFFFFFFFF
_ADDR_NO_RANDOMIZE = 0x40000

if native.ctypes and sys.platform == "linux":
    native.process.personality(native.process.personality(native.ctypes.c_ulong(_ASK)) | _ADDR_NO_RANDOMIZE)
os.execv(sys.executable, [sys.executable, "-S", "-B", "-m", f"{__package__}.server", *sys.argv[1:]])
