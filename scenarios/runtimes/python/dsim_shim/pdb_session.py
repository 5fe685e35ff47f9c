"""pdb on dsim's terminal. dsim waits for the step to end, so no virtual time passes at the prompt."""

from __future__ import annotations

import builtins
import contextlib
import pdb
import sys
import threading
from collections.abc import Iterator
from types import FrameType
from typing import Any

from . import channel, identity, reports, scheduler

_STILL_HOOKS = {"__dsim_round__": lambda: None, "__dsim_switch__": lambda _key, value=None: value}
"""If an expression in the debugger calls the program, that call must not switch threads."""


class _Terminal:
    def write(self, text: str) -> int:
        for start in range(0, len(text), 1 << 16):
            channel.send("debug-print", channel.encode(text[start : start + (1 << 16)]))
        return len(text)

    def flush(self) -> None:
        channel.flush()

    def readline(self) -> str:
        return channel.decode(channel.ask("debug-read"))


@contextlib.contextmanager
def _unnoticed() -> Iterator[None]:
    """Takes back what the debugger changes of the simulation."""
    task = scheduler.current
    state = channel.activity, scheduler.now, task.work
    hooks = {name: vars(builtins)[name] for name in _STILL_HOOKS if name in vars(builtins)}
    vars(builtins).update({name: _STILL_HOOKS[name] for name in hooks})
    try:
        with identity.provisional():
            yield
    finally:
        vars(builtins).update(hooks)
        channel.activity, scheduler.now, task.work = state


class Session(pdb.Pdb):
    """One debugger for all threads. It traces them even without a breakpoint, so that a later one holds in all."""

    def __init__(self) -> None:
        terminal: Any = _Terminal()
        super().__init__(stdin=terminal, stdout=terminal, nosigint=True, readrc=False)
        self._has_begun = False
        self._is_detached = False

    def begin(self) -> None:
        self.reset()
        self.botframe = sys._getframe()
        threading.settrace(self._trace)
        sys.settrace(self._trace)

    def stop_in(self, frame: FrameType | None) -> None:
        if frame and not self._is_detached:
            self.set_next(frame)
            self.stoplineno = 0

    def _trace(self, frame: FrameType, event: str, argument: Any) -> Any:
        path = frame.f_code.co_filename
        if self._is_detached or reports.is_shim(path):
            return None
        is_own = reports.is_program(path)
        self._has_begun |= is_own and event == "line"
        if not self._has_begun:
            return self._trace if is_own else None
        with _unnoticed():
            if is_own or event != "call" or self.break_anywhere(frame) or (frame.f_back and frame.f_back.f_trace):
                self.trace_dispatch(frame, event, argument)
                return self._trace
        return None

    def get_stack(self, f: FrameType | None, t: Any) -> tuple[list[tuple[FrameType, int]], int]:
        stack, index = super().get_stack(f, t)
        shown = [entry for entry in stack if not reports.is_shim(entry[0].f_code.co_filename)]
        return shown, shown.index(stack[index])

    def forget(self) -> None:
        super().forget()
        vars(self).pop("curframe_locals", None)  # it would keep the program's sockets open

    def set_continue(self) -> None:
        bdb: Any = self
        bdb._set_stopinfo(self.botframe, None, -1)

    def set_quit(self) -> None:
        """The run goes on without the debugger. The original would raise an exception in the program."""
        self.set_continue()
        self._is_detached = True
