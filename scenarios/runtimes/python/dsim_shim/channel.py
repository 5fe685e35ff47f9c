"""The connection to dsim: lines of words, with texts and bytes in hexadecimal.

Both sides work in lock step. dsim sends events and then `run`. The node sends commands and then `idle` or `exit`.
Only the commands that are sent with `ask` have a reply.
The process ends when the connection closes.
"""

from __future__ import annotations

from os import _exit, read, write
from typing import NoReturn

BUFFERED_COMMANDS = 256

activity = 0
"""How many lines other than `idle` and `run` have passed."""

_descriptor = -1
_commands: list[str] = []
_received = bytearray()


def connect(descriptor: int) -> None:
    global _descriptor
    _descriptor = descriptor


def uses(descriptor: int) -> bool:
    return descriptor == _descriptor


def encode(text: str) -> str:
    return text.encode("utf-8", "replace").hex()


def decode(word: str) -> str:
    return bytes.fromhex(word).decode()


def send(*words: object) -> None:
    global activity
    activity += words[0] != "idle"
    note(*words)


def note(*words: object) -> None:
    """Sends a command that does not count as activity, and so cannot change how a polling loop runs."""
    _commands.append(" ".join(map(str, words)) + "\n")
    if len(_commands) >= BUFFERED_COMMANDS:
        flush()


def flush() -> None:
    data = "".join(_commands).encode()
    _commands.clear()
    try:
        while data:
            data = data[write(_descriptor, data) :]
    except OSError:
        _exit(0)


def receive() -> list[str]:
    global activity
    flush()
    while (end := _received.find(b"\n")) < 0:
        try:
            _received.extend(read(_descriptor, 1 << 16) or _exit(0))
        except OSError:
            _exit(0)
    line = _received[:end].decode()
    del _received[: end + 1]
    activity += not line.startswith("run ")
    return line.split(" ")


def ask(*words: object) -> str:
    send(*words)
    return receive()[0]


def send_last(*words: object) -> NoReturn:
    send(*words)
    flush()
    _exit(0)
