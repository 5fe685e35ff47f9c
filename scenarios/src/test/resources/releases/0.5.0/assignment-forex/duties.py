"""Computes the profitable cycles from the datagrams of the feed, and looks for their amounts in its lines."""

from __future__ import annotations

import math
import re
import struct
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple

POINTS = {"subscribes": 1, "cycle-3": 3, "cycle-4": 2, "no-dollar": 1, "late": 1, "expired": 1, "no-false": 1}

FEED = "feed"
MAX_AGE = 1.5
LEAST_PROFIT = 1e-5
NO_NUMBER = re.compile(r"\x1b\[[\d;]*m|\d+:\d\d:\d\d[.,]?\d*")
DECIMAL = re.compile(r"(?<![\d.])\d+(?:,\d{3})*\.\d+(?!\d|\.\d|e)")
CURRENCY = re.compile(r"\b[A-Z]{3}\b")


class Quote(NamedTuple):
    time: float
    price: float


Quotes = dict[tuple[str, str], Quote]


class Cycle(NamedTuple):
    """The currencies in the profitable direction, and what becomes of one unit."""

    path: tuple[str, ...]
    factor: float

    def __str__(self) -> str:
        return f"{' > '.join([*self.path, self.path[0]])} makes {100 * self.factor:.2f} of 100"


@dataclass
class Tick:
    """A datagram, with the lines until the next. `traps` has the cycles that a late or an expired quote would make."""

    node: str
    time: float
    lines: list[Any]
    quotes: Quotes
    cycles: list[Cycle]
    traps: dict[str, list[Cycle]]


def records(data: bytes) -> Iterator[tuple[tuple[str, str], Quote]]:
    """A record of the old layout begins with its timestamp."""
    for record in (data[i : i + 32] for i in range(0, len(data), 32)):
        if record[0] == 0:
            micros, names, (price,) = record[:8], record[8:14], struct.unpack("<d", record[14:22])
        else:
            micros, names, (price,) = record[10:18], record[:6], struct.unpack("<f", record[6:10])
        yield (names[:3].decode(), names[3:].decode()), Quote(int.from_bytes(micros, "big") / 1e6, price)


def cycles(quotes: Quotes, since: float = 0) -> list[Cycle]:
    rates: dict[str, dict[str, float]] = {}
    for (base, other), quote in quotes.items():
        if quote.time >= since:
            rates.setdefault(base, {})[other] = quote.price
            rates.setdefault(other, {})[base] = 1 / quote.price

    def walk(path: tuple[str, ...], factor: float) -> Iterator[Cycle]:
        for to, rate in rates[path[-1]].items():
            if to == path[0] and factor * rate > 1 + LEAST_PROFIT:
                yield Cycle(path, factor * rate)
            elif to > path[0] and to not in path:
                yield from walk((*path, to), factor * rate)

    return [cycle for start in rates for cycle in walk((start,), 1)]


def ticks(run: Any, node: str) -> Iterator[Tick]:
    """What the feed publishes between the crash of the copy before and that of this one, also if it listens no more."""
    crashes = {fault.text.split()[1]: fault.time for fault in run.faults if fault.text.startswith("crash")}
    until = crashes.get(node, math.inf)
    start = max((time for time in crashes.values() if time < until), default=0)
    sent = {m.time: m.data for m in run.messages if m.sender == FEED and start <= m.time < until}
    lines = [line for line in run.lines if line.node == node]
    newest: Quotes = {}
    last: Quotes = {}
    for time, end in zip(sent, [*list(sent)[1:], until]):
        for market, quote in records(sent[time]):
            last[market] = quote
            newest[market] = max(quote, newest.get(market, quote))
        since = max(quote.time for quote in newest.values()) - MAX_AGE
        valid = cycles(newest, since)
        wrong = {"late": cycles(last, since), "expired": cycles(newest)}
        traps = {kind: [cycle for cycle in some if cycle not in valid] for kind, some in wrong.items()}
        yield Tick(node, time, [line for line in lines if time <= line.time < end], dict(newest), valid, traps)


