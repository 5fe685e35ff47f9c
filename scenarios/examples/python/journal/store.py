"""A store that appends each write to a journal, and reads the journal when it starts. Usage: store.py PORT"""

import contextlib
import os
import socket
import sys
from typing import BinaryIO

values: dict[str, str] = {}


def recover(journal: BinaryIO) -> None:
    """Reads the complete lines, and removes a last line that a power loss has torn."""
    journal.seek(0)
    content = journal.read()
    complete = content[: content.rfind(b"\n") + 1]
    for line in complete.decode().splitlines():
        key, value = line.split()
        values[key] = value
    journal.truncate(len(complete))
    os.fsync(journal)
    directory = os.open(".", os.O_RDONLY)
    os.fsync(directory)
    os.close(directory)


def serve(connection: socket.socket, journal: BinaryIO) -> None:
    request = connection.makefile().readline()
    if not request.endswith("\n"):
        return
    command, key, *rest = request.split()
    if command == "PUT":
        values[key] = rest[0]
        journal.write(f"{key} {rest[0]}\n".encode())
        journal.flush()
        connection.sendall(b"STORED\n")
        os.fsync(journal)
    else:
        connection.sendall(f"VALUE {values.get(key, 'none')}\n".encode())


with open("journal.db", "a+b") as file, socket.create_server(("", int(sys.argv[1]))) as server:
    recover(file)
    while True:
        with contextlib.suppress(ConnectionError), server.accept()[0] as client:
            serve(client, file)
