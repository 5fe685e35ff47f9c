"""`open` and `os.fdopen` on the descriptor of a pipe or socket."""

from __future__ import annotations

import io
import os
from typing import Any

from . import reports


class RawFile(io.RawIOBase):
    def __init__(self, descriptor: int, *, reads: bool, closes: bool) -> None:
        self.name = descriptor
        self.mode = "rb" if reads else "wb"
        self.closefd = closes

    def fileno(self) -> int:
        return self.name

    def readable(self) -> bool:
        return self.mode == "rb"

    def writable(self) -> bool:
        return self.mode == "wb"

    def readinto(self, buffer: Any) -> int | None:
        try:
            return os.readv(self.name, [buffer])
        except BlockingIOError:
            return None

    def write(self, data: Any) -> int | None:
        try:
            return os.write(self.name, data)
        except BlockingIOError:
            return None

    def close(self) -> None:
        if not self.closed:
            super().close()
            if self.closefd:
                os.close(self.name)


def open_file(descriptor: int, mode: str, buffering: int, *text_options: Any, closes: bool) -> Any:
    """The options are the encoding, the errors and the newline of `open`."""
    if "+" in mode:
        reports.unsupported(f"open with mode {mode!r} on a socket or pipe")
    raw = RawFile(descriptor, reads="r" in mode, closes=closes)
    if buffering == 0:
        return raw
    buffer: Any = io.BufferedReader(raw) if raw.readable() else io.BufferedWriter(raw)
    encoding, errors, newline = text_options
    return buffer if "b" in mode else io.TextIOWrapper(buffer, encoding, errors, newline, line_buffering=buffering == 1)
