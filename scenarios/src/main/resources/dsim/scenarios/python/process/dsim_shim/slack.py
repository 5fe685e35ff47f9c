"""Lets the short timeouts of a polling loop expire late, as on a busy machine. Each costs a round trip to dsim.

The loop has to be the program's own, and to read a clock: one that counts its rounds would get a wrong time.
It still sees each message at once.
"""

from __future__ import annotations

import sys

from . import channel, reports, scheduler

LONGEST_SECONDS = 0.01

SHARE = 0.1
"""A wait takes at most this share of the time since the process last acted, so no period grows by more."""

is_on = False

_actions = 0
_acted_at = 0


def _is_own_loop() -> bool:
    """The event loop of a library, such as asyncio, reads the clock for a task that may count its sleeps."""
    frame = sys._getframe()
    while frame.f_back and frame.f_globals.get("__name__", "").partition(".")[0] in (__package__, "selectors"):
        frame = frame.f_back
    return reports.is_program(frame.f_code.co_filename)


def added_to(seconds: float) -> float:
    """The time that `select` or `poll` waits for a timeout."""
    global _actions, _acted_at
    if _actions != channel.actions:
        _actions, _acted_at = channel.actions, scheduler.now
    longer = min(LONGEST_SECONDS, SHARE * (scheduler.now - _acted_at) / 1e9)
    has_read_clock = scheduler.now > scheduler.step_time
    if is_on and longer > seconds and has_read_clock and _is_own_loop():
        reports.warn("polling loop: to keep the run fast, its timeouts expire up to 10 ms late")
        return longer
    return seconds
