"""Takes the place of `_socket.socket`, the class that `socket.socket` extends."""

from __future__ import annotations

import _socket
import errno
import operator
import os
import signal
import sys
import warnings
from _socket import AF_INET, AF_INET6, MSG_DONTWAIT, MSG_PEEK, MSG_WAITALL, SOCK_DGRAM, SOCK_STREAM, SOL_SOCKET
from collections.abc import Callable, Iterable
from typing import Any, NoReturn

from . import channel, endpoints, names, reports, scheduler, socket_options
from .endpoints import Endpoint, error
from .patching import after_import, replace

DATAGRAM_MAX = 65507
SEND_WORK = 10
EMPTY_READS_MAX = 3

HANDSHAKE_SECONDS = 1.0
"""On loopback a handshake is over when `connect` returns. Programs rely on it, so their next call waits for it.

A non-blocking call does not wait for a handshake that has lost a segment.
"""

_ANCILLARY_OPTIONS = [
    (level, getattr(_socket, name, number))
    for level, name, number in (
        (_socket.IPPROTO_IP, "IP_PKTINFO", 8),
        (_socket.IPPROTO_IP, "IP_RECVTOS", 13),
        (_socket.IPPROTO_IPV6, "IPV6_RECVPKTINFO", 49),
        (_socket.IPPROTO_IPV6, "IPV6_RECVHOPLIMIT", 51),
        (_socket.IPPROTO_IPV6, "IPV6_RECVTCLASS", 66),
    )
]
"""With these options, `recvmsg` returns more than the data. The numbers are the same as on Linux."""

_PROTOCOLS = (0, _socket.IPPROTO_TCP, _socket.IPPROTO_UDP, getattr(_socket, "IPPROTO_MPTCP", 0))
_DEFAULT_OPTIONS = {
    (level, getattr(_socket, name, None)): value
    for level, name, value in (
        (SOL_SOCKET, "SO_RCVBUF", 212992),
        (SOL_SOCKET, "SO_SNDBUF", 212992),
        (SOL_SOCKET, "SO_RCVLOWAT", 1),
        (_socket.IPPROTO_IP, "IP_TTL", 64),
        (_socket.IPPROTO_IP, "IP_MULTICAST_TTL", 1),
        (_socket.IPPROTO_IP, "IP_MULTICAST_LOOP", 1),
        (_socket.IPPROTO_TCP, "TCP_KEEPIDLE", 7200),
        (_socket.IPPROTO_TCP, "TCP_KEEPINTVL", 75),
        (_socket.IPPROTO_TCP, "TCP_KEEPCNT", 9),
    )
}
"""The options that are not 0 in a new socket of Linux."""

_UNSUPPORTED_FLAGS = _socket.MSG_OOB | _socket.MSG_TRUNC

_DETECTED = -1
"""Stands for the family of the given descriptor."""

_NONBLOCK = getattr(_socket, "SOCK_NONBLOCK", 0)
_NO_SIGNAL = getattr(_socket, "MSG_NOSIGNAL", 0)
_KIND_FLAGS = _NONBLOCK | getattr(_socket, "SOCK_CLOEXEC", 0)


def _bytes(data: Any) -> bytes:
    try:
        return bytes(memoryview(data))
    except TypeError:
        raise TypeError(f"a bytes-like object is required, not '{type(data).__name__}'") from None


def _c_int(value: int) -> int:
    if not -(1 << 31) <= operator.index(value) < 1 << 31:
        raise OverflowError("Python int too large to convert to C int")
    return value


def _refuse(family: int, kind: int) -> NoReturn:
    reports.unsupported(f"socket({getattr(family, 'name', family)}, {getattr(kind, 'name', kind)})")


def _shows_resource_warnings() -> bool:
    """Few programs do, and describing a socket can take a round trip to dsim."""
    return any(action != "ignore" and issubclass(ResourceWarning, kind) for action, _, kind, *_ in warnings.filters)


def _close(descriptor: int) -> None:
    endpoints.lookup(_c_int(descriptor))
    endpoints.close(descriptor)


