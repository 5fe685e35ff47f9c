"""`os.fork`: the processes of a node are real, and take turns. What the kernel knows travels with the turn.

A process whose threads all wait gives each of its children a turn, and then returns its own to its parent or to dsim.
"""

from __future__ import annotations

import errno
import faulthandler
import io
import os
import pickle
import signal
from collections.abc import Callable
from os import _exit, close, fork, getpid, pipe, waitpid
from typing import NoReturn

from . import channel, clock, endpoints, entropy, scheduler, terminal, threads
from .patching import replace

PROCESSES_MAX = 100


class Entry:
    """A row of the table of processes."""

    def __init__(self, parent: int) -> None:
        self.parent = parent  # 0 once the parent has waited for it
        self.signals: list[int] = []
        self.exit_code: int | None = None  # negative for a signal


class Relative:
    """The real pipes to the parent or to a child."""

    def __init__(self, real_pid: int, incoming: int, outgoing: int) -> None:
        self.real_pid = real_pid
        self._incoming = io.BufferedReader(io.FileIO(incoming, "r"))
        self._outgoing = io.BufferedWriter(io.FileIO(outgoing, "w"))

    def give_turn(self, deadline: int | None) -> None:
        """The deadline is -1 if there is none, and None if the process and all its descendants are gone."""
        channel.flush()
        state = (table, terminal.keyboard.typed, clock.offset, scheduler.export_state(), endpoints.export_state())
        try:
            pickle.dump((deadline, state), self._outgoing)
            self._outgoing.flush()
        except OSError:
            _exit(0)

    def await_turn(self) -> int | None:
        """Returns the deadline of the other. A process ends with its relatives."""
        global table
        deadline: int | None
        try:
            deadline, (table, terminal.keyboard.typed[:], clock.offset, times, sockets) = pickle.load(self._incoming)
        except (EOFError, pickle.UnpicklingError):
            _exit(0)
        scheduler.import_state(times)
        endpoints.import_state(sockets)
        return deadline

    def close(self) -> None:
        self._incoming.close()
        self._outgoing.close()


table: dict[int, Entry] = {}

_pid = 0
_parent: Relative | None = None
_children: list[Relative] = []
_stacks = ""
_await_dsim: Callable[[int], None]
_on_signal: Callable[[int], None]


def idle(deadline: int) -> None:
    """Lets the others run. Returns when something may have changed for this process."""
    switches = scheduler.switches
    deadlines = [deadline, *map(_run_child, list(_children))]
    if scheduler.switches == switches:
        earliest = min((each for each in deadlines if each >= 0), default=-1)
        if _parent:
            _parent.give_turn(earliest)
            _parent.await_turn()
        else:
            _await_dsim(earliest)
    _take_signals()


def _take_signals() -> None:
    while table[_pid].signals and table[_pid].exit_code is None:
        _on_signal(table[_pid].signals.pop(0))


def _run_child(child: Relative) -> int:
    child.give_turn(-1)
    deadline = child.await_turn()
    if deadline is not None:
        return deadline
    _children.remove(child)
    child.close()
    waitpid(child.real_pid, 0)
    return -1


def end(exit_code: int) -> NoReturn:
    """Ends this process. The real one stays as long as it has to pass turns on."""
    terminal.screen.end_line()
    table[_pid].exit_code = exit_code
    if _parent or _children:
        endpoints.close_all()
        scheduler.switches += 1
    while _children:
        idle(-1)
    if _parent:
        _parent.give_turn(None)
        _exit(0)
    channel.send_last("exit", exit_code if exit_code >= 0 else 128 - exit_code, *endpoints.with_unread_data())


def _fork() -> int:
    global _parent
    if sum(entry.exit_code is None for entry in table.values()) >= PROCESSES_MAX:
        channel.send_last("limit", channel.encode(f"has more than {PROCESSES_MAX} processes"))
    pid, seed = max(table) + 1, entropy.draw_seed()
    table[pid] = Entry(_pid)
    endpoints.share_descriptors()
    channel.flush()
    (from_parent, to_child), (from_child, to_parent) = pipe(), pipe()
    if real_pid := fork():
        _children.append(Relative(real_pid, from_child, to_child))
        close(from_parent)
        close(to_parent)
        return pid
    close(from_child)
    close(to_child)
    for relative in filter(None, (_parent, *_children)):
        relative.close()
    _children.clear()
    _parent = Relative(0, from_parent, to_parent)
    _become(pid)
    entropy.reseed(seed)
    endpoints.in_use.clear()
    threads.forget_others()
    _parent.await_turn()
    scheduler.switches += 1
    _take_signals()
    return 0


def _become(pid: int) -> None:
    """dsim sends SIGTERM to a process that does not answer, and reads from a file where it was."""
    global _pid
    _pid = pid
    faulthandler.register(signal.SIGTERM, io.FileIO(f"{_stacks}{getpid()}", "w"), chain=True)


def _waitpid(pid: int, options: int) -> tuple[int, int]:
    children = [each for each, entry in table.items() if entry.parent == _pid and (pid <= 0 or each == pid)]
    if not children:
        raise endpoints.error(errno.ECHILD)

    def ended() -> list[tuple[int, int]]:
        return [(each, code) for each in children if (code := table[each].exit_code) is not None]

    if not scheduler.wait(ended, 0 if options & os.WNOHANG else None):
        return 0, 0
    child, code = ended()[0]
    table[child].parent = 0
    return child, code << 8 if code >= 0 else -code


def start(stacks: str, await_dsim: Callable[[int], None], on_signal: Callable[[int], None]) -> None:
    """`stacks` and a real process id give the name of a file."""
    global _stacks, _await_dsim, _on_signal
    _stacks, _await_dsim, _on_signal = stacks, await_dsim, on_signal
    _become(entropy.first_pid)
    table[_pid] = Entry(1)
    replace(os, getpid=lambda: _pid, getppid=lambda: table[_pid].parent)
    replace(os, fork=_fork, waitpid=_waitpid, wait=lambda: _waitpid(-1, 0), _exit=lambda status: end(status & 0xFF))
