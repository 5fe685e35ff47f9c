"""Simulates the gossip lab with PEERS peers in SimPy, and prints the number of messages.

The program has the numbers of the shipped scenario: three seeds, a new peer every 3 s that connects to the
better-connected half, ten messages of each peer, a liveness request every 13 s, and a crash of peer3. A message is only
a delay with a callback, which is SimPy's fastest way. There are no connections, no digest and no checks.
"""

import random
import sys
from collections.abc import Generator
from typing import Any

import simpy

END_SECONDS = 450
MISSES_MAX = 3

Process = Generator[object, None, None]


class Network:
    def __init__(self) -> None:
        self.environment = simpy.Environment()
        self.nodes: dict[str, Node] = {}
        self.sent = 0


class Node:
    def __init__(self, name: str, network: Network) -> None:
        self.name = name
        self.network = network
        self.environment = network.environment
        self.is_up = True
        network.nodes[name] = self

    def send(self, receiver: str, kind: str, content: object = None) -> None:
        self.network.sent += 1
        node = self.network.nodes[receiver]
        arrival = self.environment.timeout(random.uniform(0.005, 0.050))
        arrival.callbacks.append(lambda _: node.handle(self.name, kind, content) if node.is_up else None)

    def handle(self, sender: str, kind: str, content: Any) -> None:
        raise NotImplementedError


class Seed(Node):
    def __init__(self, name: str, network: Network) -> None:
        super().__init__(name, network)
        self.degrees: dict[str, int] = {}

    def handle(self, sender: str, kind: str, content: Any) -> None:
        if kind == "register":
            self.send(sender, "peers", dict(self.degrees))
            self.degrees[sender] = 0
        elif kind == "increment":
            self.degrees[sender] += 1
        elif kind == "dead":
            self.degrees.pop(content, None)


class Peer(Node):
    def __init__(self, name: str, network: Network, seeds: list[str]) -> None:
        super().__init__(name, network)
        self.seeds = random.sample(seeds, len(seeds) // 2 + 1)
        self.known: dict[str, int] = {}
        self.lists = 0
        self.misses: dict[str, int] = {}  # by neighbour
        self.message_list: set[str] = set()
        self.tell_seeds("register")

    def tell_seeds(self, kind: str, content: object = None) -> None:
        for seed in self.seeds:
            self.send(seed, kind, content)

    def handle(self, sender: str, kind: str, content: Any) -> None:
        if kind == "gossip":
            self.spread(content)
        elif kind == "liveness request":
            self.send(sender, "liveness reply")
        elif kind == "liveness reply":
            if sender in self.misses:
                self.misses[sender] = 0
        elif kind == "peers":
            self.known.update(content)
            self.lists += 1
            if self.lists == len(self.seeds):
                self.join()
        else:
            if kind == "connect":
                self.send(sender, "accept")
            self.misses[sender] = 0
            self.tell_seeds("increment")

    def join(self) -> None:
        ranked = sorted(self.known, key=lambda peer: (-self.known[peer], random.random()))
        for peer in ranked[: (len(ranked) + 1) // 2]:
            self.send(peer, "connect")
        self.environment.process(self.gossip())
        self.environment.process(self.check_liveness())

    def spread(self, text: str) -> None:
        if text not in self.message_list:
            self.message_list.add(text)
            for peer in self.misses:  # also back to the sender, as in the lab
                self.send(peer, "gossip", text)

    def gossip(self) -> Process:
        yield self.environment.timeout(15)
        for number in range(1, 11):
            if self.is_up:
                self.spread(f"{self.environment.now:.6f}:{self.name}:{number}")
            yield self.environment.timeout(5)

    def check_liveness(self) -> Process:
        yield self.environment.timeout(13)
        while self.is_up:
            for peer, misses in list(self.misses.items()):
                if misses == MISSES_MAX:
                    del self.misses[peer]
                    self.tell_seeds("dead", peer)
                else:
                    self.misses[peer] += 1
                    self.send(peer, "liveness request")
            yield self.environment.timeout(13)


def start_peers(network: Network, count: int) -> Process:
    seeds = [Seed(f"seed{number}", network).name for number in (1, 2, 3)]
    yield network.environment.timeout(1)
    for number in range(1, count + 1):
        Peer(f"peer{number}", network, seeds)
        yield network.environment.timeout(3)


def crash(network: Network) -> Process:
    yield network.environment.timeout(85)
    network.nodes["peer3"].is_up = False


def simulate(peers: int) -> int:
    random.seed(7)
    network = Network()
    network.environment.process(start_peers(network, peers))
    network.environment.process(crash(network))
    network.environment.run(until=END_SECONDS)
    return network.sent


if __name__ == "__main__":
    print(simulate(int(sys.argv[1])))
