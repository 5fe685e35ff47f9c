"""Judges a Bitcoin client by the messages that it exchanges with the peer, and by the hashes that it prints."""

from __future__ import annotations

import hashlib
import io
import itertools
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

POINTS = {"handshake": 2, "fetches": 5, "tampers": 3}

PEER = "peer"
WITNESS = "witness"
MAGIC = bytes.fromhex("f9beb4d9")
ROOT = slice(36, 68)
TRIALS_MAX = 50_000
"""The search for a nonce that a program has mined hashes at most this many headers."""

GROUPS_OF_DIGITS = re.compile(
    "|".join(rf"\b(?:[0-9a-f]{{{n}}}\W){{{32 // n - 1},}}[0-9a-f]{{{n}}}\b" for n in (2, 4, 8, 16))
)


class Frame(NamedTuple):
    time: float
    command: str
    payload: bytes


def digest(data: bytes) -> bytes:
    return hashlib.sha256(hashlib.sha256(data).digest()).digest()


def count(data: io.BytesIO) -> int:
    first = data.read(1)[0]
    return first if first < 253 else int.from_bytes(data.read(2 ** (first - 252)), "little")


def frames(run: Any, sender: str, receiver: str) -> Iterator[Frame]:
    """The valid frames that have arrived, however they were divided into writes."""
    stream = b""
    for m in run.messages:
        if (m.sender, m.receiver) == (sender, receiver) and m.arrived is not None:
            stream += m.data
            while len(stream) >= (end := 24 + int.from_bytes(stream[16:20], "little")):
                frame, stream = stream[:end], stream[end:]
                if frame[:4] == MAGIC and frame[20:24] == digest(frame[24:])[:4]:
                    yield Frame(m.arrived, frame[4:16].rstrip(b"\0").decode(errors="replace"), frame[24:])


def chain(run: Any) -> list[bytes]:
    """The hashes of the peer's blocks, by height."""
    hashes: list[bytes] = []
    for frame in frames(run, PEER, WITNESS):
        if frame.command == "headers":
            data = io.BytesIO(frame.payload)
            for header in [data.read(81)[:80] for _ in range(count(data))]:
                hashes += [digest(header)] if hashes else [header[4:36], digest(header)]
    if not hashes:
        run.leave_open(f"{WITNESS} has got no headers from {PEER}")
    return hashes


def transaction_ids(block: bytes) -> list[bytes]:
    """The first blocks have no witnesses."""
    data, ids = io.BytesIO(block[80:]), []
    for _ in range(count(data)):
        start = data.tell()
        data.read(4)
        for before, after in (36, 4), (8, 0):  # the bytes around the script of each input, then of each output
            for _ in range(count(data)):
                data.read(before)
                data.read(count(data) + after)
        data.read(4)
        ids.append(digest(block[80 + start : 80 + data.tell()]))
    return ids


def merkle_root(hashes: list[bytes]) -> bytes:
    while len(hashes) > 1:
        hashes = [digest(left + right) for left, right in zip(hashes[::2], hashes[1::2] + hashes[-1:])]
    return hashes[0]


def own_height(run: Any) -> str:
    """The student's cell in the class list, if there is one."""
    text: str = run.cells.get("height", "")
    number = re.fullmatch(r"(\d+)(?:[.,]00?)?", text)  # a spreadsheet may write 1291.0
    return str(int(number[1])) if number else text


def text_of(lines: list[Any]) -> str:
    return re.sub(r"\x1b\[[\d;]*m", "", "\n".join(line.text for line in lines)).lower()


def hashes_in(text: str) -> set[bytes]:
    """The hashes of a text in both byte orders. A hash may be in groups of digits, in two halves, or in a header."""
    tokens = re.findall(r"[0-9a-f]{32,}", GROUPS_OF_DIGITS.sub(lambda found: re.sub(r"\W", "", found[0]), text))
    halves = [token for token in tokens if len(token) == 32]
    found = [token for token in tokens if len(token) == 64] + [a + b for a, b in zip(halves, halves[1:])]
    found += [token[72:136] for token in tokens if len(token) >= 160]
    return {each for token in found for each in (bytes.fromhex(token), bytes.fromhex(token)[::-1])}


