"""A peer of a gossip network. Usage: peer.py PORT preferential|top-half

It registers with most of the seeds in config.txt, chooses its neighbours from their lists, floods
messages, and reports dead neighbours. It does not repeat lost datagrams.
"""

import contextlib
import json
import random
import sched
import socket
import sys
import time
from pathlib import Path
from typing import Any

LINKS = 2
OWN_MESSAGES = 1
JOIN_SECONDS = 0.1
GOSSIP_SECONDS = 5
LIVENESS_SECONDS = 13
MISSES_UNTIL_DEAD = 3


def preferential(degrees: dict[str, int]) -> list[str]:
    """Draws neighbours with probabilities proportional to their degrees."""
    chosen: list[str] = []
    while len(chosen) < min(LINKS, len(degrees)):
        others = [peer for peer in degrees if peer not in chosen]
        chosen += random.choices(others, [max(1, degrees[peer]) for peer in others])
    return chosen


def top_half(degrees: dict[str, int]) -> list[str]:
    """Takes the half of the peers with the most links."""
    return sorted(degrees, key=lambda peer: -degrees[peer])[: (len(degrees) + 1) // 2]


RULES = {"preferential": preferential, "top-half": top_half}


class Peer:
    def __init__(self, port: int, rule: str) -> None:
        self.port = port
        self.choose = RULES[rule]
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.bind(("127.0.0.1", port))
        seeds = Path("config.txt").read_text(encoding="utf-8").split()
        self.seeds = random.sample(seeds, len(seeds) // 2 + 1)
        self.degrees: dict[str, int] = {}
        self.neighbours: dict[str, int] = {}
        """The number of liveness requests in a row that each neighbour has not answered."""
        self.seen: set[str] = set()
        self.timers = sched.scheduler(time.monotonic, self.receive)

    def run(self) -> None:
        self.send(self.seeds, type="REGISTER")
        self.timers.enter(JOIN_SECONDS, 0, self.join)
        self.timers.enter(LIVENESS_SECONDS, 0, self.check_neighbours)
        for number in range(1, OWN_MESSAGES + 1):
            text = f"{time.time():.3f}:{self.port}:{number}"
            self.timers.enter(number * GOSSIP_SECONDS, 0, self.spread, (text, ""))
        self.timers.run()

    def send(self, receivers: list[str], **message: str) -> None:
        for receiver in receivers:
            host, port = receiver.split(":")
            self.socket.sendto(json.dumps(message).encode(), (host, int(port)))

    def receive(self, seconds: float) -> None:
        """Handles a message, if one arrives before the next timer is due."""
        if seconds > 0:
            self.socket.settimeout(seconds)
            with contextlib.suppress(socket.timeout):
                data, (host, port) = self.socket.recvfrom(65535)
                self.handle(json.loads(data), f"{host}:{port}")

    def handle(self, message: dict[str, Any], sender: str) -> None:
        if message["type"] == "PEERS":
            self.degrees.update(message["degrees"])
        elif message["type"] == "CONNECT":
            self.send([sender], type="ACCEPT")
            self.add_neighbour(sender)
        elif message["type"] == "ACCEPT":
            self.add_neighbour(sender)
        elif message["type"] == "GOSSIP":
            self.spread(message["text"], sender)
        elif message["type"] == "PING":
            self.send([sender], type="PONG")
        elif message["type"] == "PONG" and sender in self.neighbours:
            self.neighbours[sender] = 0

    def join(self) -> None:
        self.send(self.choose(self.degrees), type="CONNECT")

    def add_neighbour(self, peer: str) -> None:
        self.neighbours[peer] = 0
        self.send(self.seeds, type="LINK", peer=peer)
        print("New neighbour", peer)

    def spread(self, text: str, sender: str) -> None:
        if text not in self.seen:
            self.seen.add(text)
            print("Gossip", text)
            others = [peer for peer in self.neighbours if peer != sender]
            self.send(others, type="GOSSIP", text=text)

    def check_neighbours(self) -> None:
        for peer in list(self.neighbours):
            if self.neighbours[peer] < MISSES_UNTIL_DEAD:
                self.neighbours[peer] += 1
                self.send([peer], type="PING")
            else:
                del self.neighbours[peer]
                self.send(self.seeds, type="DEAD", peer=peer)
                print("Dead neighbour", peer)
        self.timers.enter(LIVENESS_SECONDS, 0, self.check_neighbours)


if __name__ == "__main__":
    Peer(int(sys.argv[1]), sys.argv[2]).run()
