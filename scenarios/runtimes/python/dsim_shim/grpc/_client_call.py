"""The client's state of one call, for both the blocking interface and `grpc.aio`."""

from __future__ import annotations

from collections import deque
from typing import Any

from dsim_shim import reports

from . import _reactor
from ._connection import Connection
from ._frames import Frame
from ._messages import Message, deserialize, serialize
from ._methods import Method
from ._subchannel import Lease
from ._values import ChannelConnectivity, Headers, Outcome, Pairs, StatusCode, headers

_FAILURE_SECONDS = 0.001
"""A call during a back-off takes this long to fail, so that time passes in a loop that retries at once."""


class ClientCall:
    """A call starts when it is created. After `method`, the parameters are the ones that programs pass to a stub."""

    def __init__(
        self,
        method: Method,
        request: Any = None,
        timeout: float | None = None,
        metadata: Pairs = None,
        credentials: object = None,
        wait_for_ready: bool | None = None,
        compression: object = None,
        *,
        request_iterator: Any = None,
    ) -> None:
        if credentials:
            reports.unsupported("a gRPC call with credentials")
        self._path, self._name = method.path, method.path.rpartition("/")[2]
        self._serializer, self._deserializer = method.serializer, method.deserializer
        self._metadata = headers(metadata)
        self._waits_for_ready = wait_for_ready
        self._subchannel = method.lease.subchannel
        self._number = next(self._subchannel.numbers)
        self._connection: Connection | None = None
        self._responses: deque[bytes] = deque()
        self._result: Any = None
        self._has_status = False
        self._streams_responses = method.streams_responses
        self.lease: Lease | None = method.lease  # a running call keeps its channel open
        self.deadline = _reactor.deadline_after(timeout)
        self.requests = request if request_iterator is None else request_iterator
        self.initial_metadata: Headers | None = None
        self.outcome: Outcome | None = None
        self.is_cancelled = False
        self._request = None if method.streams_requests else self._serialize(request)
        if not self.outcome:
            self._start()

    def _start(self) -> None:
        if self.deadline <= _reactor.now():
            self._expire()
            return
        self._subchannel.connect()
        self._subchannel.calls[self._number] = self
        _reactor.when(self.is_done, self._expire, self.deadline)
        if self._subchannel.state is ChannelConnectivity.TRANSIENT_FAILURE:
            _reactor.after(_FAILURE_SECONDS, self.on_connectivity)
        else:
            self.on_connectivity()

    def on_connectivity(self) -> None:
        if self.outcome or self._connection:
            return
        if self._subchannel.state is ChannelConnectivity.READY:
            self._open()
        elif self._subchannel.state is ChannelConnectivity.TRANSIENT_FAILURE and not self._waits_for_ready:
            self.abort(self._subchannel.failure)

    # Sending

    def _open(self) -> None:
        self._connection = self._subchannel.connection
        timeout = _reactor.time_until(self.deadline)
        frame = Frame(self._number, self._path, timeout and round(timeout, 6), self._metadata)
        if self._request:
            self._send(frame._replace(body=self._request.body, is_last=True), "", self._request.text)
        else:
            self._send(frame, "Start")

    def _send(self, frame: Frame, suffix: str, text: str = "") -> None:
        if self._connection and not self.outcome:
            self._connection.send(frame, self._name + suffix, text)

    def _serialize(self, request: object) -> Message | None:
        try:
            message = serialize(request, self._serializer)
        except Exception:
            _reactor.log.exception("Exception serializing message!")
            self.abort(Outcome(StatusCode.INTERNAL, "Exception serializing request!"))
            return None
        if error := self._subchannel.options.send_error(message.body):
            self.abort(error)
        return message

    def may_write(self) -> bool:
        """The condition to wait for before `write` and `end_requests`."""
        return bool(self.outcome or (self._connection and self._connection.is_flushed()))

    def write(self, request: object) -> None:
        if message := self._serialize(request):
            self._send(Frame(self._number, body=message.body), "", message.text)

    def end_requests(self) -> None:
        self._send(Frame(self._number, is_last=True), "End")

    # Receiving

    def on_frame(self, frame: Frame) -> None:
        if self.initial_metadata is None:
            self.initial_metadata = frame.metadata
        if frame.body is not None:
            if error := self._subchannel.options.receive_error(frame.body):
                self.abort(error)
                return
            self._responses.append(frame.body)
        if frame.outcome:
            self._has_status = True
            self._end(frame.outcome)

    def has_metadata(self) -> bool:
        return self.initial_metadata is not None or self.is_done()

    def may_read(self) -> bool:
        return bool(self._responses or self.outcome)

    def read(self) -> Any:
        """The next response, or None if the call has ended."""
        if not self._responses:
            return None
        try:
            return deserialize(self._responses.popleft(), self._deserializer)
        except Exception:
            self._discard(Outcome(StatusCode.INTERNAL, "Exception deserializing response!"))
            return None

    def result(self) -> Any:
        """The only response of a finished call."""
        if self._result is None:
            self._result = self.read()
        return self._result

    # Ending

    def is_done(self) -> bool:
        return self.outcome is not None

    def is_consumed(self) -> bool:
        """Whether the program sees the call as done. The server's status comes after the responses of a stream."""
        return self.is_done() and not (self._has_status and self._streams_responses and self._responses)

    def final_outcome(self) -> Outcome:
        """The outcome of a finished call, which includes a failure to deserialize its only response."""
        if not self._streams_responses:
            self.result()
        assert self.outcome
        return self.outcome

    def cancel(self) -> bool:
        """Returns false if it is too late. A stream can be cancelled until the program has read all of it."""
        if self.outcome and not (self._streams_responses and self._responses):
            return False
        self.is_cancelled = True
        self._discard(Outcome(StatusCode.CANCELLED, "Locally cancelled by application!"))
        return True

    def _discard(self, outcome: Outcome) -> None:
        self.abort(outcome)
        self.outcome = outcome
        self._responses.clear()

    def _expire(self) -> None:
        self.abort(Outcome(StatusCode.DEADLINE_EXCEEDED, "Deadline Exceeded"))

    def abort(self, outcome: Outcome) -> None:
        """Ends a running call on this side, and tells the server."""
        if not self.outcome:
            self._send(Frame(self._number, outcome=Outcome(outcome.code)), "Cancel")
            self._end(outcome)

    def _end(self, outcome: Outcome) -> None:
        self.outcome = outcome
        self._subchannel.calls.pop(self._number, None)
        self.lease = None
