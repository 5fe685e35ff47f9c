"""A member of a group that elects its leader by the Bully algorithm.

Usage: python3 lab2.py GCD_HOST GCD_PORT DAYS STUDENT_ID
"""

from __future__ import annotations

import pickle
import socket
import socketserver
import sys
import threading
from typing import Any

Identity = tuple[int, int]
Address = tuple[str, int]

ANSWER_WITHIN = 1.5
LEADER_WITHIN = 4.0


def send(address: Address, message: object, *, awaits_answer: bool) -> Any:
    """Sends one message on a connection of its own. Returns the answer, or None if there is none."""
    try:
        with socket.create_connection(address, ANSWER_WITHIN) as connection:
            connection.sendall(pickle.dumps(message))
            return pickle.loads(connection.recv(4096)) if awaits_answer else None
    except (OSError, EOFError):
        return None


class Handler(socketserver.BaseRequestHandler):
    server: Member

    def handle(self) -> None:
        if data := self.request.recv(4096):
            answer = self.server.on_message(*pickle.loads(data))
            if answer is not None:
                self.request.sendall(pickle.dumps(answer))


class Member(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, gcd: Address, identity: Identity) -> None:
        super().__init__(("localhost", 0), Handler)
        self.identity = identity
        self.is_asked = threading.Event()
        self.has_leader = threading.Event()
        listener = "localhost", self.server_address[1]
        self.members: dict[Identity, Address] = send(gcd, ("HOWDY", (identity, listener)), awaits_answer=True)
        if not isinstance(self.members, dict):
            sys.exit(f"the GCD has answered {self.members!r}")

    def on_message(self, name: str, data: Any) -> str | None:
        """Called in a thread of its own for each message. Returns the answer, or None."""
        if name == "ELECT":
            self.members.update(data)
            self.is_asked.set()
            return "GOT_IT"
        if name == "I_AM_LEADER":
            print("the leader is", data)
            self.has_leader.set()
        return None

    def run(self) -> None:
        threading.Thread(target=self.serve_forever, daemon=True).start()
        while True:
            self.is_asked.clear()
            self.elect()
            self.is_asked.wait()

    def elect(self) -> None:
        """Asks the higher members until one of them leads, or none answers."""
        self.has_leader.clear()
        while self.ask_higher_members():
            if self.has_leader.wait(LEADER_WITHIN):
                return
        print("I am the leader")
        for identity, address in self.members.copy().items():
            if identity != self.identity:
                send(address, ("I_AM_LEADER", self.identity), awaits_answer=False)

    def ask_higher_members(self) -> bool:
        """Returns whether one has answered."""
        members = self.members.copy()
        answers = []

        def ask(address: Address) -> None:
            answers.append(send(address, ("ELECT", members), awaits_answer=True))

        threads = [threading.Thread(target=ask, args=[members[other]]) for other in members if other > self.identity]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        return "GOT_IT" in answers


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    Member((sys.argv[1], int(sys.argv[2])), (int(sys.argv[3]), int(sys.argv[4]))).run()
