"""The first socket programs of a networks course: server udp|tcp (prints its port), client udp|tcp PORT TEXT."""
import socket, sys

side, kind = sys.argv[1:3]
udp = kind == "udp"
if side == "client":
    client = socket.socket(socket.AF_INET, socket.SOCK_DGRAM if udp else socket.SOCK_STREAM)
    client.connect(("127.0.0.1", int(sys.argv[3])))
    client.send(sys.argv[4].encode())
    print(client.recv(2048).decode(), flush=True)
    sys.exit()
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM if udp else socket.SOCK_STREAM)
server.bind(("127.0.0.1", 0))
print(server.getsockname()[1], flush=True)
if udp:
    while True:
        text, client = server.recvfrom(2048)
        server.sendto(text.decode().upper().encode(), client)
server.listen(1)
while True:
    connection, _ = server.accept()
    connection.send(connection.recv(2048).decode().upper().encode())
    connection.close()
