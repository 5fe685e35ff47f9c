"""The price feed of the assignment. Each copy of the student's program gets one part of the test.

Usage: python3 feed.py PORT new|old

In dsim, the seed of the run decides all random numbers. So the prices differ from seed to seed, and each run repeats.
"""

from __future__ import annotations

import contextlib
import itertools
import random
import socket
import struct
import sys
import time
from collections.abc import Iterator
from typing import NamedTuple

SECONDS_PER_PART = 12
"""lab.yaml starts the copies at this interval."""

QUOTES_MAX = 50


class Quote(NamedTuple):
    """`age` is the number of seconds by which the timestamp is older than the datagram."""

    base: str
    other: str
    price: float
    age: float = 0


Datagrams = Iterator[list[Quote]]


class Market:
    """A chain of currencies, which a *closing* quote between its two ends turns into a cycle."""

    def __init__(self, steps: int, with_dollar: bool = True) -> None:
        names = random.sample(["AUD", "CAD", "CHF", "EUR", "GBP"], 5)
        names.insert(random.randrange(steps) if with_dollar else 5, "USD")
        self.chain, self.outside = names[:steps], names[-2:]
        self.order = random.sample(names, len(names))
        # The values lie far apart, so that the checker cannot mistake a price or a step for the result of a cycle.
        exponents = [*random.sample([0, 0.25, 0.5, 0.75], 4), 0.125, 0.625]
        self.value = {name: 10 ** (each + random.uniform(-0.02, 0.02)) for name, each in zip(names, exponents)}
        # No profit occurs twice, so a printed amount shows which quotes the program has used.
        self.profits = [0.004 * k + random.uniform(0, 0.001) for k in random.sample(range(3, 17), 14)]
        self.closing_rate = self.rate(self.chain[-1], self.chain[0])

    def rate(self, source: str, target: str) -> float:
        return self.value[source] / self.value[target]

    def quote(self, source: str, target: str, rate: float | None = None, age: float = 0) -> Quote:
        """Two currencies are always quoted in the same order. Without `rate`, the price allows no profit."""
        rate = rate or self.rate(source, target)
        is_in_order = self.order.index(source) < self.order.index(target)
        return Quote(source, target, rate, age) if is_in_order else Quote(target, source, 1 / rate, age)

    def links(self) -> list[Quote]:
        return [self.quote(source, target) for source, target in zip(self.chain, self.chain[1:])]

    def closing(self, direction: int, age: float = 0) -> Quote:
        """A closing quote with a new profit: along the chain for the direction 1, and against it for -1."""
        self.closing_rate = self.rate(self.chain[-1], self.chain[0]) * (1 + self.profits.pop()) ** direction
        return self.quote(self.chain[-1], self.chain[0], self.closing_rate, age)

    def changed_links(self, direction: int) -> list[Quote]:
        """Changes the price of the last link, so that the previous closing quote gives a new profit."""
        factor = (1 + self.profits.pop()) ** direction
        self.value[self.chain[-1]] = self.value[self.chain[0]] * self.closing_rate / factor
        return self.links()

    def padded(self, quotes: list[Quote], size: int) -> list[Quote]:
        """Fills a datagram to its size with slightly older quotes that are part of no cycle."""
        missing = range(size - len(quotes), 0, -1)
        return [self.quote(self.chain[0], self.outside[i % 2], age=i / 1e4) for i in missing] + quotes


def directions() -> list[int]:
    return random.sample([1, -1], 2)


def cycles(market: Market, size: int) -> Datagrams:
    """Two datagrams without a cycle show the checker what the program prints anyway."""
    for _ in range(2):
        yield market.padded(market.links(), size)
    for direction in directions():
        yield market.padded([*market.links(), market.closing(direction)], size)


def three_steps() -> Datagrams:
    return cycles(Market(3), random.randint(5, 12))


def four_steps() -> Datagrams:
    return cycles(Market(4), QUOTES_MAX)


def no_dollar() -> Datagrams:
    market = Market(3, with_dollar=False)
    market.profits[-2] = random.uniform(0.00101, 0.0015)
    return cycles(market, random.randint(5, 12))


def late() -> Datagrams:
    """A late quote comes one datagram after the newer quote, and then in the same datagram."""
    market = Market(3)
    for direction in directions():
        yield [*market.links(), market.closing(direction)]
        yield [*market.links(), market.closing(direction, age=1 + random.uniform(0.01, 0.3))]
        newer, older = market.closing(direction), market.closing(direction, age=10 ** random.uniform(-3, -1))
        # The second late quote is newer than the first, which misleads a program that keeps the last timestamp.
        yield [*market.links(), newer, older._replace(age=2 * older.age), older]
        # The quotes after a late quote still count.
        yield [older._replace(age=1.2), *market.links(), market.closing(direction)]


def expired() -> Datagrams:
    """The first closing quote is still valid a datagram later. The second one is not, because it arrives aged."""
    market = Market(3)
    for direction in directions():
        yield [*market.links(), market.closing(direction)]
        yield market.changed_links(direction)
        yield [market.closing(direction, age=random.uniform(0.55, 0.9)), *market.links()]
        yield market.changed_links(direction)
    yield [*market.links(), market.closing(direction)]


def no_profit() -> Datagrams:
    """More and more cycles, whose only profit is the rounding of their prices."""
    market = Market(4)
    crosses = [market.quote(a, b) for a, b in itertools.combinations(market.chain, 2)]
    crosses = [quote for quote in crosses if quote not in market.links()]
    for count in 0, 0, 1, 2, 3:
        yield market.padded(market.links() + crosses[:count], 8)


PARTS = [three_steps, four_steps, no_dollar, late, expired, no_profit]


def record(quote: Quote, now: float, layout: str) -> bytes:
    names, micros = (quote.base + quote.other).encode(), struct.pack(">Q", round((now - quote.age) * 1e6))
    if layout == "old":
        return (micros + names + struct.pack("<d", quote.price)).ljust(32, b"\0")
    return (names + struct.pack("<f", quote.price) + micros).ljust(32, b"\0")


def main(port: int, layout: str) -> None:
    feed = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    feed.bind(("", port))
    began, waiting = time.monotonic(), {index: list(part()) for index, part in enumerate(PARTS)}
    while True:
        request, (sender, _) = feed.recvfrom(4096)
        if len(request) != 6:
            continue
        subscriber = socket.inet_ntoa(request[:4]) if any(request[:4]) else sender, int.from_bytes(request[4:], "big")
        part, elapsed = divmod(time.monotonic() - began, SECONDS_PER_PART)
        for quotes in waiting.pop(int(part), [])[: int(SECONDS_PER_PART - elapsed)]:
            time.sleep(0.5)
            now = time.time()
            with contextlib.suppress(OSError):  # the request may name an impossible address
                feed.sendto(b"".join(record(quote, now, layout) for quote in quotes), subscriber)
            time.sleep(0.5)


if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[2] not in ("new", "old"):
        sys.exit(__doc__)
    main(int(sys.argv[1]), sys.argv[2])
