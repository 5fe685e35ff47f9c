"""Sends and receives frames on a TCP connection, without ever waiting."""

from __future__ import annotations

import json
import socket
from collections import deque
from collections.abc import Callable

from dsim_shim import channel, endpoints, reports

from . import _frames, _reactor
from ._frames import Frame

_READ_BYTES = 1 << 20

_IDENTIFYING_BYTES = 256
"""dsim recognizes a described write by its first bytes."""


class Connection:
    """The reactor calls `on_frame` for each frame, and `on_end` with the reason if the connection is lost.

    `place` is the line at which the program has created the channel or server.
    """

    def __init__(
        self, stream: socket.socket, place: str, on_frame: Callable[[Frame], None], on_end: Callable[[str], None]
    ) -> None:
        self._socket = stream
        self._endpoint = endpoints.lookup(stream.fileno())
        self._place = place
        self._on_frame = on_frame
        self._on_end = on_end
        self._received = bytearray()
        self._unsent: deque[tuple[memoryview, str, str]] = deque()
        self.is_closed = False
        self.reads = 0
        self.heard_at = _reactor.now()
        self._await_bytes()

    def send(self, frame: Frame, name: str, text: str = "") -> None:
        """Reports show the frame with the name as its type, and with its status and the text as its content."""
        if self.is_closed:
            return
        if outcome := frame.outcome:
            details = outcome.details and json.dumps(outcome.details, ensure_ascii=False)
            text = " ".join(filter(None, (outcome.code.name, details, text)))
        self._unsent.append((memoryview(_frames.encode(frame)), name, text or "{}"))
        if len(self._unsent) == 1:
            self._flush()

    def is_flushed(self) -> bool:
        return not self._unsent

    def _flush(self) -> None:
        while self._unsent and self._endpoint.may_send():
            data, name, text = self._unsent.popleft()
            channel.send("describe", data[:_IDENTIFYING_BYTES].hex(), channel.encode(name), reports.portable(text))
            try:
                sent = self._endpoint.write(data, may_overfill=True)
            except OSError:
                continue  # the next read reports the broken connection
            if sent < len(data):
                self._unsent.appendleft((data[sent:], "Continued", "{}") if sent else (data, name, text))
        if self._unsent:
            _reactor.when(lambda: self.is_closed or self._endpoint.may_send(), self._flush)

    def _await_bytes(self) -> None:
        _reactor.when(lambda: self.is_closed or self._endpoint.is_readable(), self._read)

    def _read(self) -> None:
        if self.is_closed:
            return
        try:
            data = self._socket.recv(_READ_BYTES)
        except OSError as error:
            self.abort(str(error.strerror))
            return
        if not data:
            self.abort("Socket closed")
            return
        self._received += data
        self.reads += 1
        self.heard_at = _reactor.now()
        while not self.is_closed and (frame := self._next_frame()):
            if frame == _frames.PING:
                self.send(_frames.PING_REPLY, "GrpcPingReply")
            elif frame != _frames.PING_REPLY:
                self._on_frame(frame)
        self._await_bytes()

    def _next_frame(self) -> Frame | None:
        try:
            return _frames.take(self._received)
        except ValueError:
            if _frames.is_http2(self._received):
                reports.unsupported("gRPC between Python and a peer with HTTP/2, such as grpc-java,", self._place)
            self.abort("The peer does not speak gRPC")
            return None

    def abort(self, reason: str) -> None:
        """Closes the connection, and reports its end."""
        if not self.is_closed:
            self.is_closed = True
            self._unsent.clear()
            self._socket.close()
            self._on_end(reason)
