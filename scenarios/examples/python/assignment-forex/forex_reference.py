"""Subscribes to a price feed, and reports a profitable cycle of exchanges after each datagram.

Usage: python3 lab3.py FEED_HOST FEED_PORT
"""

from __future__ import annotations

import math
import socket
import struct
import sys
import time
from collections.abc import Iterator

MAX_AGE = 1.5
FEE = 1e-6
"""Each exchange is made a little worse, so that the rounding of a price to 32 bits never looks like a profit."""

Market = tuple[str, str]


def records(data: bytes) -> Iterator[tuple[Market, float, float]]:
    """The market, time and price of each quote of a datagram."""
    for record in (data[i : i + 32] for i in range(0, len(data), 32)):
        market = record[:3].decode(), record[3:6].decode()
        yield market, struct.unpack(">Q", record[10:18])[0] / 1e6, struct.unpack("<f", record[6:10])[0]


def profitable_cycle(rates: dict[Market, float]) -> list[str]:
    """Bellman-Ford from all currencies at once. The cycle ends with its first currency, or is empty."""
    distance = {currency: 0.0 for market in rates for currency in market}
    before: dict[str, str] = {}
    changed = ""
    for _ in distance:
        changed = ""
        for (source, target), rate in rates.items():
            through_source = distance[source] - math.log(rate) + FEE
            if through_source < distance[target]:
                distance[target], before[target], changed = through_source, source, target
    if not changed:
        return []
    for _ in distance:  # so many steps back, the path is on the cycle
        changed = before[changed]
    cycle = [changed, before[changed]]
    while cycle[-1] != changed:
        cycle.append(before[cycle[-1]])
    return cycle[::-1]


def main(feed: tuple[str, int]) -> None:
    listener = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    listener.bind(("localhost", 0))
    host, port = listener.getsockname()
    listener.sendto(socket.inet_aton(host) + struct.pack(">H", port), feed)
    quotes: dict[Market, tuple[float, float]] = {}
    while True:
        for market, stamp, price in records(listener.recv(4096)):
            print("quote", *market, price)
            if market not in quotes or stamp >= quotes[market][0]:
                quotes[market] = stamp, price
        rates = {}
        for (base, other), (stamp, price) in quotes.items():
            if time.time() - stamp <= MAX_AGE:
                rates[base, other], rates[other, base] = price, 1 / price
        cycle, amount = profitable_cycle(rates), 100.0
        for source, target in zip(cycle, cycle[1:]):
            amount *= rates[source, target]
            print(f"exchange {source} for {amount:.4f} {target}")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main((sys.argv[1], int(sys.argv[2])))