class Client:
    """The messages and lines of one copy of the program. `report` is the text that it prints once it has a block."""

    def __init__(self, run: Any, node: str, hashes: list[bytes]) -> None:
        self.run, self.node, self.hashes = run, node, hashes
        self.heights = {each: height for height, each in enumerate(hashes)}
        self.sent = list(frames(run, node, PEER))
        self.received = list(frames(run, PEER, node))
        blocks = [frame.payload for frame in self.received if frame.command == "block"]
        self.blocks = {self.heights[digest(block[:80])]: block for block in blocks}
        lines = [line for line in run.lines if line.node == node]
        fetched = min((frame.time for frame in self.received if frame.command == "block"), default=0)
        self.printed = hashes_in(text_of(lines))
        self.report = text_of([line for line in lines if line.time >= fetched])
        self.wanted = own_height(run) or run.commands[node].split()[-1]

    def fail(self, reason: str) -> None:
        """The failure is shown at the last message of the client."""
        times = [m.arrived or m.time for m in self.run.messages if self.node in (m.sender, m.receiver)]
        self.run.fail(f"{self.node} {reason}", max(times, default=None), [self.node, PEER])

    def shakes_hands(self) -> None:
        commands = [frame.command for frame in self.sent]
        if "version" not in commands:
            self.fail("sends no 'version' with a valid magic, length and checksum")
        if not any(m.data[4:11] == b"version" for m in self.run.messages if m.receiver == self.node):
            self.fail("sends a 'version' that the peer does not accept")
        if "verack" not in commands[commands.index("version") :]:
            self.fail("sends no valid 'verack' after its 'version'")

    def doubt_height(self) -> None:
        if not re.fullmatch("[0-9]+", self.wanted):
            self.run.leave_open(f"'{self.wanted}' is no height: write plain digits in the class list's column 'height'")
        if int(self.wanted) >= len(self.hashes):
            self.run.leave_open(f"the peer has no block {self.wanted}: its chain ends at {len(self.hashes) - 1}")

    def fetches(self) -> None:
        self.doubt_height()
        height = int(self.wanted)
        if not self.blocks:
            last = f"; its last message is '{self.sent[-1].command}'" if self.sent else ""
            self.fail(f"does not get block {height}{last}")
        if height not in self.blocks:
            self.fail(f"fetches block {min(self.blocks, key=lambda other: abs(other - height))} instead of {height}")
        block = self.blocks[height]
        is_mistaken = not self.printed.isdisjoint([digest(block), hashlib.sha256(block[:80]).digest()])
        if self.hashes[height] in self.printed:
            if is_mistaken:
                self.run.leave_open(f"{self.node} prints the hash of block {height}, but also a wrongly computed one")
        elif is_mistaken:
            self.fail(f"prints a wrong hash for block {height}: SHA-256 has to be applied twice, to the header alone")
        else:
            self.run.leave_open(f"{self.node} fetches block {height}, but the checker finds its hash in no line")

    def changed_roots(self, block: bytes, unknown: list[bytes]) -> Iterator[bytes]:
        """The printed roots with which the header has a printed hash. A program may have mined another nonce."""
        words = dict.fromkeys(reversed(re.findall(r"\b(?:0x)?([0-9a-f]{1,10})\b", self.report)))
        numbers = (int(word, base) for word in words for base in (10, 16) if base == 16 or word.isdecimal())
        mined = ((root, n.to_bytes(4, "little")) for n in numbers if n < 2**32 for root in unknown)
        unmined = [(root, block[76:80]) for root in unknown]
        for root, nonce in itertools.chain(unmined, itertools.islice(mined, TRIALS_MAX // len(self.blocks))):
            if digest(block[:36] + root + block[68:76] + nonce) in self.printed:
                yield root

    def tampers(self) -> int:
        """Returns the number of transactions in the block whose change the program has shown."""
        if not self.blocks:
            self.doubt_height()
            self.fail("gets no block, and so shows no change")
        known = {*self.hashes, *(each for b in self.blocks.values() for each in [b[ROOT], *transaction_ids(b)])}
        unknown = sorted(each for each in hashes_in(self.report) if each not in known and each[::-1] not in known)
        doubt = "prints no hash that the checker can compute from the header and another printed merkle root"
        for block in sorted(self.blocks.values(), key=lambda each: -len(transaction_ids(each))):
            ids = transaction_ids(block)
            for root in self.changed_roots(block, unknown):
                if any(merkle_root([*ids[:i], new, *ids[i + 1 :]]) == root for new in unknown for i in range(len(ids))):
                    return len(ids)
                doubt = "prints a new merkle root and its block hash, but no transaction id that gives this root"
        asked = [frame.payload[-32:] for frame in self.sent if frame.command == "getdata"]
        if any(each not in self.heights and each[::-1] not in self.heights for each in asked):
            doubt = "also asks for a block that the peer does not have"
        elif len(unknown) <= 2 and self.is_understood():  # `unknown` has each hash in both byte orders
            self.fail("does not print both a new merkle root and a new block hash")
        self.run.leave_open(f"{self.node} {doubt}")
        return 0

    def is_understood(self) -> bool:
        """Whether the report is empty, or shows hashes in a form that the checker can read, and in no shorter form."""
        fetched = " ".join(block.hex() + block[::-1].hex() for block in self.blocks.values())
        pieces = [each for each in re.findall(r"\b(?:0x)?([0-9a-f]{33,63})\b", self.report) if each not in fetched]
        is_shortened = pieces or re.search(r"[0-9a-f]{4}(\.\.\.|…)", self.report)
        return not self.report or (not hashes_in(self.report).isdisjoint(self.hashes) and not is_shortened)


def doubt_argument(run: Any, clients: list[Client]) -> None:
    """The course derives the height from the student's number, which many programs have built in."""
    first, *others = clients
    commands = [[frame.command for frame in client.sent] for client in clients]
    is_alike = all(other.blocks.keys() == first.blocks.keys() for other in others) and commands.count(commands[0]) > 1
    is_given = any(client.wanted in map(str, client.blocks) for client in clients)
    has_walked = first.blocks or any(first.hashes[-1] in frame.payload for frame in first.received)
    if is_alike and has_walked and not is_given and not own_height(run):
        got = f"fetches block {min(first.blocks)}" if first.blocks else "walks to the end of the chain"
        run.leave_open(f"the program {got} for any argument: if its height is built in, name it in the class list")


def check(run: Any) -> None:
    if not any(m.sender in run.nodes for m in run.messages):
        run.leave_open("the program has sent nothing to the peer: check its arguments, and a built-in host")
    hashes = chain(run)
    clients = [Client(run, node, hashes) for node in run.nodes]
    sizes = []
    for client in clients:
        with run.duty("handshake", POINTS["handshake"]):
            client.shakes_hands()
        with run.duty("fetches", POINTS["fetches"]):
            doubt_argument(run, clients)
            client.fetches()
        with run.duty("tampers", POINTS["tampers"]):
            if not client.blocks:
                doubt_argument(run, clients)
            sizes.append(client.tampers())
    if set(sizes) == {1}:
        with run.duty("tampers", POINTS["tampers"]):
            run.unverified("the new merkle root, since any hash passes as id and root in a block with one transaction")
