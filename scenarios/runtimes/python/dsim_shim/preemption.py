"""Stops threads between two steps of the program's own files, so that data races show. See the key `switches`.

A place is one where CPython may give up the GIL: the start of a function, a round of a loop, the end of a call or of a
`with` block, and in 3.9 also the middle of an assignment. The seed arms a share of the places. Computing takes no
virtual time, so threads are seldom ready together: a thread that is stopped stalls until others have run once or
many times, or for a short time. The stalls of a process have a budget, so that they do not make its timeouts expire.
A single thread stalls too if it serves several sockets, since it then finds their events in another order.
"""

from __future__ import annotations

import ast
import builtins
import os
import sys
import zlib
from _random import Random
from importlib.machinery import PathFinder
from types import FrameType
from typing import Any

from . import channel, edition, reports, scheduler

SHARES = (0.02, 0.1, 0.3)
"""The shares of armed places. With a small one, a long program has budget left for its rare places."""

STALLS_PER_PLACE = 8
"""The number of visits for which an armed place always stalls. Later visits stall ever more rarely."""

LONGEST_STALL = 100 * scheduler.MILLISECOND
"""The longest stall, which is also the size of the budget."""

REFILL = 0.2
"""The share of the passing time that returns to the budget."""

TURNS = (1, 1, 1, 4, 16, 1000)
"""How often other threads may run during a stall. With many turns, a message makes several hops meanwhile."""

is_on = False

_HOOK = "__dsim_switch__"
_seed = 0
_share = 0.0
_lines: frozenset[str] = frozenset()
_libraries: tuple[str, ...] = ()
_budget = float(LONGEST_STALL)
_refilled_at = 0


class _Place:
    """An armed place."""

    def __init__(self, draws: Random, line: str) -> None:
        self.draws = draws
        self.line = line
        self.visits = 0


_places: dict[int, _Place | None] = {}


class _Marker(ast.NodeTransformer):
    """Puts a call of `_visit` at each place."""

    def __init__(self, path: str) -> None:
        self._file = os.path.basename(path)

    def _call(self, at: Any, *value: ast.expr) -> ast.Call:
        name = f"{self._file} {type(at).__name__} {at.lineno} {at.end_lineno} {at.end_col_offset}"
        key = ast.Constant(zlib.crc32(name.encode(errors="replace")))
        return ast.copy_location(ast.Call(ast.Name(_HOOK, ast.Load()), [key, *value], []), at)

    def _statement(self, at: ast.AST, line: int) -> ast.Expr:
        statement = ast.Expr(self._call(at))
        for node in (statement, statement.value):
            vars(node).update(lineno=line, end_lineno=line, col_offset=0, end_col_offset=0)
        return statement

    def visit(self, node: ast.AST) -> Any:
        self.generic_visit(node)
        if isinstance(node, ast.Call):
            return self._call(node, node)
        if isinstance(node, ast.With):
            return [node, self._statement(node, node.end_lineno or node.lineno)]
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)):
            node.body.insert(int(ast.get_docstring(node) is not None), self._statement(node, node.lineno))
        elif isinstance(node, (ast.For, ast.While)):
            node.body.insert(0, self._statement(node, node.lineno))
        elif isinstance(node, ast.comprehension):
            node.ifs.insert(0, self._call(node.target, ast.Constant(True)))
        elif sys.version_info < (3, 10) and isinstance(node, (ast.Assign, ast.AugAssign)):
            node.value = self._call(node, node.value)
        return node


def mark(tree: ast.Module, path: str) -> None:
    """Adds the places to a file of the program, if threads are preempted."""
    if is_on:
        _Marker(path).visit(tree)


def include(packages: list[str]) -> None:
    """Names the libraries that get places too."""
    global _libraries
    _libraries = tuple(package + "." for package in packages)
    for package in packages:
        top = package.partition(".")[0]
        if top in sys.modules or not PathFinder.find_spec(top):
            reports.unsupported(f"switching threads in '{package}', which is no installed package,")


def covers(module: str) -> bool:
    """Whether a module of a library gets places."""
    return (module + ".").startswith(_libraries)


def _visit(key: int, value: object = None) -> object:
    if len(scheduler.tasks) > 1 or (edition.has("LONG_PREEMPTIONS") and scheduler.current.multiplexes):
        if key not in _places:
            _places[key] = _arm(key)
        if place := _places[key]:
            place.visits += 1
            if place.draws.random() * place.visits < STALLS_PER_PLACE and not _is_within_scheduler():
                _stall(place)
    return value


def _arm(key: int) -> _Place | None:
    draws = Random(_seed << 32 | key)
    if draws.random() >= _share:
        return None
    frame = sys._getframe(2)
    path = frame.f_code.co_filename
    line = reports.place(frame) if reports.is_program(path) else f"{os.path.basename(path)}:{frame.f_lineno}"
    return _Place(draws, line) if not _lines or line in _lines else None


def _is_within_scheduler() -> bool:
    """The scheduler itself may call the program, for a finalizer or a signal handler."""
    frame: FrameType | None = sys._getframe()
    while frame and frame.f_globals is not vars(scheduler):
        frame = frame.f_back
    return frame is not None


def _stall(place: _Place) -> None:
    global _budget, _refilled_at
    began, switches = scheduler.now, scheduler.switches
    _budget, _refilled_at = min(LONGEST_STALL, _budget + REFILL * (began - _refilled_at)), began
    longest = LONGEST_STALL >> int(place.draws.random() * 7)
    if longest <= _budget:
        channel.send("preempted", reports.portable(place.line), len(scheduler.tasks))
        _budget -= longest
        turns = TURNS[int(place.draws.random() * len(TURNS))] if edition.has("LONG_PREEMPTIONS") else 1
        scheduler.wait(lambda: scheduler.switches - switches >= turns, longest / 1e9)
        _budget += max(0, longest - (scheduler.now - began))
    elif any(task is not scheduler.current and task.is_ready() for task in scheduler.tasks):
        channel.send("preempted", reports.portable(place.line), len(scheduler.tasks))
        scheduler.let_others_run()


def start(seed: int, lines: list[str], *, is_preemptive: bool) -> None:
    """With lines, only the armed places on them stop a thread."""
    global is_on, _seed, _share, _lines
    is_on, _seed, _lines = is_preemptive, seed, frozenset(lines)
    _share = SHARES[seed % len(SHARES)]
    if is_on:
        vars(builtins)[_HOOK] = _visit