def scatter(data: bytes, views: Iterable[memoryview]) -> int:
    """Fills buffers one after the other."""
    start = 0
    for view in views:
        part = data[start : start + len(view)]
        view[: len(part)] = part
        start += len(part)
    return start


class Socket:
    __slots__ = ("_dsim_descriptor", "_dsim_endpoint", "_dsim_timeout")

    def __init__(self, family: int = AF_INET, type: int = SOCK_STREAM, proto: int = 0, fileno: int | None = None):
        self._dsim_timeout = _socket.getdefaulttimeout()
        if fileno is None:
            kind = int(type) & ~_KIND_FLAGS
            if family not in (AF_INET, AF_INET6) or kind not in (SOCK_STREAM, SOCK_DGRAM):
                _refuse(family, type)
            if proto not in _PROTOCOLS:
                reports.unsupported(f"socket with protocol {proto}")
            if type & _NONBLOCK:
                self._dsim_timeout = 0.0
            endpoint = Endpoint(int(family), kind)
            endpoint.is_nonblocking = self._dsim_timeout is not None
            fileno = endpoint.open()
        elif _c_int(fileno) < 0:
            raise ValueError("negative file descriptor")
        elif fileno not in endpoints.descriptors:
            os.fstat(fileno)
            raise error(errno.ENOTSOCK)
        elif family not in (_DETECTED, AF_INET, AF_INET6, _socket.AF_UNIX):
            _refuse(family, type)
        self._dsim_endpoint = endpoints.lookup(fileno)
        self._dsim_endpoint.is_nonblocking |= self._dsim_timeout == 0
        self._dsim_descriptor = fileno

    family = property(lambda self: self._dsim_endpoint.family)
    type = property(lambda self: self._dsim_endpoint.kind)
    proto = property(lambda _: 0)
    timeout = property(lambda self: self._dsim_timeout)

    def __open(self) -> Endpoint:
        return endpoints.lookup(self._dsim_descriptor)

    def __after_handshake(self) -> Endpoint:
        endpoint = self.__open()
        never_waits = endpoint.is_nonblocking and not self._dsim_timeout
        if endpoint.is_connecting and not (never_waits and channel.ask("lost", endpoint.number)):
            scheduler.wait(lambda: not endpoint.is_connecting, HANDSHAKE_SECONDS)
        return endpoint

    def __timeout(self, flags: int) -> float | None:
        if self._dsim_timeout is None and (flags & MSG_DONTWAIT or self._dsim_endpoint.is_nonblocking):
            return 0
        return self._dsim_timeout

    def __blocking(
        self,
        is_ready: Callable[[], object],
        action: Callable[[], Any],
        flags: int = 0,
        *,
        option: int = _socket.SO_RCVTIMEO,
        spent: float = 0,
    ) -> Any:
        """Waits, then acts. As on Linux, the socket stays open meanwhile, even if another thread closes it.

        `option` has the kernel's time limit, and `spent` is how much of a limit the call has used already.
        """
        endpoint = self.__open()
        timeout = self.__timeout(flags)
        limit = self.__kernel_timeout(option) if timeout is None else timeout
        if timeout == 0:
            scheduler.current.multiplexes = True
            scheduler.report_concurrency()
        endpoint.references += 1
        endpoints.in_use.append(endpoint)
        try:
            has_waited = scheduler.wait(is_ready, limit and max(0, limit - spent))
            if timeout:  # Python polls, and then uses the descriptor again
                self.__open()
            if not has_waited:
                raise _socket.timeout("timed out") if timeout else error(errno.EAGAIN)
            return action()
        finally:
            endpoints.in_use.remove(endpoint)
            endpoint.release()

    def __kernel_timeout(self, option: int) -> float | None:
        value = self._dsim_endpoint.options.get((SOL_SOCKET, option))
        if not isinstance(value, bytes):
            return None
        return int.from_bytes(value[:8], sys.byteorder) + int.from_bytes(value[8:], sys.byteorder) / 1e6 or None

    def __destination(self, address: object, call: str) -> names.Address:
        ip, port = names.parse(address, self._dsim_endpoint.family, call)
        return names.LOOPBACK if ip == names.ANY else ip, port

    # Connections

    def bind(self, address: object) -> None:
        endpoint = self.__open()
        local = names.parse(address, endpoint.family, "bind")
        if endpoint.number:
            raise error(errno.EINVAL)
        if isinstance(address, tuple) and address[0] == "::1":
            endpoint.options[endpoints.IPV6_ONLY] = 1
        endpoint.bind(local)
        scheduler.after_system_call()

    def listen(self, backlog: int = 0) -> None:
        _c_int(backlog)
        endpoint = self.__open()
        if endpoint.kind == SOCK_DGRAM or endpoint.was_connected:
            raise error(errno.EOPNOTSUPP if endpoint.kind == SOCK_DGRAM else errno.EINVAL)
        if not endpoint.number:
            endpoint.bind(endpoint.local)
        endpoint.source()  # accepted connections have its port
        endpoint.is_listening = True
        channel.send("listen", endpoint.number)

    def _accept(self) -> Any:
        endpoint = self.__open()

        def take() -> tuple[int, object]:
            if not endpoint.is_listening:
                raise error(errno.EOPNOTSUPP if endpoint.kind == SOCK_DGRAM else errno.EINVAL)
            endpoints.require_descriptor()
            accepted = endpoint.backlog.popleft()
            return accepted.open(), accepted.remote and names.present(accepted.remote, accepted.family)

        return self.__blocking(lambda: endpoint.backlog or not endpoint.is_listening, take)

    def connect(self, address: object) -> None:
        endpoint = self.__open()
        remote = self.__destination(address, "connect")
        if endpoint.kind == SOCK_DGRAM:
            endpoint.connect(remote)
            return
        if not endpoint.has_unreported_connect:
            if endpoint.was_connected or endpoint.is_listening:
                raise error(errno.EISCONN)
            endpoint.connect(remote)
            endpoint.has_unreported_connect = True
            if endpoint.is_nonblocking and not self._dsim_timeout:
                raise error(errno.EINPROGRESS)
        elif self.__after_handshake().is_connecting and self._dsim_timeout is not None:
            raise error(errno.EALREADY)
        self.__blocking(endpoint.is_writable, lambda: None)
        endpoint.has_unreported_connect = False
        if not endpoint.was_connected:
            if endpoint.error == errno.ENETUNREACH:
                names.warn_unknown(remote[0])
            raise error(endpoint.take_error() or errno.ECONNABORTED)

    def connect_ex(self, address: object) -> int:
        try:
            Socket.connect(self, address)
        except _socket.gaierror:
            raise
        except OSError as failure:
            return failure.errno or errno.EAGAIN
        return 0

    def shutdown(self, how: int) -> None:
        endpoint = self.__after_handshake()
        ends_reading = _c_int(how) != _socket.SHUT_WR
        if endpoint.is_listening:
            if ends_reading:
                endpoint.unbind(resets=True)
            return
        endpoint.has_eof |= ends_reading
        if not endpoint.is_connected:
            raise error(errno.ENOTCONN)
        if how != _socket.SHUT_RD:
            endpoint.shut_writing()

    def detach(self) -> int:
        descriptor, self._dsim_descriptor = getattr(self, "_dsim_descriptor", -1), -1
        return descriptor

    def close(self) -> None:
        if (descriptor := Socket.detach(self)) >= 0:
            _close(descriptor)

    def __del__(self) -> None:
        try:
            endpoint = endpoints.descriptors.get(getattr(self, "_dsim_descriptor", -1))
            if endpoint and not endpoint.is_connecting and _shows_resource_warnings():
                warnings.warn(f"unclosed {self!r}", ResourceWarning, stacklevel=2)
        finally:
            endpoints.close(Socket.detach(self))

    def __repr__(self) -> str:
        endpoint = self._dsim_endpoint
        return f"<socket object, fd={self._dsim_descriptor}, family={endpoint.family}, type={endpoint.kind}, proto=0>"

    # Sending

    def __send(self, data: bytes, flags: int, address: object, *, sends_all: bool = False) -> int:
        scheduler.charge(SEND_WORK)
        endpoint = self.__after_handshake()
        sent = len(data)
        if endpoint.kind == SOCK_STREAM:
            sent = self.__send_stream(data, flags, sends_all=sends_all)
        else:
            self.__send_datagram(data, endpoint.remote if address is None else self.__destination(address, "sendto"))
        scheduler.after_system_call()
        return sent

    def __send_stream(self, data: bytes, flags: int, *, sends_all: bool) -> int:
        if flags & _socket.MSG_OOB:
            reports.unsupported("send with MSG_OOB")
        try:
            return self.__fill_buffer(memoryview(data), flags, sends_all=sends_all)
        except BrokenPipeError:
            if not flags & _NO_SIGNAL and signal.getsignal(signal.SIGPIPE) != signal.SIG_IGN:
                signal.raise_signal(signal.SIGPIPE)
            raise

    def __fill_buffer(self, data: memoryview, flags: int, *, sends_all: bool) -> int:
        """A blocking call and `sendall` go on until the send buffer has taken everything. Others take what fits."""
        endpoint, began = self._dsim_endpoint, scheduler.now
        sent: int = 0
        blocks = self.__timeout(flags) is None
        is_patient = blocks and self.__kernel_timeout(_socket.SO_SNDTIMEO) is None

        def is_ready() -> bool:
            return endpoint.may_send() if data else not endpoint.is_connecting

        def write() -> int:
            return endpoint.write(data[sent:], may_overfill=is_patient)

        while True:
            spent = (scheduler.now - began) / 1e9 if self._dsim_timeout or not sends_all else 0
            try:
                sent += self.__blocking(is_ready, write, flags, option=_socket.SO_SNDTIMEO, spent=spent)
            except BlockingIOError:
                if sends_all or not sent:
                    raise
                return sent
            is_done = sent == len(data) and not (is_patient and endpoint.room < 0 and data)
            if is_done or (sent and not (blocks or sends_all)):
                return sent

    def __send_datagram(self, data: bytes, remote: names.Address | None) -> None:
        endpoint = self._dsim_endpoint
        if remote is None:
            raise error(errno.EDESTADDRREQ)
        if remote[1] == 0:
            raise error(errno.EINVAL)
        if len(data) > DATAGRAM_MAX:
            raise error(errno.EMSGSIZE)
        is_broadcast = remote[0].endswith(".255") and not names.is_multicast(remote[0])
        if is_broadcast and not endpoint.has_option(_socket.SO_BROADCAST):
            raise error(errno.EACCES)
        endpoint.raise_error()
        endpoint.bind_to_send()
        channel.send("datagram", endpoint.number, *remote, data.hex())

    def send(self, data: object, flags: int = 0) -> int:
        return self.__send(_bytes(data), flags, None)

    def sendall(self, data: object, flags: int = 0) -> None:
        self.__send(_bytes(data), flags, None, sends_all=True)

    def sendto(self, data: object, *flags_and_address: Any) -> int:
        if len(flags_and_address) not in (1, 2):
            raise TypeError(f"sendto() takes 2 or 3 arguments ({len(flags_and_address) + 1} given)")
        *flags, address = flags_and_address
        content, checked = _bytes(data), _c_int(flags[0]) if flags else 0
        names.parse(address, self._dsim_endpoint.family, "sendto")
        return self.__send(content, checked, address)

    def sendmsg(self, buffers: Iterable[object], ancillary: Any = (), flags: int = 0, address: object = None) -> int:
        if list(ancillary):
            reports.unsupported("sendmsg with ancillary data")
        if address is not None:
            names.parse(address, self._dsim_endpoint.family, "sendmsg")
        return self.__send(b"".join(map(_bytes, buffers)), _c_int(flags), address)

    # Receiving

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, object]:
        endpoint = self.__open()
        if operator.index(size) < 0:
            raise ValueError("negative buffersize in recv")
        if flags & _UNSUPPORTED_FLAGS:
            reports.unsupported("recv with MSG_OOB or MSG_TRUNC")
        if endpoint.is_listening:
            raise error(errno.ENOTCONN)
        needed = size if flags & MSG_WAITALL and self._dsim_timeout is None else 0
        if endpoint.kind == SOCK_STREAM and not flags & MSG_PEEK and self.__timeout(flags) is None:
            endpoint.claim(min(needed, 1 << 30))

        def is_ready() -> bool:
            return endpoint.is_readable() and (endpoint.has_eof or not 0 < len(endpoint.stream) < needed)

        read = _read_stream if endpoint.kind == SOCK_STREAM else _read_datagram
        data, sender = self.__blocking(is_ready, lambda: read(endpoint, size, flags), flags)
        return data, sender

    def recv(self, size: int, flags: int = 0) -> bytes:
        return b"" if size == 0 else Socket.recvfrom(self, size, flags)[0]

    def recvfrom_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> tuple[int, object]:
        with memoryview(buffer) as whole, whole.cast("B") as view:
            if nbytes > len(view):
                raise ValueError("buffer too small for requested bytes")
            data, sender = Socket.recvfrom(self, nbytes or len(view), flags) if view else (b"", None)
            view[: len(data)] = data
        return len(data), sender

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        return Socket.recvfrom_into(self, buffer, nbytes, flags)[0]

    def recvmsg(self, size: int, ancillary: int = 0, flags: int = 0) -> tuple[bytes, list[object], int, object]:
        if min(_c_int(size), _c_int(ancillary), 0) < 0:
            raise ValueError("negative buffer size in recvmsg()")
        endpoint = self.__open()
        if ancillary and any(endpoint.options.get(option) for option in _ANCILLARY_OPTIONS):
            reports.unsupported("recvmsg with ancillary data")
        data, sender = Socket.recvfrom(self, size if endpoint.kind == SOCK_STREAM else DATAGRAM_MAX, _c_int(flags))
        return data[:size], [], _socket.MSG_TRUNC * (len(data) > size), sender

    def recvmsg_into(self, buffers: Iterable[Any], ancillary: int = 0, flags: int = 0) -> tuple[Any, ...]:
        views = [memoryview(buffer).cast("B") for buffer in buffers]
        if any(view.readonly for view in views):
            raise TypeError("recvmsg_into() argument 1 must be an iterable of read-write buffers")
        data, *rest = Socket.recvmsg(self, sum(map(len, views)), ancillary, flags)
        return scatter(data, views), *rest

    # Properties

    def fileno(self) -> int:
        return self._dsim_descriptor

    def getsockname(self) -> object:
        endpoint = self.__open()
        return "" if endpoint.twin else names.present(endpoint.source(), endpoint.family)

    def getpeername(self) -> object:
        endpoint = self.__after_handshake()
        if not endpoint.is_connected:
            raise error(errno.ENOTCONN)
        return names.present(endpoint.remote, endpoint.family) if endpoint.remote else ""

    def setsockopt(self, level: int, option: int, value: object) -> None:
        self.__open().options[level, option] = int(value) if isinstance(value, int) else _bytes(value)
        socket_options.on_set(level, option, self._dsim_endpoint.options[level, option])
        if (level, option) in endpoints.BUFFER_OPTIONS:
            self._dsim_endpoint.report_buffers()
        elif (level, option) in endpoints.KEEP_ALIVE_OPTIONS:
            self._dsim_endpoint.report_keep_alive()
        elif (level, option) == endpoints.USER_TIMEOUT:
            self._dsim_endpoint.report_user_timeout()
        elif (level, option) == (_socket.IPPROTO_IP, _socket.IP_ADD_MEMBERSHIP):
            self._dsim_endpoint.groups.add(_socket.inet_ntoa(_bytes(value)[:4]))
        elif (level, option) == (_socket.IPPROTO_IP, _socket.IP_DROP_MEMBERSHIP):
            self._dsim_endpoint.groups.discard(_socket.inet_ntoa(_bytes(value)[:4]))

    def getsockopt(self, level: int, option: int, size: int = 0) -> int | bytes:
        endpoint = self.__open()
        if (level, option) == (SOL_SOCKET, _socket.SO_ERROR):
            return self.__after_handshake().take_error()
        if (level, option) == (_socket.IPPROTO_TCP, getattr(_socket, "TCP_INFO", None)):
            reports.unsupported("getsockopt with TCP_INFO")
        defaults: dict[tuple[int, int | None], int] = {
            **_DEFAULT_OPTIONS,
            (SOL_SOCKET, _socket.SO_TYPE): endpoint.kind,
            (SOL_SOCKET, _socket.SO_ACCEPTCONN): int(endpoint.is_listening),
            (SOL_SOCKET, getattr(_socket, "SO_DOMAIN", None)): endpoint.family,
        }
        value = endpoint.options.get((level, option), defaults.get((level, option), 0))
        if endpoint.has_limits() and (level, option) in endpoints.BUFFER_OPTIONS:
            value = endpoint.buffer_size(option)
        return value.to_bytes(size, sys.byteorder) if size and isinstance(value, int) else value

    def settimeout(self, seconds: float | None) -> None:
        if seconds is not None and seconds < 0:
            raise ValueError("Timeout value out of range")
        self.__open().is_nonblocking = seconds is not None
        self._dsim_timeout = None if seconds is None else float(seconds)

    def gettimeout(self) -> float | None:
        return self._dsim_timeout

    def setblocking(self, flag: bool) -> None:
        Socket.settimeout(self, None if flag else 0)

    def getblocking(self) -> bool:
        return self._dsim_timeout != 0


