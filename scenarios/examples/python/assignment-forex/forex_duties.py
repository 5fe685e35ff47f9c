"""Computes the profitable cycles from the datagrams of the feed, and looks for their amounts in the printed lines.

A duty fails only if the checker has understood what the program prints. If it has not, the duty is open.
"""

from __future__ import annotations

import itertools
import math
import re
import struct
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple

POINTS = {"subscribes": 1, "cycle-3": 3, "cycle-4": 2, "no-dollar": 1, "late": 1, "expired": 1, "no-false": 1}

COPIES = {"cycle-3": "p1", "cycle-4": "p2", "no-dollar": "p3", "late": "p4", "expired": "p5", "no-false": "p6"}
"""The copy of the program to which feed.py sends the quotes for each duty."""

FEED = "feed"
MAX_AGE = 1.5
LEAST_PROFIT = 1e-5
COLOUR_OR_TIME = re.compile(r"\x1b\[[\d;]*m|\d{4}-\d\d-\d\d|\d+:\d\d:\d\d[.,]?\d*")
DECIMAL = re.compile(r"(?<![\d.])((?:(?<![\w-])-)?\d+(?:,\d{3}(?=[.,]))*)[.,](\d+)(?:[eE]([-+]\d\d))?(?!\d|\.\d)")
CURRENCY = re.compile(r"AUD|CAD|CHF|EUR|GBP|USD", re.IGNORECASE)


# The truth: which cycles the datagrams contain


class Quote(NamedTuple):
    time: float
    price: float


Quotes = dict[tuple[str, str], Quote]


class Cycle(NamedTuple):
    """The currencies in the profitable direction, and the amount that one unit becomes."""

    path: tuple[str, ...]
    factor: float

    def rotations(self) -> list[tuple[str, ...]]:
        """The path from each of its currencies back to that currency."""
        return [(*self.path[i:], *self.path[: i + 1]) for i in range(len(self.path))]

    def __str__(self) -> str:
        return f"{' > '.join(self.rotations()[0])} makes {100 * self.factor:.2f} of 100"


@dataclass
class Tick:
    """A datagram, and the lines until the next one. `traps` are the cycles that need a late or an expired quote."""

    node: str
    time: float
    lines: list[Any]
    quotes: Quotes
    prices: set[float]
    cycles: list[Cycle]
    traps: list[Cycle]

    def rate(self, source: str, target: str) -> float:
        quotes = self.quotes
        return quotes[source, target].price if (source, target) in quotes else 1 / quotes[target, source].price

    def reaction(self) -> Counter[str]:
        """The shapes of the lines that follow soon, before any timeout. Lines that only repeat prices count once."""
        soon = [line for line in self.lines if line.time < self.time + MAX_AGE - 0.1]
        echoes = {number.line for number in self.numbers} - {number.line for number in self.computed}
        return Counter(set(map(shape, soon))) | Counter(shape(line) for line in soon if line not in echoes)

    @cached_property
    def numbers(self) -> list[Number]:
        return [number for line in self.lines for number in numbers_in(line)]

    @cached_property
    def computed(self) -> list[Number]:
        """The printed numbers that do not just repeat a price. Only these can count against the program."""
        rates = [each for price in self.prices for each in (price, 1 / price)]
        return [number for number in self.numbers if not any(number.equals(rate, 1e-6) for rate in rates)]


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
    """The datagrams from the request of this copy to the request of the next, even if the copy has ended."""
    requests = {m.sender: m.time for m in reversed(run.messages) if m.receiver == FEED}
    start = requests.get(node, math.inf)
    until = min((time for time in requests.values() if time > start), default=math.inf)
    sent = {m.time: m.data for m in run.messages if m.sender == FEED and start <= m.time < until}
    newest: Quotes = {}
    last: Quotes = {}
    prices: set[float] = set()
    for time, end in zip(sent, [*list(sent)[1:], until]):
        for market, quote in records(sent[time]):
            last[market] = quote
            newest[market] = max(quote, newest.get(market, quote))
            prices.add(quote.price)
        since = max(quote.time for quote in newest.values()) - MAX_AGE
        valid = cycles(newest, since)
        traps = [cycle for cycle in cycles(last, since) + cycles(newest) if cycle not in valid]
        lines = [line for line in run.lines if line.node == node and time <= line.time < end]
        yield Tick(node, time, lines, dict(newest), set(prices), valid, traps)


