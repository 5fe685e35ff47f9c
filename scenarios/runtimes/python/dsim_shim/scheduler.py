"""Runs one thread at a time, in virtual time. When all threads wait, dsim continues.

Threads are real, but each runs only while it holds its baton. The seed picks among the threads that are ready.
"""

from __future__ import annotations

import _random
import functools
import gc
import itertools
from _thread import allocate_lock, get_ident
from collections.abc import Callable
from typing import Any

from . import channel, reports

MILLISECOND = 1_000_000
LONGEST_WAIT_SECONDS = 1e9

WORK_PER_NAP = 10_000
"""After so many rounds of loops without waiting, a thread sleeps, so that time passes."""

POLL_WORK = 200
"""The work of a call that could have waited and did not."""

NAPS_UNTIL_WARNING = 100

POLLING_NANOS = 5 * MILLISECOND
"""The time that a thread has spent on reading clocks before a nap, if it does so in at least every second round."""

STEPS_PER_COLLECTION = 200


class Task:
    """A thread as the scheduler knows it."""

    def __init__(self) -> None:
        self.condition: Callable[[], object] | None = None
        self.deadline: int | None = 0
        self.interrupts: list[Callable[[], object]] = []
        self.wanted: Any = None
        """The lock that it waits for without a timeout, or the task that it joins."""
        self.work = 0
        self.naps = 0
        self.is_napping = False
        self.is_new = False
        self.multiplexes = False
        self.real_ident = get_ident()
        self.baton = allocate_lock()
        self.baton.acquire()

    def is_ready(self) -> bool:
        if self.interrupts or (self.deadline is not None and self.deadline <= step_time):
            return True
        return self.condition is not None and bool(self.condition())


step_time = 0
"""The uptime at which dsim has last let the process run, in nanoseconds."""

now = 0
"""The uptime that the program sees: reading a clock takes a little time."""

switches = 0
"""How often a thread of the node has continued."""

main = current = Task()
tasks = [main]

_steps = 0
_collected_at = 0
_polling_naps = itertools.count()
_choices = _random.Random()
_idle: Callable[[int], None]


def start(seed: int, idle: Callable[[int], None]) -> None:
    """`idle` takes the next deadline, or -1, and returns when a thread may have become ready."""
    global _idle
    _choices.seed(seed)
    _idle = idle


def begin_step(uptime: int) -> None:
    global step_time, now, _steps
    step_time, now = uptime, max(now, uptime)
    _steps += 1


def export_state() -> tuple[int, ...]:
    """The state of this module that all processes of the node share."""
    return step_time, now, switches, _steps


def import_state(state: tuple[int, ...]) -> None:
    global step_time, now, switches, _steps
    step_time, now, switches, _steps = state


def forget_others() -> None:
    """After `fork`, the calling thread is the only one."""
    global main
    main = current
    tasks[:] = [main]


def _choose() -> Task:
    global switches
    while not (ready := [task for task in tasks if task.is_ready()]):
        _idle(min((task.deadline for task in tasks if task.deadline is not None), default=-1))
    switches += 1
    # A thread that spins comes last, so that it sees what the others have done.
    ready = [task for task in ready if not task.is_napping] or ready
    return ready[int(_choices.random() * len(ready))] if len(ready) > 1 else ready[0]


def _switch(chosen: Task) -> None:
    global current
    previous, current = current, chosen
    if chosen is not previous:
        chosen.baton.release()
        previous.baton.acquire()


def _suspend(condition: Callable[[], object] | None, deadline: int | None) -> None:
    global _collected_at
    task = current
    task.condition, task.deadline, task.is_new = condition, deadline, False
    _switch(_choose())
    task.condition, task.deadline, task.is_napping = None, 0, False
    if _steps - _collected_at >= STEPS_PER_COLLECTION:  # at fixed steps, since it closes sockets
        _collected_at = _steps
        gc.collect()
    run_interrupts()


def run_interrupts() -> None:
    while current.interrupts:
        current.interrupts.pop(0)()


def raise_later(error: BaseException) -> None:
    """Raises an exception in the current thread when it next waits."""

    def throw() -> None:
        raise error

    current.interrupts.append(throw)


def wait(condition: Callable[[], object] | None, seconds: float | None = None) -> bool:
    """Waits until the condition is true, at most for a time. Returns whether it is true."""
    deadline = None if seconds is None else now + max(1, round(min(seconds, LONGEST_WAIT_SECONDS) * 1e9))
    began = step_time
    while not (is_true := condition is not None and bool(condition())):
        if seconds is not None and seconds <= 0:
            charge(POLL_WORK)
            return condition is not None and bool(condition())
        if deadline is not None and deadline <= step_time:
            break
        _suspend(condition, deadline)
    if step_time != began:
        current.work = current.naps = 0
    return is_true


def let_others_run() -> None:
    _suspend(None, 0)


def nap(nanos: int) -> None:
    """Pauses a thread that spins, until the next step at the latest."""
    step = _steps
    current.is_napping = True
    _suspend(lambda: _steps != step, now + nanos)


def charge(work: int = 1) -> None:
    """Counts the work of the current thread. A round of a `while` loop is one unit."""
    task = current
    task.work += work
    if task.work >= WORK_PER_NAP:
        task.work = 0
        task.naps += 1
        if task.naps == NAPS_UNTIL_WARNING:
            reports.warn("busy loop: it never waits")
        elif now - step_time >= POLLING_NANOS and next(_polling_naps) >= NAPS_UNTIL_WARNING:
            reports.warn("busy loop: it polls a clock, which makes the run slow; time.sleep takes no real time")
        nap((10 if task.naps < NAPS_UNTIL_WARNING else 100) * MILLISECOND)


@functools.cache
def report_concurrency() -> None:
    """Tells dsim once that the program has several threads or serves several sockets, so that switches matter."""
    channel.note("concurrent")


def spawn(task: Task) -> None:
    """Runs a new thread first. As in CPython, it keeps the processor at least until its first system call."""
    report_concurrency()
    task.is_new = True
    tasks.append(task)
    _switch(task)


def after_system_call() -> None:
    if current.is_new:
        let_others_run()


def finish() -> None:
    """Ends the current thread. Its real thread must run nothing of the program afterwards."""
    global current
    tasks.remove(current)
    current = _choose()
    current.baton.release()
