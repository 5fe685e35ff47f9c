"""Seeds and peers that behave on the wire as published solutions of the gossip assignment do, defects included.

    gossip_program.py seed DIALECT
    gossip_program.py peer DIALECT PERIOD SEED...

Prints its address first, and then a line for each registration, list, new message and death. PERIOD is the time in seconds between
messages, and between liveness requests. Dialects:

    handout   one recv(1024) per message and no end mark; the seed never closes a connection; the peer leaves its IP address out
    joined    the same, but liveness requests and gossip are sent together over one connection
    ping      PING and PING_REPLY over connections of their own; everything unknown is gossip; the seed calls each listed peer
    json      JSON to the seeds, which close; peers keep their connections
    framed    JSON after its length, connections are kept, lists have degrees
"""
import hashlib
import json
import socket
import struct
import sys
import threading
import time

HOST = "127.0.0.1"
lock = threading.Lock()
kept = []  # connections that the program never closes


def say(line):
    with lock:
        print(line, flush=True)


def listen(handler):
    server = socket.socket()
    server.bind((HOST, 0))
    server.listen(50)

    def accept():
        while True:
            connection, _ = server.accept()
            threading.Thread(target=handler, args=(connection,), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()
    port = server.getsockname()[1]
    say(f"{HOST}:{port}")
    return port


def call(address, text, answered=False):
    """Sends one message over a connection of its own."""
    with socket.create_connection(address, 120) as connection:
        connection.sendall(text.encode())
        return connection.recv(1024).decode() if answered else ""


def frame(value):
    body = json.dumps(value).encode()
    return struct.pack(">I", len(body)) + body


def frames(connection):
    stream = connection.makefile("rb")
    try:
        while header := stream.read(4):
            yield json.loads(stream.read(struct.unpack(">I", header)[0]))
    except ConnectionError:
        pass


# ---- seeds


def seed(dialect):
    peers = []

    def add(peer):
        if peer not in peers:
            peers.append(peer)
        say(f"registered {peer[0]}:{peer[1]}")

    def remove(peer):
        if peer in peers:
            peers.remove(peer)
            say(f"removed {peer[0]}:{peer[1]}")

    def text(connection):
        try:
            answer(connection)
        except ValueError:
            connection.close()

    def answer(connection):
        message = connection.recv(1024).decode()
        if message.startswith("Dead Node"):
            _, ip, port, _, *_ = message.split(":")
            remove((ip, int(port)))
        else:
            ip, port = message.split(":")[: 2 if dialect == "handout" else None]
            add((ip, int(port)))
            if dialect == "ping":
                for peer in peers:
                    call(peer, f"(SEED)ADDED NEW NODE TO NETWORK:1:{ip}:{port}")
                connection.sendall("\n".join(f"{ip}:{port}" for ip, port in peers).encode())
                connection.close()
            else:
                connection.sendall(("," + "".join(f"{ip}:{port}," for ip, port in peers)).encode())
        kept.append(connection)

    def plain_json(connection):
        with connection:
            message = json.loads(connection.recv(1024))
            peer = (message["host"], message["port"])
            if message["type"] == "get_peers":
                others = [each for each in peers if each != peer]
                add(peer)
                connection.sendall(json.dumps({"type": "peers", "peers": others}).encode())
            elif message["type"] == "remove_peers":
                remove(peer)

    def framed(connection):
        for message in frames(connection):
            if message["type"] == "REGISTER_REQUEST":
                add((message["ip"], message["port"]))
                listed = [{"ip": ip, "port": port, "degree": 0} for ip, port in peers]
                connection.sendall(frame({"type": "REGISTER_RESPONSE", "status": "ok", "peer_list": listed}))
            elif message["type"] == "DEAD_REPORT":
                remove((message["dead_ip"], message["dead_port"]))

    listen({"json": plain_json, "framed": framed}.get(dialect, text))


# ---- peers


class Peer:
    def __init__(self, dialect, period, seeds):
        self.dialect = dialect
        self.period = period
        self.seeds = seeds
        self.misses = {}
        self.known = set()
        self.links = {}
        self.port = listen({"json": self.on_stream, "framed": self.on_frames}.get(dialect, self.on_text))
        for address in sorted(self.register()):
            try:
                if address != (HOST, self.port):
                    self.connect(address)
            except ConnectionError:
                say(f"refused {address[0]}:{address[1]}")
        threading.Thread(target=self.watch, daemon=True).start()
        for number in range(1, 11):
            text = f"{time.time()}:{HOST}:{self.port}:GOSSIP{number}"
            if dialect == "json":
                text = f"{int(time.time())}:{HOST}:{self.port + number}"
            self.known.add(text)
            self.forward(text)
            time.sleep(period)

    def register(self):
        peers = set()
        for address in self.seeds:
            if self.dialect == "json":
                request = json.dumps({"type": "get_peers", "host": HOST, "port": self.port})
                listed = [tuple(peer) for peer in json.loads(call(address, request, True))["peers"]]
            elif self.dialect == "framed":
                connection = socket.create_connection(address)
                kept.append(connection)
                connection.sendall(frame({"type": "REGISTER_REQUEST", "ip": HOST, "port": self.port}))
                listed = [(peer["ip"], peer["port"]) for peer in next(frames(connection))["peer_list"]]
            else:
                answer = call(address, f"{HOST}:{self.port}", True)
                entries = answer.split("\n") if self.dialect == "ping" else answer.split(",")[1:-1]
                if self.dialect != "ping":
                    assert entries[-1] == f"{HOST}:{self.port}", answer  # that is how it learns its IP address
                listed = [(ip, int(port)) for ip, port in (entry.split(":") for entry in entries)]
            say(f"list {' '.join(f'{ip}:{port}' for ip, port in listed)}")
            peers.update(listed)
        return peers

    def connect(self, address):
        self.misses[address] = 0
        if self.dialect == "framed":
            self.links[address] = socket.create_connection(address)
            self.links[address].sendall(frame({"type": "HELLO", "ip": HOST, "port": self.port}))
            threading.Thread(target=self.on_frames, args=(self.links[address],), daemon=True).start()
        elif self.dialect == "json":
            self.links[address] = socket.create_connection(address)
            threading.Thread(target=self.on_stream, args=(self.links[address],), daemon=True).start()
        elif self.dialect != "ping":
            say("answer " + call(address, f"New Connect Request From::{self.port}", True))

    def forward(self, text):
        for address in list(self.links or self.misses):
            try:
                if self.dialect == "framed":
                    digest = hashlib.sha256(text.encode()).hexdigest()
                    message = {"type": "GOSSIP", "content": text, "hash": digest, "origin_ip": HOST}
                    self.links[address].sendall(frame({**message, "origin_port": self.port, "sender_ip": HOST}))
                elif self.dialect == "json":
                    self.links[address].sendall(text.encode())
                elif self.dialect == "joined":
                    call(address, f"Liveness Request:{time.time()}:{HOST}{text}")
                else:
                    call(address, text)
            except OSError:
                pass

    def on_gossip(self, text):
        if text not in self.known:
            self.known.add(text)
            say("gossip " + text)
            self.forward(text)

    def on_text(self, connection):
        message = connection.recv(1024).decode()
        kept.append(connection)
        if self.dialect == "ping" and message.startswith("(PEER)PING_REPLY:"):
            say("reply")
        elif self.dialect == "ping" and message.startswith("(PEER)PING:"):
            _, ip, port = message.split(":")
            call((ip, int(port)), f"(PEER)PING_REPLY:{HOST}:{self.port}")
        elif self.dialect == "ping" and message.startswith("(SEED)"):
            _, _, ip, port = message.split(":")
            if int(port) != self.port:
                self.misses.setdefault((ip, int(port)), 0)
        elif self.dialect != "ping" and message.startswith("New Connect Request From:"):
            connection.sendall(b"New Connect Accepted")
            self.misses.setdefault((HOST, int(message.split(":")[2])), 0)
        elif self.dialect != "ping" and message.startswith("Liveness Request:"):
            connection.sendall(f"Liveness Reply:{message.split(':', 1)[1]}:{HOST}".encode())
        elif self.dialect == "ping" or message.split(":")[3].startswith("GOSSIP"):
            self.on_gossip(message)
        if self.dialect == "ping":
            connection.close()

    def on_stream(self, connection):
        self.links[connection.getpeername()] = connection
        while message := connection.recv(1024).decode():
            if message.startswith("Liveness Request:"):
                connection.sendall(f"Liveness Reply:{message.split(':', 1)[1]}:{HOST}".encode())
            else:
                self.on_gossip(message)  # a liveness reply, too

    def on_frames(self, connection):
        for message in frames(connection):
            if message["type"] == "HELLO":
                self.links[(message["ip"], message["port"])] = connection
                self.misses.setdefault((message["ip"], message["port"]), 0)
            elif message["type"] == "PING":
                connection.sendall(frame({"type": "PONG", "from_ip": HOST, "from_port": self.port}))
            elif message["type"] == "GOSSIP":
                assert message["hash"] == hashlib.sha256(message["content"].encode()).hexdigest()
                self.on_gossip(message["content"])

    def watch(self):
        while True:
            time.sleep(self.period)
            for address in list(self.misses):
                try:
                    self.ask(address)
                    self.misses[address] = 0
                except OSError:
                    self.misses[address] += 1
                    if self.misses[address] == 3:
                        self.report(address)

    def ask(self, address):
        if self.dialect == "ping":
            call(address, f"(PEER)PING:{HOST}:{self.port}")
        elif self.dialect in ("json", "framed"):
            socket.create_connection(address, 120).close()
        else:
            call(address, f"Liveness Request:{time.time()}:{HOST}", True)

    def report(self, address):
        del self.misses[address]
        ip, port = address
        say(f"dead {ip}:{port}")
        for seed_address in self.seeds:
            if self.dialect == "json":
                call(seed_address, json.dumps({"type": "remove_peers", "host": ip, "port": port}))
            elif self.dialect == "framed":
                report = {"type": "DEAD_REPORT", "dead_ip": ip, "dead_port": port, "timestamp": time.time()}
                with socket.create_connection(seed_address) as connection:
                    connection.sendall(frame({**report, "reporter": f"{HOST}:{self.port}"}))
            else:
                call(seed_address, f"Dead Node:{ip}:{port}:{time.time()}:{HOST}")


if sys.argv[1] == "seed":
    seed(sys.argv[2])
else:
    addresses = [(each.split(":")[0], int(each.split(":")[1])) for each in sys.argv[4:]]
    Peer(sys.argv[2], float(sys.argv[3]), addresses)
threading.Event().wait()