# The output: what the printed lines say


class Number(NamedTuple):
    """A printed number with decimals. `unit` is the worth of its last digit, and `position` its index in the line."""

    value: float
    unit: float
    line: Any
    position: int
    currencies: list[str]

    def equals(self, value: float, slack: float) -> bool:
        return abs(self.value - value) < self.unit + slack

    def place(self) -> tuple[str, int]:
        """Numbers with the same place were probably printed by the same statement."""
        return shape(self.line), self.position


def text_of(line: Any) -> str:
    return " ".join(COLOUR_OR_TIME.sub(" ", line.text).split())


def currencies_in(text: str) -> list[str]:
    return CURRENCY.findall(text.upper())


def numbers_in(line: Any) -> Iterator[Number]:
    """A number belongs to the currencies right beside it. If there are none, it may belong to any in its line."""
    text = text_of(line)
    named = currencies_in(text)
    for position, found in enumerate(DECIMAL.finditer(text)):
        whole, decimals, exponent = found[1].replace(",", ""), found[2], int(found[3] or 0)
        beside = currencies_in(f"{text[max(0, found.start() - 4) : found.start()]} {text[found.end() :][:4]}")
        value = float(f"{whole}.{decimals}e{exponent}")
        yield Number(value, 10.0 ** (exponent - len(decimals)), line, position, beside or named)


def shape(line: Any) -> str:
    """The line without its numbers and currencies."""
    return CURRENCY.sub("$", re.sub(r"[-+]?\d[\d.,e+-]*", "#", text_of(line))).replace(" ", "")


def prints_more(tick: Tick, usual: list[Tick]) -> bool:
    """Whether a datagram makes the program print anything that it does not print for datagrams without a cycle."""
    return all(tick.reaction() - other.reaction() for other in usual)


class Notation(NamedTuple):
    """How a program states a result: as the amount that `start` units become, or as the profit on them."""

    start: int
    is_profit: bool

    def shows(self, number: Number, factor: float) -> bool:
        """The number may be rounded or cut, and a little slack allows for prices that the program has rounded."""
        value = self.start * (factor - self.is_profit)
        is_neutral = number.value == self.start * (1 - self.is_profit)
        is_precise = number.unit <= self.start * 1.01e-3 and (factor == 1 or not is_neutral)
        return is_precise and number.equals(value, self.start * 2e-4)

    def steps(self, numbers: list[Number], factor: float) -> list[Number]:
        """The numbers that are the amount after some exchanges with this product of rates."""
        amount = self.start * factor
        return [n for n in numbers if n.unit <= amount / 100 and n.equals(amount, amount * 5e-4)]


NOTATIONS = [Notation(10**k, False) for k in (2, 0, 1, 3, 4, 5, 6)] + [Notation(100, True), Notation(1, True)]


def notation_of(all_ticks: list[Tick]) -> Notation:
    """The first notation that explains a number for several cycles. A single match may be chance."""
    for notation in NOTATIONS:
        shown = {
            cycle
            for tick in all_ticks
            for cycle in tick.cycles
            if any(notation.shows(n, factor) for n in tick.computed for factor in (cycle.factor, 1 / cycle.factor))
        }
        if len(shown) >= 4:
            return notation
    return NOTATIONS[0]


# The duties


