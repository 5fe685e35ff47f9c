"""`os.fork`: the processes of a node are real, and take turns. The kernel's state travels with the turn.

A process whose threads all wait gives each of its children a turn, and then returns its own to its parent or to dsim.
"""

from __future__ import annotations

import faulthandler
import os
import pickle
import signal
from _io import BufferedReader, BufferedWriter, FileIO
from collections.abc import Callable, Collection
from os import _exit, close, fork, getpid, pipe, waitpid
from typing import NoReturn

from . import channel, clock, endpoints, entropy, locks, originals, reports, scheduler, terminal, threads, timestamps
from .patching import replace

PROCESSES_MAX = 100
INIT = 1


class Entry:
    """A row of the table of processes."""

    def __init__(self, parent: int, group: int, session: int) -> None:
        self.parent = parent  # 0 once the parent has waited for it
        self.group = group
        self.session = session
        self.signals: list[int] = []
        self.ignores_children = False  # with SIG_IGN for SIGCHLD, it need not wait for them
        self.exit_code: int | None = None  # negative for a signal


class Relative:
    """The real pipes to the parent or to a child."""

    def __init__(self, real_pid: int, incoming: int, outgoing: int) -> None:
        self.real_pid = real_pid
        self._incoming = BufferedReader(FileIO(incoming, "r"))
        self._outgoing = BufferedWriter(FileIO(outgoing, "w"))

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
    timestamps.settle()
    switches = scheduler.switches
    deadlines = [deadline, *map(_run_child, list(_children))]
    if scheduler.switches == switches:
        earliest = min((each for each in deadlines if each >= 0), default=-1)
        if _parent:
            _parent.give_turn(earliest)
            _parent.await_turn()
        else:
            _await_dsim(earliest)
    originals.follow_copies()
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


def _leave_table(exit_code: int) -> None:
    """The parent gets SIGCHLD, and `init` adopts the children."""
    table[_pid].exit_code = exit_code
    if parent := table.get(table[_pid].parent):
        parent.signals.append(int(signal.SIGCHLD))
        if parent.ignores_children:
            table[_pid].parent = INIT
    for entry in table.values():
        if entry.parent == _pid:
            entry.parent = INIT
        if entry.parent == INIT and entry.exit_code is not None:
            entry.parent = 0


def end(exit_code: int) -> NoReturn:
    """Ends this process. The real one stays as long as it has to pass turns on."""
    terminal.screen.end_line()
    timestamps.settle()
    _leave_table(exit_code)
    if _parent or _children:
        locks.release_all()
        endpoints.close_all()
        scheduler.switches += 1
    while _children:
        idle(-1)
    if _parent:
        _parent.give_turn(None)
        _exit(0)
    channel.send_last("exit", exit_code if exit_code >= 0 else 128 - exit_code, *endpoints.with_unread_data())


def fork_process(*, kept: Collection[int] | None = None, prepare: Callable[[], None] | None = None) -> int:
    """Works like `os.fork`. If `kept` is given, the child inherits no other sockets and pipes.

    The child calls `prepare` before it takes its first signal.
    """
    global _parent
    if sum(entry.exit_code is None for entry in table.values()) >= PROCESSES_MAX:
        channel.send_last("limit", channel.encode(f"has more than {PROCESSES_MAX} processes"))
    pid, seed = max(table) + 1, entropy.draw_seed()
    table[pid] = Entry(_pid, table[_pid].group, table[_pid].session)
    inherited = {number: each for number, each in endpoints.descriptors.items() if kept is None or number in kept}
    for endpoint in inherited.values():
        endpoint.references += 1
    channel.flush()
    try:
        (from_parent, to_child), (from_child, to_parent) = pipe(), pipe()
        real_pid = fork()
    except OSError as error:
        reports.shortage(reports.shortage_of_fork(error))
    if real_pid:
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
    for number in endpoints.descriptors.keys() - inherited:
        del endpoints.descriptors[number]
    threads.forget_others()
    if prepare:
        prepare()
    _parent.await_turn()
    scheduler.switches += 1
    originals.follow_copies()
    _take_signals()
    return 0


def _become(pid: int) -> None:
    """dsim sends SIGTERM to a process that does not answer, and reads from a file where it was."""
    global _pid
    _pid = pid
    faulthandler.register(signal.SIGTERM, FileIO(f"{_stacks}/{getpid()}", "w"), chain=True)


def start(stacks: str, await_dsim: Callable[[int], None], on_signal: Callable[[int], None]) -> None:
    """`stacks` is a directory, with a file for each real process id."""
    global _stacks, _await_dsim, _on_signal
    _stacks, _await_dsim, _on_signal = stacks, await_dsim, on_signal
    _become(entropy.first_pid)
    table[_pid] = Entry(INIT, _pid, INIT)
    replace(os, getpid=lambda: _pid, getppid=lambda: table[_pid].parent)
    replace(os, fork=fork_process, _exit=lambda status: end(status & 0xFF), abort=lambda: end(-signal.SIGABRT))
