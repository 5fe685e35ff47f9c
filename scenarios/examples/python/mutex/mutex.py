"""Mutual exclusion by the algorithm of Ricart and Agrawala. Usage: mutex.py ID COUNT

It has a defect that shows only when a request is slow: `dsim hunt chaos.yaml` finds it.
"""

import contextlib
import json
import socket
import sys
import time

FIRST_PORT = 6000
ROUNDS = 4


class Peer:
    def __init__(self, identity: int, count: int) -> None:
        self.id = identity
        self.others = [other for other in range(1, count + 1) if other != identity]
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.bind(("localhost", FIRST_PORT + identity))
        self.clock = 0
        self.request = 0
        """The clock of the own request; 0 if there is none."""
        self.awaited: set[int] = set()
        self.deferred: list[int] = []

    def send(self, other: int, kind: str) -> None:
        message = {"type": kind, "id": self.id, "clock": self.clock}
        self.socket.sendto(json.dumps(message).encode(), ("localhost", FIRST_PORT + other))

    def receive(self, seconds: float) -> None:
        self.socket.settimeout(seconds)
        with contextlib.suppress(socket.timeout):
            message = json.loads(self.socket.recv(1024))
            self.clock = max(self.clock, message["clock"])
            if message["type"] == "REPLY":
                self.awaited.discard(message["id"])
            elif self.request and self.request < message["clock"]:
                self.deferred.append(message["id"])
            else:
                self.send(message["id"], "REPLY")

    def serve(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            self.receive(left)

    def enter(self) -> None:
        self.request = self.clock = self.clock + 1
        self.awaited = set(self.others)
        for other in self.others:
            self.send(other, "REQUEST")
        while self.awaited:
            self.receive(1)

    def leave(self) -> None:
        self.request = 0
        while self.deferred:
            self.send(self.deferred.pop(), "REPLY")

    def run(self) -> None:
        self.serve(0.2 * self.id)
        for _ in range(ROUNDS):
            self.enter()
            print("Entering the critical section")
            self.serve(0.3)
            print("Leaving the critical section")
            self.leave()
            self.serve(1)
        self.serve(3600)


Peer(int(sys.argv[1]), int(sys.argv[2])).run()