class Judge:
    def __init__(self, run: Any) -> None:
        self.run = run
        self.parts = {duty: list(ticks(run, node)) for duty, node in COPIES.items()}
        self.ticks = [tick for part in self.parts.values() for tick in part]
        self.notation = notation_of(self.ticks)

    def results(self, some: list[Tick], factor: float) -> list[Number]:
        return [number for tick in some for number in tick.numbers if self.notation.shows(number, factor)]

    def either_way(self, some: list[Tick], cycle: Cycle) -> list[Number]:
        """A cycle that is printed backwards still shows which quotes the program has used."""
        return self.results(some, cycle.factor) + self.results(some, 1 / cycle.factor)

    def fail(self, tick: Tick, reason: str, number: Number | None = None) -> None:
        quoted = f": '{text_of(number.line)[:100]}'" if number else ""
        time = number.line.time if number else max((line.time for line in tick.lines), default=tick.time)
        self.run.fail(f"at {tick.time:.1f} s, {reason}{quoted}", time, [tick.node, FEED])

    def doubt_layout(self) -> None:
        lines = [line.text for tick in self.ticks for line in tick.lines if "\\x" not in line.text]
        is_read = any(len(set(currencies_in(line))) > 1 for line in lines)
        if not is_read and not any(self.either_way([tick], cycle) for tick in self.ticks for cycle in tick.cycles):
            self.run.leave_open("no line has a pair of currencies or an amount: the program may expect another layout")

    def reports_cycle(self, usual: list[Tick], since: list[Tick]) -> None:
        """Judges the cycle of the first tick in `since`. A program that sleeps may report it a datagram later."""
        tick, cycle = since[0], since[0].cycles[0]
        if self.results(since, cycle.factor):
            self.names_the_way(since, cycle)
            return
        for number in self.results([tick], 1 / cycle.factor):
            if number in tick.computed:
                self.fail(tick, f"{cycle}, but {tick.node} prints it backwards, as a loss", number)
        unread = [each for each in since if not self.results([each], each.cycles[0].factor)]
        if not any(prints_more(each, usual) for each in unread):
            self.fail(tick, f"{cycle}, but {tick.node} prints no more than for a datagram without a cycle")
        self.run.leave_open(f"at {tick.time:.1f} s, {cycle}, but that amount is not in the lines of {tick.node}")

    def names_the_way(self, since: list[Tick], cycle: Cycle) -> None:
        """The currency beside each amount shows the direction. Without amounts, a list of the currencies does."""
        tick, report = since[0], next(each for each in since if self.results([each], cycle.factor))
        backwards: list[Number] = []
        for path in cycle.rotations():
            factors = itertools.accumulate(map(tick.rate, path, path[1:-1]), lambda product, rate: product * rate)
            steps = [self.notation.steps(report.numbers, factor) for factor in factors]
            fits, fits_backwards = (
                all(any(name in n.currencies for n in step) for name, step in zip(names[1:], steps))
                for names in (path, path[::-1])
            )
            if fits and not fits_backwards:
                return
            if fits_backwards and not fits:
                backwards += steps[0]
        if backwards:
            self.fail(tick, f"{cycle}, but {tick.node} names the currencies in the losing order", backwards[-1])
        lists = {tuple(name for name, _ in itertools.groupby(currencies_in(line.text))) for line in report.lines}
        ways = {way for path in cycle.rotations() for way in (path, path[:-1])}
        if lists.isdisjoint(ways) or not lists.isdisjoint(way[::-1] for way in ways):
            self.run.leave_open(f"at {tick.time:.1f} s, {cycle}; {tick.node} prints the amount, but check its order")

    def avoids_traps(self, kind: str) -> None:
        """A program shows that it ignores the right quotes by reporting the true cycles around them."""
        part = self.parts[kind]
        true = [(i, cycle) for i, tick in enumerate(part) for cycle in tick.cycles]
        for i, tick in enumerate(part):
            for trap in tick.traps:
                for number in self.either_way(part[i:], trap):
                    if any(number in later.computed for later in part[i:]):
                        self.fail(tick, f"{tick.node} uses the {kind} quote", number)
            if tick.traps and part[i - 1].lines and part[i + 1 :] and not any(each.lines for each in part[i + 1 :]):
                self.fail(tick, f"{tick.node} gets the {kind} quote, and prints nothing for later datagrams")
        shown = {cycle for i, cycle in true if self.either_way(part[i:], cycle)}
        if not shown or not any(tick.traps for tick in part):
            self.run.leave_open(f"{COPIES[kind]} prints no amount that shows whether it uses the {kind} quote")
        for i, cycle in true:  # a program that finds only one direction has lost other points for that
            if cycle not in shown and any(cycle.path == other.path for other in shown):
                self.run.leave_open(f"at {part[i].time:.1f} s, {cycle}, but {COPIES[kind]} seems to drop a valid quote")

    def reports_no_loss(self, places: set[tuple[str, int]]) -> None:
        """A losing result in the place of true results is a false report, unless other lines call it a loss."""
        losses = {
            cycle: tick
            for tick in self.ticks
            for cycle in tick.cycles
            for number in self.results([tick], 1 / cycle.factor)
            if number.place() in places and number in tick.computed and self.results([tick], cycle.factor)
        }
        if len(losses) >= 3:  # a single amount may match by chance
            cycle, tick = next(iter(losses.items()))
            self.run.leave_open(f"at {tick.time:.1f} s, {cycle}: check whether {tick.node} also reports it backwards")

    def reports_nothing_false(self) -> None:
        """A false report has an exchange, and a result of no profit in the place where true results stand."""
        places = {n.place() for t in self.ticks for cycle in t.cycles for n in self.results([t], cycle.factor)}
        if not places:
            self.run.leave_open("the checker has found no amount of a cycle at all")
        calm = [t for part in self.parts.values() for t in itertools.takewhile(lambda each: not each.cycles, part)]
        doubts = []
        for tick in calm:
            rates = [rate for price in tick.prices for rate in (price, 1 / price)]
            for result in [number for number in self.results([tick], 1) if number.place() in places]:
                earlier = list(itertools.takewhile(result.__ne__, tick.computed))[-3:]
                if any(self.notation.steps(earlier, rate) for rate in rates):
                    self.fail(tick, f"no cycle has a profit, but {tick.node} reports one", result)
                doubts.append(tick)
        self.reports_no_loss(places)
        part = self.parts["no-false"]
        for tick in doubts + [tick for tick in part[2:] if prints_more(tick, part[:2])]:
            self.run.leave_open(f"at {tick.time:.1f} s, no cycle has a profit: check whether {tick.node} reports one")
        if len(part) <= 2:
            self.run.leave_open(f"{COPIES['no-false']} has subscribed too late")


