"""The background thread of gRPC. It runs each registered action once, as soon as the action's condition is true.

An action must not wait or run code of the program. `Callbacks` runs the program's functions in another thread.
"""

from __future__ import annotations

import logging
import math
import os
import threading
import traceback
from collections import deque
from collections.abc import Callable
from typing import NamedTuple

from dsim_shim import channel, scheduler

from . import _notices

NEVER = math.inf

Condition = Callable[[], object]
Action = Callable[[], object]

log = logging.getLogger("grpc")
log.addHandler(logging.NullHandler())


class _Trigger(NamedTuple):
    condition: Condition
    action: Action
    deadline: float


_triggers: list[_Trigger] = []
_process = 0


def now() -> float:
    """The uptime in seconds."""
    return scheduler.now / 1e9


def deadline_after(seconds: float | None) -> float:
    return NEVER if seconds is None else now() + seconds


def time_until(deadline: float) -> float | None:
    return None if deadline == NEVER else max(0, deadline - now())


def when(condition: Condition, action: Action, deadline: float = NEVER) -> None:
    """Runs the action when the condition is true, and at the deadline at the latest."""
    _triggers.append(_Trigger(condition, action, deadline))


def after(seconds: float, action: Action) -> None:
    when(lambda: False, action, now() + seconds)


def spawn(function: Action) -> None:
    threading.Thread(target=function, name="grpc", daemon=True).start()


def start() -> None:
    """Starts the thread, unless this process has it. A forked process leaves the pending actions to its parent."""
    global _process
    if _process != os.getpid():
        _process = os.getpid()
        _triggers.clear()
        spawn(_run)


def _run() -> None:
    try:
        while True:
            if not _fire_next():
                _await_trigger()
    except Exception:  # a defect of dsim, which must not count against the program
        channel.send_last("broken", channel.encode(traceback.format_exc()))


def _fire_next() -> bool:
    time = now()
    for index, trigger in enumerate(_triggers):
        if trigger.deadline <= time or trigger.condition():
            del _triggers[index]
            trigger.action()
            return True
    return False


def _await_trigger() -> None:
    count = len(_triggers)
    deadline = min((trigger.deadline for trigger in _triggers), default=NEVER)
    scheduler.wait(lambda: len(_triggers) > count or any(each.condition() for each in _triggers), time_until(deadline))


class Callbacks:
    """Runs the callbacks of one channel or server. As in grpcio, they run one after the other."""

    def __init__(self) -> None:
        self._due: deque[Action] = deque()

    def when(self, condition: Condition, callback: Action) -> None:
        when(condition, lambda: self._add(callback))

    def _add(self, callback: Action) -> None:
        self._due.append(callback)
        if len(self._due) == 1:
            spawn(self._run)

    def _run(self) -> None:
        while self._due:
            _run_callback(self._due[0])
            self._due.popleft()


def _run_callback(callback: Action) -> None:
    """As in grpcio and `concurrent.futures`, an exception in a callback does not end the thread."""
    try:
        callback()
    except Exception as error:
        log.exception("Exception in callback")
        _notices.warn(f"gRPC has ignored a {type(error).__name__} that a callback raised")
