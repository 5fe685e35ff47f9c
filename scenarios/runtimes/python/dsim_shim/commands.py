"""Answers the few commands that lab programs run. No process is started."""

from __future__ import annotations

import contextlib
import errno
import io
import os
import re
import subprocess
import sys
from typing import Any

from . import names, reports, scheduler
from .patching import after_import, replace

PING_SECONDS = 0.002
PING_TIMEOUT_SECONDS = 1.0


def _ping(arguments: list[str]) -> tuple[int, str]:
    """A crash ends a process, not its machine, so every node answers."""
    for host in arguments:
        if not host.isdigit() and (ip := names.find(host)) and (ip == names.ANY or names.name_of(ip)):
            scheduler.wait(None, PING_SECONDS)
            reply = f"64 bytes from {ip}: icmp_seq=1 ttl=64 time=2.00 ms\n"
            return 0, reply + "1 packets transmitted, 1 received, 0% packet loss\n"
    scheduler.wait(None, PING_TIMEOUT_SECONDS)
    return 1, "1 packets transmitted, 0 received, 100% packet loss\n"


def _run(command: Any, call: str) -> tuple[int, str]:
    """The exit status and the output of a command."""
    line = command if isinstance(command, str) else " ".join(map(os.fsdecode, command))
    path, *arguments = line.partition(">")[0].split() or [""]
    name = os.path.basename(path)
    if name in ("", "clear", "cls", "color", "title", "cls||clear") or line == "uname -p":  # `platform` asks
        return 0, ""
    if name == "fc-list" or line == "file -b " + os.path.realpath(sys.executable):
        # matplotlib and `platform` ask, and do without
        raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), name)
    if name not in ("ping", "hostname") or any(operator in line for operator in ("|", ";", "&&")):
        reports.unsupported(f"{call}({line!r})")
    if name == "ping":
        status, output = _ping(arguments)
    else:
        status, output = 0, (names.own_ip if arguments in (["-i"], ["-I"]) else names.host_name) + "\n"
    return status, "" if "/dev/null" in line else output


def _system(command: str) -> int:
    status, output = _run(command, "os.system")
    sys.stdout.write(output)
    return status << 8


class Popen:
    """A command that has already finished."""

    def __init__(self, args: Any, *_: object, stdout: object = None, stderr: object = None, **options: Any) -> None:
        self.args = args
        self.returncode, output = _run(args, "subprocess.Popen")
        is_text = any(options.get(name) for name in ("text", "universal_newlines", "encoding"))

        def pipe(text: str) -> Any:
            return io.StringIO(text) if is_text else io.BytesIO(text.encode())

        self.stdout = pipe(output) if stdout == subprocess.PIPE else None
        self.stderr = pipe("") if stderr == subprocess.PIPE else None
        if stdout is None:
            sys.stdout.write(output)

    def __class_getitem__(cls, _: object) -> type[Popen]:
        return cls

    def communicate(self, input: object = None, timeout: float | None = None) -> tuple[Any, Any]:
        return self.stdout and self.stdout.read(), self.stderr and self.stderr.read()

    def wait(self, timeout: float | None = None) -> int:
        return self.returncode

    def __enter__(self) -> Popen:
        return self

    def kill(self, *_: object) -> None:
        """Nothing is left to end."""

    poll = wait
    terminate = __exit__ = kill


def _skip_reloader(reloader: Any) -> None:
    """With `debug=True`, Flask serves in a second process, to restart it after edits. A run has no edits."""
    replace(reloader, run_with_reloader=lambda serve, *_args, **_options: serve())


def _skip_probe(unix_events: Any) -> None:
    """From 3.14 on, each event loop tries `os.pidfd_open`, which is refused, to see how it could wait for commands."""
    replace(unix_events, can_use_pidfd=lambda: False)


def _find_library(name: str) -> str | None:
    """The library would ask `ldconfig` and the compiler. This reads the cache of `ldconfig` and the search path."""
    files: list[str] = []
    with contextlib.suppress(OSError), open("/etc/ld.so.cache", "rb") as cache:
        files += re.findall(r"[^\0/]+", cache.read().decode("latin-1"))
    for directory in filter(None, os.environ.get("LD_LIBRARY_PATH", "").split(os.pathsep)):
        with contextlib.suppress(OSError):
            files += os.listdir(directory)
    found = [file for file in files if re.fullmatch(rf"lib{re.escape(name)}\.so[.\d]*", file)]
    return next((file for file in found if not file.endswith(".so")), found[0] if found else None)


def install() -> None:
    if sys.platform == "linux":
        after_import("ctypes.util", lambda util: replace(util, find_library=_find_library))
    after_import("asyncio.unix_events", _skip_probe)
    after_import("werkzeug._reloader", _skip_reloader)
    replace(os, system=_system)
    replace(subprocess, Popen=Popen)
