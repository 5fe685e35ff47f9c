"""Both sides send 5 MB before they read, which needs buffers without a limit."""

import socket
import sys

SIZE = 5_000_000

if sys.argv[1] == "listen":
    peer = socket.create_server(("", 7000)).accept()[0]
else:
    peer = socket.create_connection(("localhost", 7000))
peer.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4096)
near, far = socket.socketpair()
print(peer.getsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF), near.send(bytes(SIZE)), peer.send(bytes(SIZE)))
print(len(peer.recv(SIZE, socket.MSG_WAITALL)))
