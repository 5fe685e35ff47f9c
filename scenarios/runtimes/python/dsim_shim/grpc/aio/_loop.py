"""Passes events from the reactor's thread to the program's event loop."""

from __future__ import annotations

import asyncio
import contextlib

from .. import _reactor


def call_in(loop: asyncio.AbstractEventLoop, action: _reactor.Action) -> None:
    with contextlib.suppress(RuntimeError):  # the program has closed the loop
        loop.call_soon_threadsafe(action)


def when(condition: _reactor.Condition, action: _reactor.Action, deadline: float = _reactor.NEVER) -> None:
    """Runs the action in the current event loop when the condition is true, and at the deadline at the latest."""
    loop = asyncio.get_event_loop()
    _reactor.when(condition, lambda: call_in(loop, action), deadline)


async def until(condition: _reactor.Condition, timeout: float | None = None) -> bool:
    """Waits for a condition, and returns whether it is true. Other tasks get a turn even if it is true already."""
    deadline = _reactor.deadline_after(timeout)
    await asyncio.sleep(0)
    while not condition() and _reactor.now() < deadline:
        await _next_wakeup(condition, deadline)
    return bool(condition())


async def _next_wakeup(condition: _reactor.Condition, deadline: float) -> None:
    woken = asyncio.Event()
    when(lambda: woken.is_set() or condition(), woken.set, deadline)
    try:
        await woken.wait()
    finally:
        woken.set()  # the reactor can forget a wait that was cancelled
