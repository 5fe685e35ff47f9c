"""The calls of `os` on the table of processes: waiting for children, and groups and sessions."""

from __future__ import annotations

import errno
import os
import resource
from typing import Any

from . import processes, reports, scheduler
from .endpoints import error
from .patching import replace


def entry(pid: int, call: str) -> processes.Entry:
    """The row of a process; 0 is the caller."""
    if pid and pid not in processes.table:
        reports.unsupported(f"os.{call} of a process outside the node")
    row = processes.table[pid or os.getpid()]
    if not row.parent:
        raise error(errno.ESRCH)
    return row


def select(pid: int) -> list[int]:
    """The processes that a number means to `kill` and `waitpid`: one, the caller's group, all, or another group."""
    group = -pid or entry(0, "").group
    return [each for each, row in processes.table.items() if row.parent and (pid in (each, -1) or row.group == group)]


def _waitpid(pid: int, options: int) -> tuple[int, int]:
    def children() -> dict[int, int | None]:
        rows = {each: processes.table[each] for each in select(pid)}
        return {each: row.exit_code for each, row in rows.items() if row.parent == os.getpid()}

    def ended() -> list[tuple[int, int]]:
        return [(each, code) for each, code in children().items() if code is not None]

    if not scheduler.wait(lambda: ended() or not children(), 0 if options & os.WNOHANG else None):
        return 0, 0
    if not children():
        raise error(errno.ECHILD)
    child, code = ended()[0]
    processes.table[child].parent = 0
    return child, code << 8 if code >= 0 else -code


def _wait4(pid: int, options: int) -> tuple[int, int, Any]:
    """Computing takes no virtual time, so a child has used none."""
    return *_waitpid(pid, options), resource.getrusage(resource.RUSAGE_CHILDREN)


def _setpgid(pid: int, group: int) -> None:
    entry(pid, "setpgid").group = group or pid or os.getpid()


def _setsid() -> None:
    """Unlike Linux, it lets the leader of a group do so: whether the first process is one depends on its shell."""
    own = entry(0, "setsid")
    own.group = own.session = os.getpid()


def start() -> None:
    replace(
        os,
        wait=lambda: _waitpid(-1, 0),
        waitpid=_waitpid,
        wait3=lambda options: _wait4(-1, options),
        wait4=_wait4,
        getpgid=lambda pid: entry(pid, "getpgid").group,
        getpgrp=lambda: entry(0, "getpgrp").group,
        getsid=lambda pid: entry(pid, "getsid").session,
        setpgid=_setpgid,
        setpgrp=lambda: _setpgid(0, 0),
        setsid=_setsid,
        getpriority=lambda _which, _who: 0,
        setpriority=lambda _which, _who, _priority: None,
    )
