"""Calls `check(run)` of a user's file: `call_checker.py FILE`, with the run in `run.json` beside this script.

The bytes of the messages follow each other in `data`. It writes `answer` there: a JSON list with the whole check and
then each duty, as Duty.java reads them. If the checker has a defect, it writes what has happened, and exits with 3.
"""

from __future__ import annotations

import errno
import json
import math
import os
import random
import runpy
import signal
import sys
import traceback
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any, BinaryIO, NamedTuple, NoReturn

TEXT_MAX = 2000
PASSED, FAILED, OPEN = "PASS", "FAIL", "VACUOUS"
BROKEN = 3
DISK_FULL = 4


class Line(NamedTuple):
    """A line that a program has printed or logged. The time is in seconds since the run began."""

    time: float
    node: str
    text: str


class _Message(NamedTuple):
    time: float
    arrived: float | None
    sender: str
    receiver: str
    type: str
    content: str


class Message(_Message):
    """A message between two nodes. `arrived` is the time of its arrival, or None. Checkers may unpack six fields."""

    data = b""


class _CutMessage(Message):
    """A message whose content lacks its end. It notes whether the checker has read that content."""

    was_read = False

    def __getattribute__(self, name: str) -> Any:
        if name == "content":
            self.was_read = True
        return super().__getattribute__(name)

    def __iter__(self) -> Iterator[Any]:
        self.was_read = True
        return super().__iter__()


class _Verdict(NamedTuple):
    status: str
    reason: str = ""
    time: float | None = None
    nodes: tuple[str, ...] = ()


class _Open(BaseException):
    pass


class _Failure(AssertionError):
    verdict: _Verdict


class _Fault(NamedTuple):
    time: float
    end: float | None
    text: str
    nodes: list[str]


class Fault(_Fault):
    """A fault that has begun. `end` is None if it has no duration; `nodes` is empty for a fault of links.

    `kind` is its key in the scenario, such as `crash`. Checkers may unpack the other four fields.
    """

    kind = ""


class _Cells(dict[str, str]):
    """A dictionary that finds its keys in any letter case."""

    def __missing__(self, name: str) -> str:
        for key, text in self.items():
            if key.casefold() == str(name).casefold():
                return text
        raise KeyError(name)

    def __contains__(self, name: object) -> bool:
        return any(key.casefold() == str(name).casefold() for key in self)

    def get(self, name: str, default: Any = None) -> Any:
        return self[name] if name in self else default


class Run:
    def __init__(self, data: dict[str, Any], content: BinaryIO) -> None:
        self.lines = [Line(at / 1e9, node, text) for at, node, text in data["lines"]]
        self.messages = []
        for at, arrived, *rest, is_cut, size in data["messages"]:
            create = _CutMessage if is_cut else Message
            self.messages.append(create(at / 1e9, None if arrived < 0 else arrived / 1e9, *rest))
            self.messages[-1].data = content.read(size)
        self.faults = []
        for at, lasting, text, nodes, kind in data["faults"]:
            self.faults.append(Fault(at / 1e9, None if lasting < 0 else (at + lasting) / 1e9, text, nodes))
            self.faults[-1].kind = kind
        self.nodes = list(data["nodes"])
        self.commands = {node: place["command"] for node, place in data["nodes"].items()}
        self.cells = _Cells(data["cells"])
        self._places: dict[str, dict[str, str]] = data["nodes"]
        self._duties: dict[str, tuple[float, _Verdict]] = {}
        self._caveats: dict[str, str] = {}
        self._current_duty = ""

    @contextmanager
    def duty(self, name: str, points: float = 1) -> Iterator[None]:
        """Judges a named part of the check. Its failure ends only the block. Of several blocks, the worst counts."""
        name = _plain(name)
        known, earlier = self._duties.get(name, (points, _Verdict(PASSED)))
        if not name or self._current_duty:
            raise ValueError("a duty needs a name, and cannot be inside another")
        if not 0 <= points < math.inf or points != known:
            raise ValueError(f"the points of '{name}' have to be 0 or more, and the same in all its blocks")
        verdict = _Verdict(PASSED)
        self._current_duty = name
        try:
            yield
        except (AssertionError, _Open) as error:
            verdict = _verdict(error)
        finally:
            self._current_duty = ""
        verdict = _worst([earlier, verdict])
        if verdict.status == PASSED:
            verdict = verdict._replace(reason=self._caveats.get(name, ""))
        self._duties[name] = points, verdict

    def unverified(self, what: str) -> None:
        """Says beside the points of the current duty what could not be verified. The duty may still pass."""
        if not self._current_duty:
            raise ValueError("run.unverified has to be inside a duty")
        self._caveats.setdefault(self._current_duty, f"not verified: {what}")

    def fail(self, reason: str, time: float | None = None, nodes: Iterable[str] = ()) -> NoReturn:
        """Fails the duty or the check, at a time of the run and at some nodes."""
        failure = _Failure(reason)
        names = (nodes,) if isinstance(nodes, str) else tuple(map(str, nodes))
        failure.verdict = _Verdict(FAILED, reason, None if time is None else min(max(time, 0), 1e9), names)
        raise failure

    def leave_open(self, reason: str) -> NoReturn:
        """Ends the duty or the check without a verdict."""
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


