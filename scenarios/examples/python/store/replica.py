"""A replica of a key-value store. Usage: replica.py PORT [PORT_OF_BACKUP ...]

The primary takes the writes and passes them on, and every replica answers reads. It has a defect that shows only when
a backup lags behind: `dsim hunt chaos.yaml` finds it.
"""

import contextlib
import socket
import socketserver
import sys

values: dict[str, str] = {}
backups = [socket.create_connection(("localhost", int(port))) for port in sys.argv[2:]]


def answer(request: str) -> str:
    verb, key, *value = request.split()
    if verb == "GET":
        return f"VALUE {values.get(key)}"
    values[key] = value[0]
    for backup in backups:
        backup.sendall(request.encode())
    return "STORED"


class Connection(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(OSError):
            for request in self.rfile:
                self.wfile.write(f"{answer(request.decode())}\n".encode())


with socketserver.ThreadingTCPServer(("localhost", int(sys.argv[1])), Connection) as server:
    server.serve_forever()
