"""Passes events from the reactor's thread to the program's event loop."""

from __future__ import annotations

import asyncio
import contextlib
import warnings

from dsim_shim import edition

from .. import _reactor


class Home:
    """The event loop in which a channel or server was created. As in grpcio, no other loop can wait for it."""

    def __init__(self) -> None:
        self._loop = _working_loop() if edition.has("GRPC_EVENT_LOOPS") else None

    def require_current(self) -> None:
        if self._loop and self._loop.is_closed():
            raise RuntimeError("Event loop is closed")
        if self._loop and asyncio._get_running_loop() not in (None, self._loop):
            raise RuntimeError(
                "Task got Future attached to a different loop. "
                "Create a channel or server of grpc.aio inside the event loop that uses it"
            )


def _working_loop() -> asyncio.AbstractEventLoop:
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DeprecationWarning)
        return asyncio.get_event_loop()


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
