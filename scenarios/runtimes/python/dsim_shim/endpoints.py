"""The state that Linux keeps for a socket, such as its buffers and pending error. dsim's events change it."""

from __future__ import annotations

import _socket
import errno
import itertools
import os
import sys
from _socket import SO_RCVBUF, SO_SNDBUF, SOCK_DGRAM, SOCK_STREAM, SOL_SOCKET
from collections import deque
from collections.abc import Callable
from typing import Any

from . import channel, edition, names
from .names import Address

FIRST_DESCRIPTOR = 500
"""Real files have lower ones."""

WRITE_MAX = 1 << 20
PAIR_BUFFER = 212992
BUFFER_OPTION_MAX = 4 << 20
BUFFER_MIN = {SO_SNDBUF: 4608, SO_RCVBUF: 2304}
BUFFER_OPTIONS = (SOL_SOCKET, SO_SNDBUF), (SOL_SOCKET, SO_RCVBUF)
IPV6_ONLY = _socket.IPPROTO_IPV6, _socket.IPV6_V6ONLY

_FAILURES = {
    "REFUSED": errno.ECONNREFUSED,
    "RESET": errno.ECONNRESET,
    "TIMED_OUT": errno.ETIMEDOUT,
    "UNRESOLVED": errno.ENETUNREACH,
}

has_buffers = True
"""Whether a send buffer can fill. With the simple model of TCP, none does."""

KEEP_ALIVE_OPTIONS = (
    (SOL_SOCKET, _socket.SO_KEEPALIVE),
    (_socket.IPPROTO_TCP, getattr(_socket, "TCP_KEEPIDLE", 0x10)),  # macOS calls it TCP_KEEPALIVE
    (_socket.IPPROTO_TCP, _socket.TCP_KEEPINTVL),
    (_socket.IPPROTO_TCP, _socket.TCP_KEEPCNT),
)

USER_TIMEOUT = _socket.IPPROTO_TCP, getattr(_socket, "TCP_USER_TIMEOUT", -1)  # only Linux has it

descriptors: dict[int, Endpoint] = {}

inheritable: set[int] = set()
"""Being inheritable has no effect, since no other program is started."""

limit: int | None = None
"""The soft limit of descriptors. The three standard streams count, and other files do not."""

in_use: list[Endpoint] = []
"""The sockets on which calls of this process wait."""

_open: dict[int, Endpoint] = {}
_bound: dict[int, Endpoint] = {}
_last_serial = 0
_last_number = 0


def error(number: int) -> OSError:
    return OSError(number, os.strerror(number))


def require_descriptor() -> None:
    if limit is not None and len(descriptors) + 3 >= limit:
        raise error(errno.EMFILE)


