"""Lets the short timeouts of a polling loop expire late, as on a busy machine. Each costs a round trip to dsim.

The loop has to be the program's own, and to read a clock: one that counts its rounds would get a wrong time.
It still sees each message at once.
"""

from __future__ import annotations

import sys

from . import channel, edition, reports, scheduler

SHORT_SECONDS = 0.01
"""Other waits are exact."""

LONGEST_SECONDS = 0.1

SHARE = 0.1
"""A wait takes at most this share of the time since the last message or line, so no period grows by more."""

_activity = 0
_active_at = 0


def _is_own_loop() -> bool:
    """The event loop of a library, such as asyncio, reads the clock for a task that may count its sleeps."""
    frame = sys._getframe()
    while frame.f_back and frame.f_globals.get("__name__", "").partition(".")[0] in (__package__, "selectors"):
        frame = frame.f_back
    return reports.is_program(frame.f_code.co_filename)


def added_to(seconds: float) -> float:
    """The time that a polling loop waits for a timeout."""
    global _activity, _active_at
    if _activity != channel.activity:
        _activity, _active_at = channel.activity, scheduler.now
    longer = min(LONGEST_SECONDS, SHARE * (scheduler.now - _active_at) / 1e9)
    has_read_clock = scheduler.now > scheduler.step_time
    if edition.has("TIMER_SLACK") and seconds < min(longer, SHORT_SECONDS) and has_read_clock and _is_own_loop():
        reports.warn("polling loop: to keep the run fast, its timeouts expire up to 100 ms late")
        return longer
    return seconds


def sleep(seconds: float) -> None:
    """A thread that polls its sockets between sleeps may oversleep, but only until the next event of its node."""
    if seconds and scheduler.current.multiplexes and (longer := added_to(seconds)) > seconds:
        began, step_time = scheduler.now, scheduler.step_time
        scheduler.wait(lambda: scheduler.step_time != step_time, longer)
        seconds -= (scheduler.now - began) / 1e9
        if seconds <= 0:
            return
    scheduler.wait(None, seconds)
