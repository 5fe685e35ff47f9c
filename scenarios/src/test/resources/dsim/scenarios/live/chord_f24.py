"""A Chord node and client whose messages are those of the course's programs of fall 2024.

chord_f24.py PORTS PORT [MEMBER] runs a node. PORTS lists the ports of all nodes that may ever join, with commas between.
Lines of standard input are requests of a client: "put KEY VALUE" and "get KEY"."""
import hashlib, pickle, socket, sys, threading

BITS = 10


def identifier(text):
    return int.from_bytes(hashlib.sha1(text.encode()).digest(), 'big') % 2 ** BITS


def node_id(port):
    return identifier(str(('localhost', int(port))))


PORT_OF = {node_id(port): int(port) for port in sys.argv[1].split(',')}


def call(node, method, first=None, second=None):
    with socket.create_connection(('localhost', PORT_OF[node])) as peer:
        peer.sendall(pickle.dumps((method, first, second)))
        return pickle.loads(peer.recv(8192))


def before(a, b, start):
    return (a - start) % 2 ** BITS < (b - start) % 2 ** BITS


class Node:
    def __init__(self, port):
        self.id = node_id(port)
        self.before = self.id
        self.fingers = [self.id] * BITS
        self.values = {}

    def successor(self):
        return self.fingers[0]

    def predecessor(self, node=None):
        if node is None:
            return self.before
        self.before = node
        return 'OK'

    def closest_preceding_finger(self, key):
        for finger in reversed(self.fingers):
            if finger != self.id and (key == self.id or before(finger, key, self.id)):
                return finger
        return self.id

    def preceding(self, key):
        node = self.id
        while True:
            after = call(node, 'successor')
            if after == node or 0 < (key - node) % 2 ** BITS <= (after - node) % 2 ** BITS:
                return node
            node = call(node, 'closest_preceding_finger', key)

    def find_successor(self, key):
        return call(self.preceding(key), 'successor')

    def update_finger_table(self, node, number):
        start = (self.id + 2 ** (number - 1)) % 2 ** BITS
        if start != self.fingers[number - 1] and before(node, self.fingers[number - 1], start):
            self.fingers[number - 1] = node
            call(self.before, 'update_finger_table', node, number)
        return 'OK'

    def put_value(self, key, value):
        self.values[key] = value

    def get_value(self, key):
        return self.values.get(key)

    def join(self, member):
        self.fingers[0] = call(member, 'find_successor', (self.id + 1) % 2 ** BITS)
        self.before = call(self.fingers[0], 'predecessor')
        call(self.fingers[0], 'predecessor', self.id)
        for i in range(1, BITS):
            start = (self.id + 2 ** i) % 2 ** BITS
            near = before(start, self.fingers[i - 1], self.id)
            self.fingers[i] = self.fingers[i - 1] if near else call(member, 'find_successor', start)
        for i in range(BITS):
            call(self.preceding((1 + self.id - 2 ** i) % 2 ** BITS), 'update_finger_table', self.id, i + 1)

    def answer(self, client):
        with client:
            method, *arguments = pickle.loads(client.recv(8192))
            client.sendall(pickle.dumps(getattr(self, method)(*[a for a in arguments if a is not None])))

    def serve(self, listener):
        while True:
            threading.Thread(target=self.answer, args=(listener.accept()[0],), daemon=True).start()


def main(port, member=None):
    node = Node(port)
    listener = socket.create_server(('localhost', int(port)), backlog=100)
    threading.Thread(target=node.serve, args=(listener,), daemon=True).start()
    if member:
        node.join(node_id(member))
    print('joined', flush=True)
    for line in sys.stdin:
        action, key, *value = line.split()
        owner = call(node.id, 'find_successor', identifier(key))
        if action == 'put':
            print(call(owner, 'put_value', identifier(key), {'value': value[0]}), flush=True)
        else:
            print(call(owner, 'get_value', identifier(key)), flush=True)


main(*sys.argv[2:])