def check(run: Any) -> None:
    requests = [m for m in run.messages if m.receiver == FEED]
    if not requests:
        run.leave_open("the program has sent nothing to the feed: check its arguments, and a built-in host or port")
    gets_quotes = any(m.sender == FEED and m.arrived is not None for m in run.messages)
    with run.duty("subscribes", POINTS["subscribes"]):
        if not gets_quotes:
            first = requests[0]
            reason = f"no quote reaches {first.sender} after its request {first.data[:12].hex()}"
            run.fail(reason, first.time, [first.sender, FEED])
    if not gets_quotes:
        run.leave_open("the program gets no quotes")
    judge = Judge(run)
    judge.doubt_layout()
    for duty in "cycle-3", "cycle-4", "no-dollar":
        part = judge.parts[duty]
        for i in 2, 3:  # the feed sends two datagrams without a cycle, and then one for each direction
            with run.duty(duty, POINTS[duty]):
                if i >= len(part):
                    run.leave_open(f"{COPIES[duty]} has subscribed too late")
                judge.reports_cycle(part[:2], part[i:])
    for duty in "late", "expired":
        with run.duty(duty, POINTS[duty]):
            judge.avoids_traps(duty)
    with run.duty("no-false", POINTS["no-false"]):
        judge.reports_nothing_false()