def decimals(line: Any) -> list[tuple[float, float]]:
    """Each number with a point, and what its last digit is worth."""
    numbers = DECIMAL.findall(NO_NUMBER.sub(" ", line.text))
    return [(float(number.replace(",", "")), 10.0 ** -len(number.partition(".")[2])) for number in numbers]


def has_number(line: Any, value: float, precision: float) -> bool:
    """Whether a line has the value, rounded or cut at a digit that is worth at most the precision.

    A fifth of that is allowed for prices that the program has rounded.
    """
    return any(unit <= 1.01 * precision and abs(n - value) < unit + precision / 5 for n, unit in decimals(line))


def showing(some: list[Tick], factor: float) -> list[Any]:
    """The lines with what becomes of 1, 10, 100 and so on, or with the profit of 1 or 100."""
    amounts = [(10**k * factor, 10 ** (k - 3)) for k in range(7)]
    amounts += [(10**k * abs(factor - 1), 10 ** (k - 3)) for k in (0, 2)]
    return [line for tick in some for line in tick.lines if any(has_number(line, *amount) for amount in amounts)]


def either_way(some: list[Tick], cycle: Cycle) -> list[Any]:
    """A cycle that is printed backwards still shows which quotes the program has used."""
    return showing(some, cycle.factor) + showing(some, 1 / cycle.factor)


def names_only(some: list[Tick], cycle: Cycle) -> bool:
    rounds = [[*cycle.path[i:], *cycle.path[: i + 1]] for i in range(len(cycle.path))]
    lines = [line for tick in some for line in tick.lines]
    return any(CURRENCY.findall(line.text) in rounds for line in lines) and not any(map(exchanges, some))


def exchanges(tick: Tick) -> list[Any]:
    """The lines with a first step of 100 units, which no line that only repeats a quote has."""
    steps = [100 * rate for quote in tick.quotes.values() for rate in (quote.price, 1 / quote.price)]
    steps = [step for step in steps if step >= 10]  # smaller ones look like prices
    return [line for line in tick.lines if any(has_number(line, step, max(step / 1e3, 0.1)) for step in steps)]


def shape(line: Any) -> str:
    return re.sub(r"[\s#$]+", "#", CURRENCY.sub("#", re.sub(r"[-+]?\d[\d.e+-]*", "#", line.text)))


def quoted(line: Any) -> str:
    return f"'{' '.join(NO_NUMBER.sub('', line.text).split())[:100]}'"


def reports_cycle(run: Any, some: list[Tick]) -> None:
    """The ticks begin with the first that has a certain cycle."""
    tick, cycle = some[0], some[0].cycles[0]
    if any(showing(some, each.factor) for each in tick.cycles):
        return
    if names_only(some, cycle):
        run.leave_open(f"{cycle}, and {tick.node} names these currencies without an amount")
    how = "prints it backwards, as a loss" if either_way(some, cycle) else "does not print that amount"
    time = max((line.time for line in tick.lines), default=tick.time)
    run.fail(f"at {tick.time:.0f} s, {cycle}, but {tick.node} {how}", time, [tick.node, FEED])


def avoids_trap(run: Any, kind: str, before: list[Tick], after: list[Tick]) -> None:
    """A program shows that it has ignored a quote by reporting the right cycle afterwards."""
    trap, node = after[0], after[0].node
    for cycle in [cycle for tick in after for cycle in tick.traps[kind]]:
        for line in either_way(after, cycle):
            run.fail(f"at {line.time:.0f} s, {node} uses the {kind} quote: {quoted(line)}", line.time, [node, FEED])
    if any(either_way(after, cycle) for tick in after[1:] for cycle in tick.cycles):
        return
    if before[-1].lines and not any(tick.lines for tick in after[1:]):
        run.fail(f"after the {kind} quote at {trap.time:.0f} s, {node} prints no more", trap.time, [node, FEED])
    run.leave_open(f"{node} prints no amount that shows whether it uses the {kind} quote")


