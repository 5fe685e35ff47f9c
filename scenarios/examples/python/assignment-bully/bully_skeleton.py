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
        listener = "localhost", self.server_address[1]
        self.members: dict[Identity, Address] = send(gcd, ("HOWDY", (identity, listener)), awaits_answer=True)
        if not isinstance(self.members, dict):
            sys.exit(f"the GCD has answered {self.members!r}")

    def on_message(self, name: str, data: Any) -> str | None:
        """Called in a thread of its own for each message. Returns the answer, or None. The sender waits meanwhile."""
        print("received", name, data)  # Your part: ELECT and I_AM_LEADER.
        return None

    def run(self) -> None:
        threading.Thread(target=self.serve_forever).start()
        print("members", self.members)  # Your part: the election.


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    Member((sys.argv[1], int(sys.argv[2])), (int(sys.argv[3]), int(sys.argv[4]))).run()
