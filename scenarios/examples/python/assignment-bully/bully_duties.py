"""Judges a run of the Bully lab by its messages: who asks, who answers and who announces after each change."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

POINTS = {"asks": 2, "answers": 2, "yields": 2, "announces": 3, "settles": 1}

GCD = "gcd"
ELECTION = ("ELECTION", "ELECT")
OK = ("OK", "OKAY", "GOT_IT")
COORDINATOR = ("COORDINATOR", "COORDINATE", "I_AM_LEADER")

RANKS = ["m2", "p2", "p4", "m1", "p1", "p3"]
"""The members of lab.yaml, from the lowest to the highest."""

WITNESS = "m1"
"""This member is up all the time, and never the highest."""

AT_ONCE = 0.4
"""This time, in seconds, is shorter than any timeout or feigned failure."""

TOGETHER = 3
"""Changes within so many seconds count as one."""

SETTLED = 10
"""An election is over this many seconds after a change."""

LATE_ROUNDS_MAX = 3
"""If the announcement overtakes an answer, a member may repeat its election after a timeout, but only a few times."""

OPPOSITE_ORDER = (
    "the programs send their elections only to lower members, so they seem to use the opposite order:"
    " they let the fewest days win, but this assignment elects the most days"
)

Identity = tuple[int, ...]

Unmet = Iterator[tuple[str, float, list[str]]]
"""The neglected duties of members: each has a reason, a time, and the nodes that it concerns."""


@dataclass
class Phase:
    """The time from one change of the group to the next. `live` goes from the lowest member to the highest."""

    start: float
    end: float
    change: str
    newcomers: list[str]
    live: list[str]
    messages: list[Any]

    def __post_init__(self) -> None:
        self.sent = cache(self._sent)  # a faulty program may send thousands of messages

    def _sent(self, verbs: tuple[str, ...], sender: str | None = None, receiver: str | None = None) -> list[Any]:
        return [
            m
            for m in self.messages
            if m.type.upper() in verbs and sender in (None, m.sender) and receiver in (None, m.receiver)
        ]

    def last_sign(self, node: str) -> float:
        """When a node last sent or got a message, while the election was due."""
        due = [m for m in self.messages if node in (m.sender, m.receiver) and m.time < self.start + SETTLED]
        return max((m.arrived or m.time for m in due), default=self.start)


def identities(run: Any) -> dict[str, Identity]:
    """An identity is the first two numbers that a member sends to the GCD. Other arguments may explain a wrong one."""
    found: dict[str, Identity] = {}
    for message in run.messages:
        if message.receiver == GCD:
            found.setdefault(message.sender, tuple(map(int, re.findall(r"\d+", message.content)[:2])))
        elif message.sender == GCD and message.type != "Members":
            answer = re.sub(r"^Reply\[text=|, isPickled=\w+\]$", "", message.content)
            run.leave_open(f"the GCD refused {message.receiver} with '{answer}', perhaps because of the command line")
    for node in run.nodes:
        if node not in found:
            run.leave_open(f"{node} has sent nothing to the GCD: check its arguments, and a built-in host or port")
    if sorted(found, key=found.__getitem__) != RANKS or len(set(found.values())) < len(RANKS):
        run.leave_open(f"the command line has to rank {' < '.join(RANKS)}, but the identities are {found}")
    return found


def phases(run: Any) -> Iterator[Phase]:
    joined = {m.sender: m.time for m in reversed(run.messages) if m.receiver == GCD}
    changes = [(time, node, "joins") for node, time in joined.items()]
    changes += [(fault.time, node, "crashes") for fault in run.faults for node in fault.nodes]
    changes += [(fault.end, node, "returns") for fault in run.faults if fault.end for node in fault.nodes]
    changes.sort()
    live: set[str] = set()
    together = []
    for (time, node, verb), end in zip(changes, [change[0] for change in changes[1:]] + [math.inf]):
        live ^= {node}
        together.append((time, node, verb))
        if end - time > TOGETHER:
            start = together[0][0]
            yield Phase(
                start,
                end,
                " and ".join(f"{who} {does} at {at:.0f} s" for at, who, does in together),
                [who for _, who, does in together if does != "crashes"],
                sorted(live, key=RANKS.index),
                [m for m in run.messages if start <= m.time < end],
            )
            together = []


def doubt_dialect(run: Any) -> None:
    """A failure is not the program's own if this checker or dsim's members cannot read its messages."""
    sent = [m for m in run.messages if m.sender in run.nodes and m.receiver != GCD]
    verbs = {m.type.upper() for m in sent}
    unknown = verbs.difference(ELECTION, OK, COORDINATOR, ["PROBE"])
    if unknown and any(verbs.isdisjoint(kind) for kind in (ELECTION, OK, COORDINATOR)):
        run.leave_open(f"the programs send {', '.join(sorted(unknown))}, which no year of the course has")
    asked = [m for m in sent if m.receiver == WITNESS and m.type.upper() in ELECTION and m.arrived is not None]
    answered = {m.receiver for m in run.messages if m.sender == WITNESS and m.type.upper() in OK}
    if asked and answered.isdisjoint(run.nodes):
        run.leave_open(f"dsim's member {WITNESS} cannot read the election {asked[0].content[:80]}")


def is_higher(one: str, other: str) -> bool:
    return RANKS.index(one) > RANKS.index(other)


def has_opposite_order(run: Any) -> bool:
    """Whether the programs hold elections, but ask only lower members. Then they let the fewest days win."""
    asked = [m for m in run.messages if m.sender in run.nodes and m.receiver in RANKS and m.type.upper() in ELECTION]
    return bool(asked) and all(is_higher(m.sender, m.receiver) for m in asked)


def is_answered_at_once(phase: Phase, election: Any) -> bool:
    answers = phase.sent(OK, election.receiver, election.sender)
    return any(election.time <= answer.time <= election.time + AT_ONCE for answer in answers)


def usurpations(phase: Phase, programs: list[str]) -> Unmet:
    """Announcements of a member that has not waited for an answer, or has ignored it."""
    for announced in [m for m in phase.sent(COORDINATOR) if m.sender in programs]:
        node, time = announced.sender, announced.time
        for higher in [other for other in phase.live if is_higher(other, node)]:
            asked = [m for m in phase.sent(ELECTION, node, higher) if time - SETTLED <= m.time <= time + AT_ONCE]
            if asked and all(is_answered_at_once(phase, m) for m in asked):
                reason = f"{node} announces itself at {time:.3f} s, although {higher} answers its election"
                yield reason, time, [node, higher]


def missing_elections(phase: Phase, programs: list[str]) -> Unmet:
    for node in phase.newcomers:
        if node in programs and node != phase.live[-1]:
            if not any(is_higher(m.receiver, node) for m in phase.sent(ELECTION, node)):
                yield f"{node} asks no higher member", phase.last_sign(node), [node, phase.live[-1]]


def missing_answers(phase: Phase, programs: list[str]) -> Unmet:
    """An election needs no answer if a leader is announced to its receiver meanwhile."""
    for m in phase.sent(ELECTION):
        is_due = m.arrived is not None and m.arrived < phase.start + SETTLED and is_higher(m.receiver, m.sender)
        if is_due and m.receiver in programs and not phase.sent(OK, m.receiver, m.sender):
            if not any(abs(other.time - m.time) <= AT_ONCE for other in phase.sent(COORDINATOR, None, m.receiver)):
                reason = f"{m.receiver} does not answer the election that {m.sender} sent at {m.time:.3f} s"
                yield reason, m.arrived, [m.receiver, m.sender]


def missing_announcements(phase: Phase, followers: list[str]) -> Unmet:
    highest = phase.live[-1]
    for node in followers:
        if all(m.arrived is None for m in phase.sent(COORDINATOR, highest, node)):
            reason = f"{highest} is the highest, but no announcement of it reaches {node}"
            yield reason, phase.last_sign(highest), [highest, node]


def wrong_leaders(phase: Phase) -> Unmet:
    *followers, highest = phase.live
    for node in followers:
        heard = sorted((m.arrived, m.sender) for m in phase.sent(COORDINATOR, None, node) if m.arrived is not None)
        if heard and (last := heard[-1])[1] != highest:
            reason = f"{last[1]} is the last to announce itself to {node}, at {last[0]:.3f} s, although {highest} is up"
            yield reason, last[0], [last[1], node, highest]


def endless_elections(phase: Phase, programs: list[str]) -> Unmet:
    late = [m for m in phase.sent(ELECTION) if m.sender in programs and m.time > phase.start + SETTLED]
    if len({int(m.time) for m in late}) > LATE_ROUNDS_MAX:
        reason = f"the elections do not end: {late[-1].sender} holds another one at {late[-1].time:.3f} s"
        yield reason, late[-1].time, [late[-1].sender]


def dead_programs(phase: Phase, programs: list[str]) -> Unmet:
    signs = {m.sender for m in phase.messages} | {m.receiver for m in phase.messages if m.arrived is not None}
    for node in phase.live:
        if node in programs and node not in signs:
            yield f"{node} neither sends nor receives a message", phase.start, [node]


def feigns_failures(phase: Phase) -> bool:
    """Whether the highest member holds another election that nobody has asked for, as after a feigned failure."""
    highest = phase.live[-1]
    first_asked = min((m.time for m in phase.sent(ELECTION, None, highest)), default=math.inf)
    announced = [m.time for m in phase.sent(COORDINATOR, highest) if m.time < first_asked]
    joined = [m.time for m in phase.messages if (m.sender, m.receiver) == (highest, GCD) and m.time < first_asked]
    has_rejoined = any(joined[0] + AT_ONCE < time <= later for time in joined for later in announced)
    return has_rejoined or any(time > announced[0] + AT_ONCE for time in announced)


def judge(run: Any, duty: str, phase: Phase, unmet: Unmet) -> None:
    with run.duty(duty, POINTS[duty]):
        for reason, time, nodes in unmet:
            run.fail(f"after {phase.change}, {reason}", time, nodes)


def doubt(run: Any, duty: str, reason: str) -> None:
    with run.duty(duty, POINTS[duty]):
        run.leave_open(reason)


def judge_strictly(all_phases: list[Phase], run: Any) -> None:
    rests = not all(any(endless_elections(phase, run.nodes)) for phase in all_phases[1:])
    for phase in all_phases:
        judge(run, "asks", phase, missing_elections(phase, run.nodes))
        judge(run, "answers", phase, missing_answers(phase, run.nodes))
        judge(run, "yields", phase, usurpations(phase, run.nodes))
        judge(run, "announces", phase, missing_announcements(phase, phase.live[:-1]))
        judge(run, "settles", phase, wrong_leaders(phase))
        judge(run, "settles", phase, endless_elections(phase, run.nodes if rests else []))
    if not rests:
        doubt(run, "settles", "the programs hold elections all the time, perhaps in place of probes")


def judge_despite_feigning(all_phases: list[Phase], run: Any) -> None:
    """A feigned failure explains any short silence, and may interrupt each election that waits for a dead member."""
    waiting = [phase for phase in all_phases if "crashes" in phase.change]
    whole = replace(all_phases[-1], change="all changes", messages=run.messages)
    below_witness = [node for node in run.nodes if is_higher(WITNESS, node)]
    rash = [phase for phase in all_phases if any(usurpations(phase, below_witness))]
    is_rash = 2 * len(rash) > len(all_phases)  # a single answer may have come during a feigned failure
    for phase in all_phases:
        judge(run, "asks", phase, missing_elections(phase, run.nodes))
        with run.duty("answers", POINTS["answers"]):
            assert any(m.sender in run.nodes for m in whole.sent(OK)), "no program ever answers an election"
        judge(run, "yields", phase, usurpations(phase, below_witness if is_rash else []))
        judge(run, "announces", phase, missing_announcements(phase, [] if phase in waiting else [WITNESS]))
        judge(run, "settles", phase, dead_programs(phase, run.nodes))
    judge(run, "announces", whole, missing_announcements(whole, [n for n in whole.live[:-1] if n in run.nodes]))
    for phase in waiting:
        for reason, *_ in missing_announcements(phase, [WITNESS]):
            why = f"the programs seem to feign failures, which may be why after {phase.change}, {reason}"
            doubt(run, "announces", why)


def doubt_idle_duties(run: Any, whole: Phase) -> None:
    """A program that does nothing breaks few rules."""
    if not any(m.receiver in run.nodes for m in whole.sent(OK)):
        doubt(run, "yields", "no election of a program is answered")
    if not any(m.sender in run.nodes for m in whole.sent(OK)):
        doubt(run, "answers", "no program has to answer an election")
    if not any(m.sender in run.nodes for m in whole.sent(COORDINATOR)):
        doubt(run, "settles", "no program announces itself")


def doubt_printed_leaders(run: Any, phase: Phase, ids: dict[str, Identity]) -> None:
    """Lines never fail a student. But a member that names another leader after the announcement needs a look."""
    highest = phase.live[-1]
    for node, arrived in {m.receiver: m.arrived for m in phase.sent(COORDINATOR, highest) if m.arrived}.items():
        lines = [line.text for line in run.lines if line.node == node and arrived <= line.time < phase.end]
        for text in reversed([text for text in lines if re.search("(?i)leader|bully", text)]):
            named = {other for other in ids if str(ids[other][1]) in text} - {node}
            if highest in named:
                break
            if named:
                run.leave_open(f"after {phase.change}, {highest} announces itself, but {node} then prints '{text}'")


def check(run: Any) -> None:
    ids = identities(run)
    if has_opposite_order(run):
        for duty in POINTS:
            doubt(run, duty, OPPOSITE_ORDER)
        return
    doubt_dialect(run)
    all_phases = list(phases(run))
    if any(map(feigns_failures, all_phases)):
        judge_despite_feigning(all_phases, run)
    else:
        judge_strictly(all_phases, run)
        for phase in all_phases:
            with run.duty("settles", POINTS["settles"]):
                doubt_printed_leaders(run, phase, ids)
    doubt_idle_duties(run, replace(all_phases[-1], messages=run.messages))
