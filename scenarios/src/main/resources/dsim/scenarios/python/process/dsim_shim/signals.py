"""Signals that the processes of a node send to themselves and each other. Handlers run where the main thread waits."""

from __future__ import annotations

import _thread
import errno
import os
import signal
from typing import Any

from . import endpoints, processes, reports, scheduler, threads
from .patching import replace

_STOPPING = (signal.SIGSTOP, signal.SIGTSTP)
_HARMLESS = (signal.SIGCHLD, signal.SIGCONT, signal.SIGURG, signal.SIGWINCH)

_handlers: dict[int, Any] = {signal.SIGINT: signal.default_int_handler}
_handled = 0
_alarms = 0
_alarm_at = 0
_wakeup_descriptor = -1


def _getsignal(number: int) -> Any:
    return _handlers.get(number, signal.SIG_DFL)


def _signal(number: int, handler: object) -> Any:
    if scheduler.current is not scheduler.main:
        raise ValueError("signal only works in main thread of the main interpreter")
    previous, _handlers[number] = _getsignal(number), handler
    return previous


def _set_wakeup_fd(descriptor: int, **_: bool) -> int:
    global _wakeup_descriptor
    previous, _wakeup_descriptor = _wakeup_descriptor, descriptor
    return previous


def deliver(number: int) -> None:
    global _handled
    handler = _getsignal(number)
    if handler == signal.SIG_DFL:
        if number in _STOPPING:
            reports.unsupported(signal.Signals(number).name)
        if number in _HARMLESS:
            return
        processes.end(-number)
    if handler != signal.SIG_IGN:
        _handled += 1
        if _wakeup_descriptor in endpoints.descriptors:
            endpoints.lookup(_wakeup_descriptor).write(bytes([number]))
        scheduler.main.interrupts.append(lambda: handler(int(number), None))


def _raise(number: int = signal.SIGINT) -> None:
    deliver(number)
    scheduler.run_interrupts()


def _kill(pid: int, number: int) -> None:
    if pid not in processes.table:
        reports.unsupported("os.kill of a process outside the node")
    if not processes.table[pid].parent:
        raise endpoints.error(errno.ESRCH)
    if number and pid == os.getpid():
        _raise(number)
    elif number:
        processes.table[pid].signals.append(int(number))


def _pause() -> None:
    before = _handled
    scheduler.wait(lambda: _handled != before)


def _ring(alarm: int, seconds: float, interval: float) -> None:
    while seconds and not scheduler.wait(lambda: _alarms != alarm, seconds):
        _raise(signal.SIGALRM)
        seconds = interval


def _setitimer(which: int, seconds: float, interval: float = 0.0) -> tuple[float, float]:
    global _alarms, _alarm_at
    if which != signal.ITIMER_REAL:
        reports.unsupported("signal.setitimer on processor time")
    left = max(0, _alarm_at - scheduler.now) / 1e9
    _alarms, _alarm_at = _alarms + 1, scheduler.now + round(seconds * 1e9)
    threads.start_daemon(_ring, (_alarms, seconds, interval))
    return left, 0.0


def start() -> None:
    replace(
        signal,
        signal=_signal,
        getsignal=_getsignal,
        set_wakeup_fd=_set_wakeup_fd,
        raise_signal=_raise,
        pause=_pause,
        setitimer=_setitimer,
        alarm=lambda seconds: round(_setitimer(signal.ITIMER_REAL, seconds)[0]),
    )
    replace(os, kill=_kill)
    replace(_thread, interrupt_main=_raise)
