"""The settings of the terminal, for programs that read single keys. They are kept, and change nothing."""

from __future__ import annotations

import copy
import fcntl
import struct
import termios
from collections.abc import Callable
from typing import Any

from . import reports, terminal
from .patching import after_import, replace

ROWS, COLUMNS = 24, 80

_settings: list[Any] = [
    termios.ICRNL | termios.IXON,
    termios.OPOST | termios.ONLCR,
    termios.CS8 | termios.CREAD,
    termios.ISIG | termios.ICANON | termios.ECHO | termios.IEXTEN,
    termios.B38400,
    termios.B38400,
    [b"\0"] * termios.NCCS,
]


def _is_terminal(file: Any) -> bool:
    descriptor = file.fileno() if hasattr(file, "fileno") else file
    return terminal.descriptors.get(descriptor) in (terminal.keyboard, terminal.screen)


def _divert(name: str, simulated: Callable[..., Any]) -> None:
    if real := getattr(termios, name, None):
        replace(termios, **{name: lambda file, *args: simulated(*args) if _is_terminal(file) else real(file, *args)})


def _set(_when: int, settings: list[Any]) -> None:
    _settings[:] = copy.deepcopy(settings)


def _with_terminal(ioctl: Callable[..., Any]) -> Callable[..., Any]:
    def call(file: Any, request: int, *args: Any) -> Any:
        if not _is_terminal(file):
            return ioctl(file, request, *args)
        if request != termios.TIOCGWINSZ or not args or not isinstance(args[0], (bytes, str)):
            reports.unsupported(f"fcntl.ioctl with request {request:#x} on the terminal")
        return struct.pack("4H", ROWS, COLUMNS, 0, 0).ljust(len(args[0]), b"\0")[: len(args[0])]

    return call


def start() -> None:
    """Nothing discards typed lines, since the scenario types them in advance."""
    _divert("tcgetattr", lambda: copy.deepcopy(_settings))
    _divert("tcsetattr", _set)
    _divert("tcgetwinsize", lambda: (ROWS, COLUMNS))
    for name in ("tcdrain", "tcflow", "tcflush", "tcsendbreak", "tcsetwinsize"):
        _divert(name, lambda *_: None)
    replace(fcntl, ioctl=_with_terminal(fcntl.ioctl))
    after_import("tty", lambda tty: replace(tty, tcgetattr=termios.tcgetattr, tcsetattr=termios.tcsetattr))
    after_import("curses", lambda curses: replace(curses, initscr=reports.refusal("curses.initscr")))