def round_trips(tick: Tick, shapes: set[str], true: list[Any]) -> list[Any]:
    """The steps that lead back to 100 units. A line that only begins with 100 follows no other step."""
    steps = [line for line in tick.lines if shape(line) in shapes and line not in true]
    return [
        line
        for before, line in zip(tick.lines, tick.lines[1:])
        if before in steps and line in steps and any(abs(n - 100) < 0.005 for n, _ in decimals(line)[-1:])
    ]


def reports_nothing_false(run: Any, parts: list[list[Tick]]) -> None:
    """A report is a line with an exchange, or one that looks like those with a true amount."""
    true = [line for part in parts for tick in part for cycle in tick.cycles for line in showing([tick], cycle.factor)]
    shapes = set(map(shape, true))
    for part in parts:
        for previous, tick in zip(part[:1] + part, part):  # a program that sleeps may be a datagram behind
            if any(tick.traps.values()):
                break
            reports = [line for line in tick.lines if shape(line) in shapes] + exchanges(tick)
            if any(showing([tick], cycle.factor) for cycle in tick.cycles + previous.cycles):
                reports = round_trips(tick, shapes, true)
            if reports:
                truth = tick.cycles[0] if tick.cycles else "no cycle has a profit"
                reason = f"at {tick.time:.0f} s, {truth}, but {tick.node} prints {quoted(reports[-1])}"
                run.fail(reason, reports[-1].time, [tick.node, FEED])
    if not true:
        run.leave_open("the program prints no amount of a cycle at all")


def gets_quotes(run: Any) -> bool:
    return any(m.sender == FEED and m.arrived is not None for m in run.messages)


def doubt_layout(run: Any, parts: list[list[Tick]]) -> None:
    names = {name for part in parts for tick in part for market in tick.quotes for name in market} - {"USD"}
    is_read = any(name in line.text and "\\x" not in line.text for line in run.lines for name in names)
    if not gets_quotes(run):
        run.leave_open("the program gets no quotes")
    if not is_read and not any(either_way([t], cycle) for part in parts for t in part for cycle in t.cycles):
        run.leave_open("no line has a currency or an amount of the quotes: the program may expect the other layout")


def check(run: Any) -> None:
    requests = [m for m in run.messages if m.receiver == FEED]
    if not requests:
        run.leave_open("the program has sent nothing to the feed: check its arguments, and a built-in host or port")
    parts = [list(ticks(run, node)) for node in run.nodes]
    with run.duty("subscribes", POINTS["subscribes"]):
        if not gets_quotes(run):
            first = requests[0]
            reason = f"no quote reaches {first.sender} after its request {first.data[:12].hex()}"
            run.fail(reason, first.time, [first.sender, FEED])
    doubt_layout(run, parts)
    unseen = set(POINTS) - {"subscribes", "no-false"}
    for part in parts:
        traps = [(i, kind) for i, tick in enumerate(part) for kind, wrong in tick.traps.items() if wrong]
        planted = [i for i, tick in enumerate(part) if tick.cycles and (i == 0 or tick.cycles != part[i - 1].cycles)]
        if traps:
            i, kind = traps[0]
            unseen.discard(kind)
            with run.duty(kind, POINTS[kind]):
                avoids_trap(run, kind, part[:i], part[i:])
            continue
        for i in planted:
            path = part[i].cycles[0].path
            name = "no-dollar" if "USD" not in path else "cycle-3" if len(path) == 3 else "cycle-4"
            unseen.discard(name)
            with run.duty(name, POINTS[name]):
                reports_cycle(run, part[i:])
    for name in sorted(unseen):
        with run.duty(name, POINTS[name]):
            run.leave_open("the feed has published no case of it")
    with run.duty("no-false", POINTS["no-false"]):
        reports_nothing_false(run, parts)
