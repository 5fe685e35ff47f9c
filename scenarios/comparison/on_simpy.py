"""Simulates `requests CLIENTS REQUESTS` or `election NODES` in SimPy.

The output is the number of messages and the processor seconds of the simulation.
"""

import sys
import time
from collections.abc import Generator

import simpy

LATENCY_SECONDS = 0.01
ANSWER_SECONDS = 1

# A message is its kind and its sender.
Message = tuple[str, int]
Process = Generator[object, Message, None]


class Network:
    """Delivers each message to the inbox of a node, after a constant latency."""

    def __init__(self, nodes: int) -> None:
        self.environment = simpy.Environment()
        self.inboxes = [simpy.Store(self.environment) for _ in range(nodes)]
        self.sent = 0

    def send(self, to: int, message: Message) -> None:
        self.sent += 1
        self.deliver_after(LATENCY_SECONDS, to, message)

    def deliver_after(self, seconds: float, to: int, message: Message) -> None:
        self.environment.timeout(seconds).callbacks.append(lambda _: self.inboxes[to].put(message))


def server(network: Network) -> Process:
    while True:
        _, sender = yield network.inboxes[0].get()
        network.send(sender, ("answer", 0))


def client(network: Network, me: int, requests: int) -> Process:
    for _ in range(requests):
        network.send(0, ("request", me))
        yield network.inboxes[me].get()


def simulate_requests(clients: int, requests: int) -> int:
    network = Network(clients + 1)
    network.environment.process(server(network))
    for me in range(1, clients + 1):
        network.environment.process(client(network, me, requests))
    network.environment.run()
    return network.sent


def bully(network: Network, me: int, leaders: dict[int, int]) -> Process:
    is_electing = is_answered = False
    while me not in leaders:
        kind, sender = yield network.inboxes[me].get()
        if kind == "election":
            network.send(sender, ("ok", me))
        if kind in ("start", "election") and not is_electing:
            is_electing = True
            for higher in range(me + 1, len(network.inboxes)):
                network.send(higher, ("election", me))
            network.deliver_after(ANSWER_SECONDS, me, ("timeout", me))
        elif kind == "ok":
            is_answered = True
        elif kind == "coordinator":
            leaders[me] = sender
        elif kind == "timeout" and not is_answered:
            leaders[me] = me
            for other in range(len(network.inboxes)):
                if other != me:
                    network.send(other, ("coordinator", me))


def simulate_election(nodes: int) -> int:
    """The highest node has crashed, and the lowest node starts the election."""
    network = Network(nodes)
    running = range(nodes - 1)
    leaders: dict[int, int] = {}
    for me in running:
        network.environment.process(bully(network, me, leaders))
    network.inboxes[0].put(("start", 0))
    network.environment.run()
    if leaders != dict.fromkeys(running, max(running)):
        sys.exit(f"The nodes do not all follow the highest running node: {leaders}")
    return network.sent


if __name__ == "__main__":
    sizes = [int(word) for word in sys.argv[2:]]
    start = time.process_time()
    messages = simulate_requests(*sizes) if sys.argv[1] == "requests" else simulate_election(*sizes)
    print(messages, time.process_time() - start)
