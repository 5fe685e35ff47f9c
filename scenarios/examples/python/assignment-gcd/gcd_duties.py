"""Judges a client of the GCD by the members that it greets, and by the answers that it prints."""

from __future__ import annotations

import math
import pickle
import re
from typing import Any

POINTS = {"greets": 4, "reports": 2, "dead": 3, "silent": 1}

GCD = "gcd"
MEMBERS = ["m1", "m2", "m3", "m4"]
"""The members that lab.yaml lists."""

PICKLED = re.compile(r"""(['"])\\x80\\x0(?:\\.|[^\\])*?\1|\\x80\\x0.*""")
"""A pickle that is printed as bytes, up to its closing quote or else to the end of the line."""

DUTY_OF_FAULT = {"crash": "dead", "pause": "silent"}


def exchanged(run: Any, client: str) -> list[Any]:
    return [m for m in run.messages if client in (m.sender, m.receiver)]


def contacted(run: Any, client: str) -> set[str]:
    return {m.receiver for m in run.messages if m.sender == client}


def fail(run: Any, client: str, other: str, reason: str) -> None:
    """The failure is shown at the last thing that the client has done."""
    times = [m.arrived or m.time for m in exchanged(run, client)]
    times += [line.time for line in run.lines if line.node == client]
    run.fail(reason, max(times, default=None), [client, other])


def text_of(answer: Any) -> str:
    """Only dsim's own members are read like this: a pickle of the student could run code."""
    if not answer.data.startswith(b"\x80"):
        return str(answer.data.decode())
    value = pickle.loads(answer.data)
    return str(value[-1] if isinstance(value, tuple) else value)


def words(text: str) -> str:
    """Quotes, brackets and letter case depend on how a program formats a value."""
    return " ".join(["", *re.findall(r"[a-z]+|\d+", text.lower()), ""])


def greets(run: Any, client: str) -> None:
    answers = {m.sender: m for m in run.messages if m.receiver == client}
    if GCD in answers and answers[GCD].type != "Addresses":
        fail(run, client, GCD, f"the GCD refuses {client} with '{text_of(answers[GCD])}'")
    for member in MEMBERS:
        if member not in contacted(run, client):
            fail(run, client, member, f"all members are up, but {client} does not greet {member}")
        if member in answers and answers[member].type != "Greeting":
            fail(run, client, member, f"{member} refuses {client} with '{text_of(answers[member])}'")


def unprinted(run: Any, client: str) -> list[Any]:
    """The answers of members whose text is not in the lines of the client."""
    decoded = words(" ".join(PICKLED.sub(" ", line.text) for line in run.lines if line.node == client))
    answers = [m for m in run.messages if m.receiver == client and m.sender in MEMBERS]
    return [answer for answer in answers if words(text_of(answer)) not in decoded]


def reports(run: Any, client: str) -> None:
    answers = [m for m in run.messages if m.receiver == client and m.sender in MEMBERS]
    if not answers:
        fail(run, client, GCD, f"{client} gets no answer of a member, and so prints none")
    missing = unprinted(run, client)
    later = [line.text for line in run.lines if line.node == client and line.time >= answers[0].time]
    if len(missing) == len(answers) and not all(map(PICKLED.search, later)):
        run.leave_open(f"the lines of {client} do not contain the text of any answer; the last is '{later[-1][:100]}'")
    for answer in missing:
        fail(run, client, answer.sender, f"{client} does not print the answer of {answer.sender} as text")


def survives(run: Any, fault: Any, state: str, starts: dict[str, float]) -> None:
    """The client has to do for the other members what the first client does while all members are up."""
    absent = sorted(fault.nodes)
    situation = f"{' and '.join(absent)} {'is' if len(absent) == 1 else 'are'} {state}"
    clients = [node for node, time in starts.items() if fault.time <= time < (fault.end or math.inf)]
    if not clients:
        run.leave_open(f"no client asks the GCD while {situation}")
    client, first = clients[0], run.nodes[0]
    usual = [member for member in MEMBERS if member in contacted(run, first)]
    for member in [member for member in (usual if len(usual) > 1 else MEMBERS) if member not in absent]:
        greetings = [m for m in exchanged(run, client) if m.receiver == member]
        if not greetings or greetings[0].time >= (fault.end or math.inf):
            fail(run, client, absent[0], f"{situation}, and {client} does not greet {member}")
    if not unprinted(run, first):  # otherwise the duty `reports` covers it
        for answer in unprinted(run, client):
            fail(run, client, answer.sender, f"{situation}, and {client} does not print the answer of {answer.sender}")
    if set(usual).isdisjoint(absent):
        run.leave_open(f"the client does not greet {absent[0]} anyway")


def check(run: Any) -> None:
    starts = {m.sender: m.time for m in reversed(run.messages) if m.receiver == GCD}
    first = run.nodes[0]
    if first not in starts:
        run.leave_open(f"{first} has sent nothing to the GCD: check its arguments, and a built-in host or port")
    with run.duty("greets", POINTS["greets"]):
        greets(run, first)
    with run.duty("reports", POINTS["reports"]):
        reports(run, first)
    for fault in run.faults:
        if state := DUTY_OF_FAULT.get(fault.kind):
            with run.duty(state, POINTS[state]):
                survives(run, fault, state, starts)
