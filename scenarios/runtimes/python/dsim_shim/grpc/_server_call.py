"""The server's state of one call, for both the blocking interface and `grpc.aio`."""

from __future__ import annotations

from collections import deque
from typing import Any

from dsim_shim import reports

from . import _notices, _reactor
from ._connection import Connection
from ._frames import Frame
from ._handlers import RpcMethodHandler
from ._messages import Message, deserialize, serialize
from ._settings import Options
from ._values import Headers, Outcome, RpcError, StatusCode, headers

_USER_AGENT = headers([("user-agent", "grpc-python (dsim)")])


class CallEndedError(RpcError):
    """Raised in a handler that reads the requests of a call that has ended. It is no fault of the handler."""


class ServerCall:
    handler: RpcMethodHandler
    """The dispatcher sets it when it admits the call."""

    unserializable_code = StatusCode.INTERNAL
    """The status for a response that cannot be serialized. grpcio's two kinds of servers differ in it."""

    def __init__(self, opening: Frame, connection: Connection, peer: str, options: Options) -> None:
        self._number = opening.call
        self._name = opening.path.rpartition("/")[2]
        self._connection = connection
        self._options = options
        self._requests: deque[bytes] = deque()
        self._has_all_requests = False
        self._has_answered = False
        self._is_finished = False
        self.path = opening.path
        self.peer = peer
        self.metadata = opening.metadata + _USER_AGENT
        self.deadline = _reactor.deadline_after(opening.timeout)
        self.is_cancelled = False
        # The handler sets these through its context.
        self.code: StatusCode | None = None
        self.details: str | None = None
        self.trailers: Headers = ()
        self.is_aborted = False

    def is_done(self) -> bool:
        return self._is_finished or self.is_cancelled

    def cancel(self) -> None:
        """Ends a running call without an answer, because the client no longer waits for it."""
        self.is_cancelled = not self._is_finished

    # Receiving

    def on_frame(self, frame: Frame) -> None:
        if frame.outcome:
            self.cancel()
        elif frame.body is not None:
            if error := self._options.receive_error(frame.body):
                self.end(error)
            else:
                self._requests.append(frame.body)
        self._has_all_requests |= frame.is_last

    def may_read(self) -> bool:
        return bool(self._requests) or self._has_all_requests or self.is_done()

    def read(self) -> Any:
        """The next request, or None after the last request."""
        if self.is_done():
            raise CallEndedError
        if not self._requests:
            return None
        try:
            return deserialize(self._requests.popleft(), self.handler.request_deserializer)
        except Exception:
            self.end(Outcome(StatusCode.INTERNAL, "Exception deserializing request!"))
            raise CallEndedError from None

    # Answering

    def _send(self, frame: Frame, suffix: str, text: str = "") -> None:
        if not self.is_done():
            self._has_answered = True
            self._connection.send(frame, self._name + suffix, text)

    def send_metadata(self, metadata: Headers) -> None:
        if self._has_answered:
            raise ValueError("Initial metadata no longer allowed!")
        self._send(Frame(self._number, metadata=metadata), "Metadata")

    def _serialize(self, response: object) -> Message | None:
        try:
            message = serialize(response, self.handler.response_serializer)
        except Exception:
            _reactor.log.exception("Exception serializing message!")
            kind = "None" if response is None else f"an object of type {type(response).__name__}"
            _notices.warn(f"the gRPC handler {self._name} has returned {kind}, which it cannot serialize")
            self.end(self._outcome(self.unserializable_code, "Failed to serialize response!"))
            return None
        if error := self._options.send_error(message.body):
            self.end(error)
        return message

    def may_write(self) -> bool:
        return self.is_done() or self._connection.is_flushed()

    def write(self, response: object) -> None:
        """Sends one response of a stream."""
        if message := self._serialize(response):
            self._send(Frame(self._number, body=message.body), "Reply", message.text)

    def on_return(self, response: object = None) -> None:
        """Ends the call after its handler has returned."""
        outcome = self._outcome(StatusCode.OK, "")
        if self.handler.response_streaming or not outcome.is_ok:
            self.end(outcome)
        elif not self.is_done() and (message := self._serialize(response)):
            self._send(Frame(self._number, body=message.body, outcome=outcome), "Reply", message.text)
            self._is_finished = True

    def on_exception(self, error: Exception, details: str) -> None:
        """Ends the call after its handler has raised an exception."""
        if not (self.is_aborted or isinstance(error, CallEndedError)):
            reports.exception(error)
        self.end(self._outcome(StatusCode.UNKNOWN, details))

    def _outcome(self, code: StatusCode, details: str) -> Outcome:
        """The code and the details that the handler has set take precedence."""
        return Outcome(self.code or code, details if self.details is None else self.details, self.trailers)

    def end(self, outcome: Outcome) -> None:
        """Ends the call with a status alone."""
        self._send(Frame(self._number, outcome=outcome), "End" if outcome.is_ok else "Reply")
        self._is_finished = not self.is_cancelled
