"""Reports deadlocks, the threads that still wait for a lock at the end, and the pools whose tasks get no worker.

Any thread may release a `Lock`, even inside `with`. So a cycle is certain only if each of its locks is an `RLock`.
Any other cycle counts if it lasts until the end of the run.
"""

from __future__ import annotations

import signal
import sys
import traceback
from typing import Any

from . import channel, edition, reports, scheduler, threads
from .patching import after_import, replace
from .scheduler import Task

STARVED_NANOS = 1_000_000_000
"""A pool is stuck if no worker has begun a task for so long."""

_WORKERS = {("concurrent.futures.thread", "_worker"): "work_queue", ("multiprocessing.pool", "worker"): "inqueue"}
"""The functions that workers of pools run, with the variable that has their queue."""

_reported: set[Task] = set()


def _place(task: Task) -> str:
    return reports.place(sys._current_frames().get(task.real_ident)) or reports.LIBRARY


def _awaited(task: Task, *, is_final: bool) -> Task | None:
    """The task that has to go on before this one can."""
    wanted = task.wanted
    if wanted is None or task in _reported or task.is_ready():
        return None
    if isinstance(wanted, Task):
        return wanted if is_final else None
    if task is scheduler.main and not is_final and signal.getitimer(signal.ITIMER_REAL)[0]:
        return None  # the handler of the alarm may raise an exception
    holder: Task = wanted._holder
    if wanted._is_scoped and (is_final or wanted._is_reentrant or not edition.has("RECOVERABLE_DEADLOCKS")):
        return holder
    if not is_final:
        return None
    if wanted._is_signal:
        # Another thread has released this lock before. It gets twice as long as it has ever needed to do so again.
        is_overdue = scheduler.step_time - wanted._wanted_since > 2 * wanted._longest_wait
        return holder if is_overdue and holder is not task and edition.has("RECOVERABLE_DEADLOCKS") else None
    # A thread that takes a new lock twice may be waiting for its first signal.
    return None if holder is task and not wanted._is_mutex and any(map(threads.may_run, scheduler.tasks)) else holder


def _is_idle(cycle: list[Task]) -> bool:
    """Whether the daemons of an exiting process may just be waiting for a signal that was never needed."""
    return len(cycle) == 1 or not all(getattr(task.wanted, "_is_scoped", False) for task in cycle)


def _report_deadlocks(*, is_final: bool, is_exit: bool = False) -> None:
    visited: set[Task] = set()
    for first in scheduler.tasks:
        path: list[Task] = []
        task: Task | None = first
        while task and task not in visited:
            visited.add(task)
            path.append(task)
            task = _awaited(task, is_final=is_final)
        if task and task in path:
            cycle = path[path.index(task) :]
            if not (edition.has("RECOVERABLE_DEADLOCKS") and is_exit and _is_idle(cycle)):
                _report(cycle)


def _report(cycle: list[Task]) -> None:
    _reported.update(cycle)
    names = [threads.name(task) for task in cycle]
    texts = []
    for task, name, awaited in zip(cycle, names, [*names[1:], names[0]] if names[1:] else ["itself"]):
        texts += [f"{name} waits for {awaited}", _place(task)]
    channel.send("deadlock", *map(reports.portable, texts))


def _report_pools() -> None:
    pools: dict[Any, list[Task]] = {}
    frames = sys._current_frames()
    for task in scheduler.tasks:
        for frame, _ in traceback.walk_stack(frames[task.real_ident]):
            if variable := _WORKERS.get((frame.f_globals.get("__name__", ""), frame.f_code.co_name)):
                pools.setdefault(frame.f_locals[variable], []).append(task)
    for queue, workers in pools.items():
        items = [item for item in getattr(queue, "_queue", ()) if item is not None]
        queued = sum(not hasattr(item, "future") or item.future._state == "PENDING" for item in items)
        is_stuck = scheduler.step_time - getattr(queue, "_dsim_taken_at", 0) >= STARVED_NANOS
        if queued and is_stuck and not any(worker.is_ready() for worker in workers):
            channel.send("starved", "own", queued, *(reports.portable(_place(worker)) for worker in workers))


def on_idle() -> None:
    """Called when all threads wait."""
    if edition.has("STUCK_THREADS") and any(getattr(task.wanted, "_is_scoped", False) for task in scheduler.tasks):
        _report_deadlocks(is_final=False)


def on_end(*, is_exit: bool = False) -> None:
    """Called at the end of the run or of the process."""
    if not edition.has("STUCK_THREADS"):
        return
    _report_deadlocks(is_final=True, is_exit=is_exit)
    for task in scheduler.tasks:
        awaits_lock = isinstance(task.wanted, threads.Lock) and not task.wanted._is_signal
        if awaits_lock and task not in _reported and not task.is_ready():
            channel.send("blocked", reports.portable(threads.name(task)), reports.portable(_place(task)))
    _report_pools()


def _time_queues(queue: Any) -> None:
    get = queue._PySimpleQueue.get

    def timed_get(self: Any, block: bool = True, timeout: float | None = None) -> Any:
        item = get(self, block, timeout)
        self._dsim_taken_at = scheduler.step_time
        return item

    replace(queue._PySimpleQueue, get=timed_get)


def start() -> None:
    after_import("queue", _time_queues)