def _read_datagram(endpoint: Endpoint, size: int, flags: int) -> tuple[bytes, object]:
    endpoint.raise_error()
    if not endpoint.datagrams:
        return b"", None
    data, sender = endpoint.datagrams[0]
    if not flags & MSG_PEEK:
        endpoint.datagrams.popleft()
        endpoint.release_datagram(len(data))
    return data[:size], names.present(sender, endpoint.family)


def _read_stream(endpoint: Endpoint, size: int, flags: int) -> tuple[bytes, object]:
    data = bytes(endpoint.stream[:size])
    if not endpoint.stream:
        if not endpoint.has_fin:
            endpoint.raise_error()
        if not (endpoint.has_eof or endpoint.has_unreported_connect):
            raise error(errno.ENOTCONN)
        _slow_down(endpoint)
    elif not flags & MSG_PEEK:
        endpoint.consume(len(data))
    return data, None


def _slow_down(endpoint: Endpoint) -> None:
    """Lets time pass for a thread that reads the end of a stream again and again without waiting in between."""
    is_repeated = endpoint.empty_read_at == scheduler.step_time
    endpoint.empty_reads = endpoint.empty_reads + 1 if is_repeated else 1
    if endpoint.empty_reads > EMPTY_READS_MAX:
        reports.warn("busy loop: it reads a closed connection again and again")
        if scheduler.current.multiplexes:  # it has other sockets to serve
            scheduler.nap(50 * scheduler.MILLISECOND)
        else:
            scheduler.wait(None, min(endpoint.empty_reads**2 / 1000, 5))
    endpoint.empty_read_at = scheduler.step_time


def _socketpair(family: int = _socket.AF_UNIX, kind: int = SOCK_STREAM, _proto: int = 0) -> tuple[Socket, Socket]:
    if kind != SOCK_STREAM:
        reports.unsupported("socketpair for datagrams")
    one, other = Endpoint(family, kind), Endpoint(family, kind)
    one.twin, other.twin = other, one
    one.on_connected()
    other.on_connected()
    return Socket(fileno=one.open()), Socket(fileno=other.open())


def _avoid_real_descriptors(socket: Any) -> None:
    replace(socket.socket, sendfile=socket.socket._sendfile_use_send)


def install() -> None:
    replace(
        _socket,
        socket=Socket,
        SocketType=Socket,
        socketpair=_socketpair,
        dup=lambda descriptor: endpoints.lookup(descriptor).open(),
        close=_close,
    )
    after_import("socket", _avoid_real_descriptors)
