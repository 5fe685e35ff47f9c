"""Calls `check(run)` of a user's file: `call_checker.py FILE`, with the run in `run.json` beside this script.

It writes `answer` there, and exits with one of the four statuses below.
"""

from __future__ import annotations

import json
import os
import random
import runpy
import sys
import traceback
from typing import Any, NamedTuple, NoReturn

TEXT_MAX = 2000
PASSED, FAILED, OPEN, BROKEN = range(4)


class Line(NamedTuple):
    """A line that a program has printed or logged. The time is in seconds since the run began."""

    time: float
    node: str
    text: str


class Message(NamedTuple):
    """A message between two nodes. `arrived` is the time of its arrival, or None."""

    time: float
    arrived: float | None
    sender: str
    receiver: str
    type: str
    content: str


class _Open(BaseException):
    pass


class Fault(NamedTuple):
    """A fault that has begun. `end` is None if it has no duration; `nodes` is empty for a fault of links."""

    time: float
    end: float | None
    text: str
    nodes: list[str]


class Run:
    def __init__(self, data: dict[str, Any]) -> None:
        self.lines = [Line(at / 1e9, node, text) for at, node, text in data["lines"]]
        self.messages = [
            Message(at / 1e9, None if arrived < 0 else arrived / 1e9, *rest) for at, arrived, *rest in data["messages"]
        ]
        self.faults = [
            Fault(at / 1e9, None if lasting < 0 else (at + lasting) / 1e9, text, nodes)
            for at, lasting, text, nodes in data["faults"]
        ]
        self.nodes = list(data["nodes"])
        self._places: dict[str, dict[str, str]] = data["nodes"]

    def leave_open(self, reason: str) -> NoReturn:
        """Ends the check without a verdict."""
        raise _Open(reason)

    def files(self, node: str) -> dict[str, str]:
        """The text of each file that a node has written, by its path from the node's working directory."""
        if node not in self._places:
            raise KeyError(f"no program runs on {node!r}; the nodes are {', '.join(self.nodes)}")
        disk, cwd = self._places[node]["disk"], self._places[node]["cwd"]
        files = {}
        for view, real in (("root", os.sep), ("work", cwd)):  # see dsim_shim/disk.py
            top = os.path.join(disk, view)
            for copy in _copies(top):
                path = os.path.join(real, os.path.relpath(copy, top))
                with open(copy, encoding="utf-8", errors="surrogateescape", newline="") as file:
                    files[path.removeprefix(os.path.join(cwd, ""))] = file.read()
        return dict(sorted(files.items()))


def _copies(path: str) -> list[str]:
    """Links lead to the user's files, which the node has not changed."""
    if os.path.islink(path):
        return []
    if os.path.isdir(path):
        return [copy for name in os.listdir(path) for copy in _copies(os.path.join(path, name))]
    return [path] if os.path.isfile(path) else []


def _place(error: BaseException) -> tuple[str, str]:
    """The innermost line in the checker's directory, and its text."""
    own = [
        frame
        for frame in traceback.extract_tb(error.__traceback__)
        if frame.filename.startswith(os.getcwd()) and frame.filename != __file__
    ]
    return (f"{os.path.relpath(own[-1].filename)}:{own[-1].lineno}", own[-1].line or "") if own else ("", "")


def _call(file: str, run: Run) -> tuple[int, str]:
    try:
        check = runpy.run_path(os.path.abspath(file), run_name="checker").get("check")
        if not callable(check):
            return BROKEN, "has no function check(run)"
        if check(run) is False:
            return BROKEN, "returned False: to object, raise an AssertionError, as in `assert CONDITION, 'why'`"
    except AssertionError as error:
        return FAILED, str(error) or ": ".join(_place(error))
    except _Open as reason:
        return OPEN, str(reason)
    except BaseException as error:
        where = _place(error)[0]
        return BROKEN, f"raised {type(error).__name__}: {error}" + (where and f" at {where}")
    return PASSED, ""


def main() -> None:
    directory = os.path.dirname(__file__)
    with open(os.path.join(directory, "run.json"), encoding="utf-8") as data:
        run = Run(json.load(data))
    sys.path[0] = os.getcwd()
    random.seed(0)
    status, text = _call(sys.argv[1], run)
    with open(os.path.join(directory, "answer"), "w", encoding="utf-8", errors="replace") as answer:
        answer.write(" ".join(text.split())[:TEXT_MAX])
    os._exit(status)


if __name__ == "__main__":
    main()
