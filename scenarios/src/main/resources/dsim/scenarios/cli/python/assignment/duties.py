"""Judges a run of the Bully lab by its messages: who asks, who answers and who announces after each change."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator
from itertools import chain
from typing import Any, NamedTuple

GCD = "gcd"
ELECTION = {"ELECTION", "ELECT"}
OK = {"OK", "OKAY", "GOT_IT"}
COORDINATOR = {"COORDINATOR", "COORDINATE", "I_AM_LEADER"}

RANKS = ["m2", "p2", "p4", "m1", "p1", "p3"]
"""The members of lab.yaml, from the lowest to the highest."""

WITNESS = "m1"
"""It is up all the time, and never the highest."""

AT_ONCE = 0.4
"""So many seconds are shorter than any timeout or feigned failure."""

TOGETHER = 3
"""Changes within so many seconds count as one."""

SETTLED = 10
"""So many seconds after a change, the election is over."""

RIGHT_LEADER_MIN = 0.65
"""A leader that feigns failures as the course asks is up for two thirds of the time."""

Identity = tuple[int, ...]


class Phase(NamedTuple):
    """The time from one change of the group to the next. `live` goes from the lowest member to the highest."""

    start: float
    change: str
    newcomers: list[str]
    live: list[str]
    messages: list[Any]

    def sent(self, verbs: set[str], sender: str | None = None, receiver: str | None = None) -> list[Any]:
        return [
            m
            for m in self.messages
            if m.type.upper() in verbs and sender in (None, m.sender) and receiver in (None, m.receiver)
        ]


def identities(run: Any) -> dict[str, Identity]:
    """An identity is the first two numbers that a member sends to the GCD. Other arguments may explain a wrong one."""
    found: dict[str, Identity] = {}
    for message in run.messages:
        if message.receiver == GCD:
            found.setdefault(message.sender, tuple(map(int, re.findall(r"\d+", message.content)[:2])))
        elif message.sender == GCD and message.type != "Members":
            answer = re.sub(r"^Reply\[text=|, isPickled=\w+\]$", "", message.content)
            run.leave_open(f"the GCD refused {message.receiver} with '{answer}', so check the command line")
    for node in run.nodes:
        if node not in found:
            run.leave_open(f"{node} has not contacted the GCD, so check the command line")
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
                " and ".join(f"{who} {does} at {at:.0f} s" for at, who, does in together),
                [who for _, who, does in together if does != "crashes"],
                sorted(live, key=RANKS.index),
                [m for m in run.messages if start <= m.time < end],
            )
            together = []


def is_higher(one: str, other: str) -> bool:
    return RANKS.index(one) > RANKS.index(other)


def usurpations(phase: Phase, programs: list[str]) -> Iterator[str]:
    """Announcements of a member that has not waited for an answer, or has ignored it."""
    for announced in phase.sent(COORDINATOR):
        node = announced.sender
        asked = [m for m in phase.sent(ELECTION, node) if abs(m.time - announced.time) <= AT_ONCE]
        for m in asked if node in programs else []:
            answers = phase.sent(OK, m.receiver, node)
            if is_higher(m.receiver, node) and any(m.time <= answer.time <= m.time + AT_ONCE for answer in answers):
                yield f"{node} announces itself at {announced.time:.3f} s, although {m.receiver} answers its election"


def missing_elections(phase: Phase, programs: list[str]) -> Iterator[str]:
    for node in phase.newcomers:
        if node in programs and node != phase.live[-1]:
            if not any(is_higher(m.receiver, node) for m in phase.sent(ELECTION, node)):
                yield f"{node} asks no higher member"


def missing_answers(phase: Phase, programs: list[str]) -> Iterator[str]:
    for m in phase.sent(ELECTION):
        is_due = m.arrived is not None and m.arrived < phase.start + SETTLED and is_higher(m.receiver, m.sender)
        if is_due and m.receiver in programs and not phase.sent(OK, m.receiver, m.sender):
            yield f"{m.receiver} does not answer the election that {m.sender} sent at {m.time:.3f} s"


def missing_announcements(phase: Phase, followers: list[str]) -> Iterator[str]:
    highest = phase.live[-1]
    for node in followers:
        if all(m.arrived is None for m in phase.sent(COORDINATOR, highest, node)):
            yield f"{highest} is the highest, but no announcement of it reaches {node}"


def wrong_leaders(phase: Phase) -> Iterator[str]:
    *followers, highest = phase.live
    for node in followers:
        heard = sorted((m.arrived, m.sender) for m in phase.sent(COORDINATOR, None, node) if m.arrived is not None)
        if heard and (last := heard[-1])[1] != highest:
            yield f"{last[1]} is the last to announce itself to {node}, at {last[0]:.3f} s, although {highest} is up"


def feigns_failures(phase: Phase) -> bool:
    """Whether the highest member holds another election that nobody has asked for, as after a feigned failure."""
    highest = phase.live[-1]
    first_asked = min((m.time for m in phase.sent(ELECTION, None, highest)), default=math.inf)
    announced = [m.time for m in phase.sent(COORDINATOR, highest) if m.time < first_asked]
    joined = [m.time for m in phase.messages if (m.sender, m.receiver) == (highest, GCD) and m.time < first_asked]
    has_rejoined = any(joined[0] + AT_ONCE < time <= later for time in joined for later in announced)
    return has_rejoined or any(time > announced[0] + AT_ONCE for time in announced)


def share_of_right_leader(all_phases: list[Phase]) -> float:
    """For which share of the time the latest announcement to the witness is that of the highest member."""
    right = total = 0.0
    for phase in all_phases:
        heard = phase.sent(COORDINATOR, None, WITNESS)
        for m, until in zip(heard, [later.time for later in heard[1:]] + [phase.messages[-1].time]):
            total += until - m.time
            right += (until - m.time) * (m.sender == phase.live[-1])
    return right / total if total else 0


def judge_strictly(all_phases: list[Phase], programs: list[str]) -> None:
    for phase in all_phases:
        for duty in chain(
            missing_elections(phase, programs),
            missing_answers(phase, programs),
            usurpations(phase, programs),
            missing_announcements(phase, phase.live[:-1]),
            wrong_leaders(phase),
        ):
            raise AssertionError(f"after {phase.change}, {duty}")


def judge_despite_feigning(all_phases: list[Phase], run: Any) -> None:
    """Any single silence may be feigned, so a duty that is not met leaves the run open."""
    doubts = [
        f"after {phase.change}, {duty}"
        for phase in all_phases
        for duty in chain(missing_elections(phase, run.nodes), missing_announcements(phase, [WITNESS]))
    ]
    if not any(m.sender in run.nodes for phase in all_phases for m in phase.sent(OK)):
        doubts.append("no program answers an election")
    if 2 * sum(any(usurpations(phase, run.nodes)) for phase in all_phases) >= len(all_phases):
        doubts.append("programs often announce themselves although a higher member answers")
    if (share := share_of_right_leader(all_phases)) < RIGHT_LEADER_MIN:
        doubts.append(f"{WITNESS} has the highest member as its leader for only {share:.0%} of the time")
    if doubts:
        run.leave_open(f"the programs seem to feign failures, which may be why {doubts[0]}")


def doubt_printed_leaders(run: Any, phase: Phase, ids: dict[str, Identity]) -> None:
    """Lines never fail a student. But one that names another leader right after the announcement needs a look."""
    highest = phase.live[-1]
    for node, arrived in {m.receiver: m.arrived for m in phase.sent(COORDINATOR, highest) if m.arrived}.items():
        lines = [line.text for line in run.lines if line.node == node and arrived <= line.time <= arrived + AT_ONCE]
        for text in [text for text in lines if re.search("(?i)leader|bully", text)][-1:]:
            named = {other for other in ids if str(ids[other][1]) in text} - {node}
            if named and highest not in named:
                run.leave_open(f"after {phase.change}, {highest} announces itself, but {node} then prints '{text}'")


def check(run: Any) -> None:
    ids = identities(run)
    all_phases = list(phases(run))
    if any(map(feigns_failures, all_phases)):
        judge_despite_feigning(all_phases, run)
    else:
        judge_strictly(all_phases, run.nodes)
        for phase in all_phases:
            doubt_printed_leaders(run, phase, ids)
