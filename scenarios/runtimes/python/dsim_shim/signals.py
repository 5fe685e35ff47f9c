"""Signals that the processes of a node send to themselves and each other. Handlers run where the main thread waits."""

from __future__ import annotations

import _thread
import errno
import operator
import os
import signal
import sys
from collections.abc import Iterable
from types import FrameType
from typing import Any

from . import endpoints, processes, relatives, reports, scheduler, threads
from .patching import replace

_STOPPING = (signal.SIGSTOP, signal.SIGTSTP)
_UNCATCHABLE = {signal.SIGKILL, signal.SIGSTOP}
_HARMLESS = (signal.SIGCHLD, signal.SIGCONT, signal.SIGURG, signal.SIGWINCH)

_INITIAL_HANDLERS: dict[int, Any] = {signal.SIGINT: signal.default_int_handler, signal.SIGPIPE: signal.SIG_IGN}

_handlers = dict(_INITIAL_HANDLERS)
_masks: dict[scheduler.Task, set[int]] = {}
_pending: set[int] = set()
"""The signals that the main thread has blocked."""

_handled = 0
_alarms = 0
_alarm_at = 0
_alarm_interval = 0.0
_wakeup_descriptor = -1


def _checked(number: int) -> int:
    if not 0 < operator.index(number) < signal.NSIG:
        raise ValueError("signal number out of range")
    return number


def _getsignal(number: int) -> Any:
    return _handlers.get(_checked(number), signal.SIG_DFL)


def _signal(number: int, handler: object) -> Any:
    if scheduler.current is not scheduler.main:
        raise ValueError("signal only works in main thread of the main interpreter")
    if not (callable(handler) or handler in (signal.SIG_DFL, signal.SIG_IGN)):
        raise TypeError("signal handler must be signal.SIG_IGN, signal.SIG_DFL, or a callable object")
    if number in _UNCATCHABLE:
        raise endpoints.error(errno.EINVAL)
    previous, _handlers[number] = _getsignal(number), handler
    processes.table[os.getpid()].ignores_children = _getsignal(signal.SIGCHLD) == signal.SIG_IGN
    return previous


def _interrupted_frame() -> FrameType | None:
    frame: FrameType | None = sys._getframe()
    while frame and frame.f_globals.get("__package__") == __package__:
        frame = frame.f_back
    return frame


def _set_wakeup_fd(descriptor: int, **_: bool) -> int:
    global _wakeup_descriptor
    previous, _wakeup_descriptor = _wakeup_descriptor, descriptor
    return previous


def deliver(number: int) -> None:
    global _handled
    if number in _masks.get(scheduler.main, ()):
        _pending.add(number)
        return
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
            endpoints.lookup(_wakeup_descriptor).write(memoryview(bytes([number])), may_overfill=False)
        scheduler.main.interrupts.append(lambda: handler(int(number), _interrupted_frame()))


def _raise(number: int) -> None:
    deliver(number)
    scheduler.run_interrupts()


def _kill(pid: int, number: int) -> None:
    if pid > 0 or pid == -1:
        relatives.entry(pid, "kill")
    if not (receivers := relatives.select(pid)):
        raise endpoints.error(errno.ESRCH)
    for receiver in receivers:
        if number and receiver != os.getpid():
            processes.table[receiver].signals.append(int(number))
    if number and os.getpid() in receivers:
        _raise(number)


def _pthread_kill(_ident: int, number: int) -> None:
    """Python runs the handler in the main thread, whichever thread gets the signal."""
    if number:
        _raise(number)


def _named(numbers: set[int]) -> set[int]:
    return {each for each in signal.valid_signals() if each in numbers}


def _pthread_sigmask(how: int, numbers: Iterable[int]) -> set[int]:
    previous, given = _masks.get(scheduler.current, set()), set(map(_checked, numbers)) - _UNCATCHABLE
    masks = {signal.SIG_BLOCK: previous | given, signal.SIG_UNBLOCK: previous - given, signal.SIG_SETMASK: given}
    if how not in masks:
        raise endpoints.error(errno.EINVAL)
    _masks[scheduler.current] = masks[signal.Sigmasks(how)]
    for number in sorted(_pending - _masks.get(scheduler.main, set())):
        _pending.remove(number)
        _raise(number)
    return _named(previous)


def _pause() -> None:
    before = _handled
    scheduler.wait(lambda: _handled != before)


def _ring(alarm: int, seconds: float, interval: float) -> None:
    global _alarm_at
    while seconds and not scheduler.wait(lambda: _alarms != alarm, seconds):
        _alarm_at = scheduler.now + round(interval * 1e9)
        _raise(signal.SIGALRM)
        seconds = interval


def _getitimer(which: int) -> tuple[float, float]:
    if which != signal.ITIMER_REAL:
        reports.unsupported("a timer of signal on processor time")
    return max(0, _alarm_at - scheduler.now) / 1e9, _alarm_interval


def _setitimer(which: int, seconds: float, interval: float = 0.0) -> tuple[float, float]:
    global _alarms, _alarm_at, _alarm_interval
    previous = _getitimer(which)
    _alarms, _alarm_at, _alarm_interval = _alarms + 1, scheduler.now + round(seconds * 1e9), float(interval)
    threads.start_daemon(_ring, (_alarms, seconds, interval))
    return previous


def _interrupt_main(number: int = signal.SIGINT) -> None:
    if callable(_getsignal(number)):
        _raise(number)


def reset() -> None:
    """Leaves a new process what a new interpreter has: the signals that were ignored stay ignored."""
    global _handlers, _alarm_at, _alarm_interval
    _handlers = _INITIAL_HANDLERS | {number: each for number, each in _handlers.items() if each == signal.SIG_IGN}
    _alarm_at, _alarm_interval = 0, 0.0
    _pending.clear()
    _set_wakeup_fd(-1)


def start() -> None:
    replace(
        signal,
        signal=_signal,
        getsignal=_getsignal,
        set_wakeup_fd=_set_wakeup_fd,
        raise_signal=_raise,
        pthread_kill=_pthread_kill,
        pthread_sigmask=_pthread_sigmask,
        sigpending=lambda: _named(_pending),
        siginterrupt=lambda _number, _flag: None,
        pause=_pause,
        getitimer=_getitimer,
        setitimer=_setitimer,
        alarm=lambda seconds: round(_setitimer(signal.ITIMER_REAL, seconds)[0]),
    )
    replace(os, kill=_kill, killpg=lambda group, number: _kill(-group, number))
    replace(_thread, interrupt_main=_interrupt_main)