class Endpoint:
    """Apart from the program's socket object, so that dropping that object closes the socket."""

    def __init__(self, family: int, kind: int) -> None:
        global _last_serial
        self.serial = _last_serial = _last_serial + 1  # by which all processes of the node know it
        self.family = family
        self.kind = kind
        self.number = 0  # by which dsim knows it, once it is bound
        self.references = 0
        self.local: Address = (names.ANY, 0)
        self.remote: Address | None = None
        self.twin: Endpoint | None = None  # the other end of a socket pair
        self.options: dict[tuple[int, int], int | bytes] = {}
        self.groups: set[str] = set()
        self.stream = bytearray()
        self.room = BUFFER_MIN[SO_SNDBUF] if has_buffers else sys.maxsize  # at least so much is free to send
        self.claimed = 0  # bytes at the head of the stream, present or future, that have left the receive buffer
        self.datagrams: deque[tuple[bytes, Address]] = deque()
        self.backlog: deque[Endpoint] = deque()
        self.error = 0
        self.empty_reads = 0
        self.empty_read_at = -1
        self.changes = 0  # for edge-triggered polling
        self.pipe_end: int | None = None  # O_RDONLY or O_WRONLY; None for a socket
        self.is_nonblocking = False
        self.is_listening = False
        self.is_connecting = False
        self.is_connected = False
        self.was_connected = False
        self.has_unreported_connect = False
        self.has_eof = False
        self.has_fin = False
        self.is_shut = False

    def __reduce__(self) -> tuple[object, ...]:
        return _own_copy, (self.serial,), vars(self)

    def open(self) -> int:
        """Takes the lowest free descriptor."""
        require_descriptor()
        descriptor = next(each for each in itertools.count(FIRST_DESCRIPTOR) if each not in descriptors)
        descriptors[descriptor] = _open[self.serial] = self
        inheritable.discard(descriptor)
        self.references += 1
        return descriptor

    def is_idle(self) -> bool:
        return self.kind == SOCK_STREAM and not (self.is_connected or self.is_connecting or self.is_listening)

    def is_readable(self) -> bool:
        return bool(self.stream or self.datagrams or self.backlog or self.has_eof or self.error or self.is_idle())

    def is_writable(self) -> bool:
        return not self.is_listening and self.may_send()

    def may_send(self) -> bool:
        """Whether a call that sends would return or fail at once."""
        return not self.is_connecting and (self._free() > 0 or self._is_broken())

    def _is_broken(self) -> bool:
        return self.is_shut or not self.is_connected or self.has_lost_twin()

    def _free(self) -> int:
        if self.twin and has_buffers and self.pipe_end is None:
            return self.buffer_size(SO_SNDBUF) - len(self.twin.stream) + self.twin.claimed
        return self.room

    def buffer_size(self, option: int) -> int:
        """Linux doubles the size that a program asks for."""
        if asked := self._asked_size(option):
            return max(BUFFER_MIN[option], 2 * asked)
        if self.twin or self.kind == SOCK_DGRAM:
            return PAIR_BUFFER
        if option == SO_RCVBUF:
            return 128 << 10
        return 4 << 20 if self.was_connected else 16 << 10

    def _asked_size(self, option: int) -> int:
        value = self.options.get((SOL_SOCKET, option))
        if value is None:
            return 0
        size = value if isinstance(value, int) else int.from_bytes(value[:4], sys.byteorder)
        return BUFFER_OPTION_MAX if size < 0 else min(max(1, size), BUFFER_OPTION_MAX)

    def has_limits(self) -> bool:
        return has_buffers or (edition.has("LINUX_RECEIVE_BUFFERS") and self.kind == SOCK_DGRAM)

    def report_buffers(self) -> None:
        sizes = self._asked_size(SO_SNDBUF), self._asked_size(SO_RCVBUF)
        if self.has_limits() and self.number and any(sizes):
            self.room = min(self.room, BUFFER_MIN[SO_SNDBUF])
            channel.send("buffers", self.number, *sizes)

    def report_keep_alive(self) -> None:
        if edition.has("TCP_KEEP_ALIVE") and self.number and KEEP_ALIVE_OPTIONS[0] in self.options:
            numbers = map(self._number_of, KEEP_ALIVE_OPTIONS)
            channel.send("keepalive", self.number, *(min(abs(number), 32767) for number in numbers))

    def report_user_timeout(self) -> None:
        if edition.has("TCP_USER_TIMEOUT") and self.number and USER_TIMEOUT in self.options:
            channel.send("user-timeout", self.number, min(abs(self._number_of(USER_TIMEOUT)), (1 << 31) - 1))

    def _number_of(self, option: tuple[int, int]) -> int:
        value = self.options.get(option, 0)
        return value if isinstance(value, int) else int.from_bytes(value[:4], sys.byteorder)

    def has_lost_twin(self) -> bool:
        return self.twin is not None and not self.twin.references

    def take_error(self) -> int:
        number, self.error = self.error, 0
        return number

    def raise_error(self) -> None:
        if self.error:
            raise error(self.take_error())

    def has_option(self, option: int) -> bool:
        return bool(self.options.get((SOL_SOCKET, option)))

    def bind(self, address: Address, *, is_implicit: bool = False) -> None:
        global _last_number
        if is_implicit:
            reuse = "IMPLICIT"
        elif self.has_option(_socket.SO_REUSEPORT):
            reuse = "PORT"
        else:
            reuse = "ADDRESS" if self.has_option(_socket.SO_REUSEADDR) else "NONE"
        number = _last_number = _last_number + 1
        kind = "STREAM" if self.kind == SOCK_STREAM else "DATAGRAM"
        if is_implicit and address == (names.ANY, 0):  # saves a round trip: few programs ask for this port
            channel.send("autobind", number, kind, *address, reuse, self._versions())
            reply = "0"
        else:
            reply = channel.ask("bind", number, kind, *address, reuse, self._versions())
        if reply == "EADDRNOTAVAIL":
            names.warn_unknown(address[0])
        if not reply.isdigit():
            raise error(getattr(errno, reply))
        self.number, self.local = number, (address[0], int(reply))
        _bound[number] = self
        self.report_buffers()
        self.report_keep_alive()
        self.report_user_timeout()

    def _versions(self) -> str:
        if self.family != _socket.AF_INET6:
            return "IPV4"
        return "IPV6" if self.options.get(IPV6_ONLY) else "BOTH"

    def bind_to_send(self) -> None:
        if not self.number:
            self.bind(self.local, is_implicit=True)

    def connect(self, remote: Address) -> None:
        self.bind_to_send()
        self.remote = remote
        if self.kind == SOCK_DGRAM:
            self.is_connected = True
        else:
            self.is_connecting, self.has_eof, self.error = True, False, 0
            channel.send("connect", self.number, *remote)

    def source(self) -> Address:
        if self.number > 0 and not self.local[1]:
            self.local = self.local[0], int(channel.ask("port", self.number))
        if self.remote and self.local[0] == names.ANY:
            return names.LOOPBACK if self.remote[0].startswith("127.") else names.own_ip, self.local[1]
        return self.local

    def write(self, data: memoryview, *, may_overfill: bool) -> int:
        """Takes what fits into the send buffer, and returns its length.

        A caller that will wait anyway may overfill it, so that its write stays one message. `room` is then negative.
        """
        self.raise_error()
        if self._is_broken():
            raise error(errno.EPIPE)
        if self.twin:
            part = data[: max(0, self._free())]
            self.twin.stream += part
            self.twin.changes += 1
            return len(part)
        taken = 0
        while taken < len(data) and self.room > 0:
            part = data[taken : taken + WRITE_MAX]
            if len(part) >= self.room and not self._ask_for_room():
                break
            part = part if may_overfill else part[: self.room]
            channel.send("write", self.number, part.hex())
            taken += len(part)
            self.room -= len(part)
            if self.room <= 0:
                self._ask_for_room()
        return taken

    def _ask_for_room(self) -> bool:
        """If there is none, the event `writable` follows."""
        self.room = int(channel.ask("room", self.number)) or min(self.room, 0)
        return self.room > 0

    def claim(self, count: int) -> None:
        """Makes room in the receive buffer for a call that takes the next bytes, even if it still waits for them."""
        if has_buffers and count > self.claimed:
            if self.twin:
                self.twin.changes += self.twin._free() <= 0
            elif self.number:
                channel.send("consumed", self.number, count - self.claimed)
            self.claimed = count

    def consume(self, count: int) -> None:
        self.claim(count)
        self.claimed = max(0, self.claimed - count)
        del self.stream[:count]

    def shut_writing(self) -> None:
        if self.twin:
            self._end_twin(self.twin)
        elif self.kind == SOCK_STREAM:
            channel.send("shutdown", self.number)
        self.is_shut = True
        self.changes += self.has_fin
        self.is_connected = not self.has_fin

    @staticmethod
    def _end_twin(twin: Endpoint) -> None:
        twin.has_eof = True
        twin.changes += 1

    def has_unread(self) -> bool:
        return bool(self.stream) or (self.number < 0 and not self.references)

    def release(self) -> None:
        """Drops a descriptor, or a call that was waiting. The last one closes the socket."""
        self.references -= 1
        if not self.references:
            del _open[self.serial]
            linger = self.options.get((SOL_SOCKET, _socket.SO_LINGER))
            is_abortive = isinstance(linger, bytes) and any(linger[:4]) and not any(linger[4:])
            self.unbind(resets=bool(self.stream) or is_abortive)

    def unbind(self, *, resets: bool) -> None:
        if _bound.pop(self.number, None):
            channel.send("close", self.number, int(resets))
        if self.twin:
            self._end_twin(self.twin)
        self.number, self.is_listening = 0, False
        while self.backlog:
            self.backlog.popleft().unbind(resets=True)

    # Events

    def on_accepted(self, number: str, local_ip: str, remote_ip: str, remote_port: str) -> None:
        accepted = _bound[int(number)] = Endpoint(self.family, SOCK_STREAM)
        accepted.number = int(number)
        accepted.local, accepted.remote = (local_ip, self.local[1]), (remote_ip, int(remote_port))
        if edition.has("INHERITED_SOCKET_OPTIONS"):
            accepted.options = dict(self.options)
        elif has_buffers:
            accepted.options = {key: self.options[key] for key in BUFFER_OPTIONS if key in self.options}
        accepted.on_connected()
        self.backlog.append(accepted)

    def on_connected(self) -> None:
        self.is_connecting, self.is_connected, self.was_connected = False, True, True

    def on_received(self, ip: str, port: str, to_ip: str, data: str) -> None:
        if self.kind == SOCK_STREAM:
            self.stream += bytes.fromhex(data)
        elif self._takes_datagram(ip, int(port), to_ip):
            self.datagrams.append((bytes.fromhex(data), (ip, int(port))))
        else:
            self.release_datagram(len(data) // 2)

    def release_datagram(self, size: int) -> None:
        """Makes room in the receive buffer."""
        if edition.has("LINUX_RECEIVE_BUFFERS"):
            channel.send("consumed", self.number, size)

    def _takes_datagram(self, ip: str, port: int, to_ip: str) -> bool:
        if self.remote:
            return self.remote[1] == port and (self.remote[0] in (ip, names.own_ip) or ip == names.LOOPBACK)
        return not names.is_multicast(to_ip) or any(to_ip in each.groups for each in descriptors.values())

    def on_writable(self, room: str) -> None:
        self.room = int(room)

    def on_eof(self) -> None:
        self.has_eof = self.has_fin = True
        self.is_connected = not self.is_shut

    def on_unreachable(self) -> None:
        if self.is_connected:
            self.error = errno.ECONNREFUSED

    def on_failed(self, reason: str) -> None:
        self.error = errno.EPIPE if self.has_fin and reason == "RESET" else _FAILURES[reason]
        self.has_eof = self.was_connected
        self.is_connecting = self.is_connected = False


EVENTS: dict[str, Callable[..., None]] = {
    "accepted": Endpoint.on_accepted,
    "connected": Endpoint.on_connected,
    "received": Endpoint.on_received,
    "writable": Endpoint.on_writable,
    "eof": Endpoint.on_eof,
    "unreachable": Endpoint.on_unreachable,
    "failed": Endpoint.on_failed,
}


def on_event(kind: str, number: str, *arguments: str) -> None:
    endpoint = _bound[int(number)]
    endpoint.changes += 1
    EVENTS[kind](endpoint, *arguments)


def lookup(descriptor: int) -> Endpoint:
    if descriptor not in descriptors:
        raise error(errno.EBADF)
    return descriptors[descriptor]


def set_inheritable(descriptor: int, is_inheritable: bool) -> None:
    (inheritable.add if is_inheritable else inheritable.discard)(descriptor)


def close(descriptor: int) -> None:
    if descriptor in descriptors:
        descriptors.pop(descriptor).release()


def close_all() -> None:
    for endpoint in (*descriptors.values(), *in_use):
        endpoint.release()
    descriptors.clear()


def export_state() -> tuple[Any, ...]:
    """The state of this module that all processes of the node share.

    Unpickling it updates the sockets that the receiver has.
    """
    return _open, _bound, _last_serial, _last_number


def import_state(state: tuple[Any, ...]) -> None:
    global _open, _bound, _last_serial, _last_number
    _open, _bound, _last_serial, _last_number = state


def _own_copy(serial: int) -> Endpoint:
    return _open.get(serial) or Endpoint.__new__(Endpoint)


def with_unread_data() -> list[int]:
    """The connections that the end of the process would reset."""
    return [number for number, endpoint in _bound.items() if endpoint.has_unread()]
