"""The highest member of a group. It answers ELECTION and announces itself, and ignores PROBE."""

import pickle
import socket
import sys

ME = (300, 2000000)
held = []
elections = 0
listener = socket.create_server(("127.0.0.1", 0))
with socket.create_connection(("127.0.0.1", int(sys.argv[1]))) as gcd:
    gcd.sendall(pickle.dumps(("JOIN", (ME, listener.getsockname()))))
    members = pickle.loads(gcd.recv(4096))
print("joined", flush=True)
while True:
    held.append(listener.accept()[0])
    data = held[-1].recv(4096)
    if b"ELECTION" in data:
        members.update(pickle.loads(data)[1])
        held[-1].sendall(pickle.dumps(("OK", members)))
        for address in (at for who, at in members.items() if who != ME):
            with socket.create_connection(address) as member:
                member.sendall(pickle.dumps(("COORDINATOR", members)))
        elections += 1
        print("election", elections, flush=True)
