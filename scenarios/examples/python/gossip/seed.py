"""A seed of a gossip network. It keeps a list of the peers and their links. Usage: seed.py PORT"""

import json
import socket
import sys


def serve(port: int) -> None:
    endpoint = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    endpoint.bind(("127.0.0.1", port))
    neighbours: dict[str, set[str]] = {}
    while True:
        data, sender = endpoint.recvfrom(65535)
        message = json.loads(data)
        peer = f"{sender[0]}:{sender[1]}"
        if message["type"] == "REGISTER":
            degrees = {other: len(links) for other, links in neighbours.items() if other != peer}
            endpoint.sendto(json.dumps({"type": "PEERS", "degrees": degrees}).encode(), sender)
            neighbours[peer] = set()
            print("Registered", peer)
        elif message["type"] == "LINK":
            neighbours.setdefault(peer, set()).add(message["peer"])
        elif message["type"] == "DEAD":
            neighbours.pop(message["peer"], None)
            for links in neighbours.values():
                links.discard(message["peer"])
            print("Removed", message["peer"])


if __name__ == "__main__":
    serve(int(sys.argv[1]))