def _plain(text: object) -> str:
    return " ".join(str(text).split())[:TEXT_MAX]


def _verdict(error: AssertionError | _Open) -> _Verdict:
    if isinstance(error, _Failure):
        return error.verdict
    if isinstance(error, _Open):
        return _Verdict(OPEN, str(error))
    return _Verdict(FAILED, str(error) or ": ".join(_place(error)))


def _worst(verdicts: list[_Verdict]) -> _Verdict:
    """Picks the worst verdict. Among failures that is the earliest, which may have caused the others."""
    return min(
        verdicts,
        key=lambda each: ((FAILED, OPEN, PASSED).index(each.status), math.inf if each.time is None else each.time),
    )


def _record(name: str, points: float, verdict: _Verdict) -> dict[str, object]:
    return {
        "name": name,
        "points": f"{points:.6f}",
        "status": verdict.status,
        "reason": _plain(verdict.reason),
        "atNanos": None if verdict.time is None else round(verdict.time * 1e9),
        "nodes": _plain(" ".join(verdict.nodes)).split(),
    }


def _unless_cut(run: Run, verdict: _Verdict) -> _Verdict:
    """A checker does not pass a run if it has read only the beginning of a message."""
    for message in run.messages:
        if verdict.status == PASSED and isinstance(message, _CutMessage) and message.was_read:
            return _Verdict(OPEN, f"the content of {message.type} from {message.sender} is cut, so read its data")
    return verdict


def _judged(run: Run, rest: _Verdict) -> str:
    """The check is as bad as its worst part."""
    rest = _unless_cut(run, rest)
    run._duties = {name: (points, _unless_cut(run, each)) for name, (points, each) in run._duties.items()}
    parts = [each._replace(reason=f"{name}: {each.reason}") for name, (_, each) in run._duties.items()]
    whole = _record("", 0, _worst([*parts, rest]))
    return json.dumps([whole, *(_record(name, *duty) for name, duty in run._duties.items())], ensure_ascii=False)


def _call(file: str, run: Run) -> tuple[int, str]:
    try:
        check = runpy.run_path(os.path.abspath(file), run_name="checker").get("check")
        if not callable(check):
            return BROKEN, "has no function check(run)"
        if check(run) is False:
            return BROKEN, "returned False: to object, raise an AssertionError, as in `assert CONDITION, 'why'`"
    except (AssertionError, _Open) as error:
        return 0, _judged(run, _verdict(error))
    except BaseException as error:
        if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT):
            os._exit(DISK_FULL)  # the answer may not fit either
        where = _place(error)[0]
        return BROKEN, _plain(f"raised {type(error).__name__}: {error}" + (where and f" at {where}"))
    return 0, _judged(run, _Verdict(PASSED))


def main() -> None:
    if signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        signal.signal(signal.SIGINT, signal.SIG_DFL)  # Ctrl-C must not look like an exception of the checker
    directory = os.path.dirname(__file__)
    with open(os.path.join(directory, "run.json"), encoding="utf-8") as data:
        with open(os.path.join(directory, "data"), "rb") as content:
            run = Run(json.load(data), content)
    sys.path[0] = os.getcwd()
    random.seed(0)
    status, text = _call(sys.argv[1], run)
    with open(os.path.join(directory, "answer"), "w", encoding="utf-8", errors="replace") as answer:
        answer.write(text)
    os._exit(status)


if __name__ == "__main__":
    main()
