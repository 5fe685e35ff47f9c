"""The context that a handler gets as its second argument."""

from __future__ import annotations

from typing import Any, NoReturn

from . import _notices, _reactor
from ._server_call import ServerCall
from ._values import Headers, Outcome, Pairs, StatusCode, headers

_ENDLESS_SECONDS = float(2**63)


class BaseContext:
    """The methods that are the same for threads and for `grpc.aio`."""

    _state = _notices.private_attribute("_state")
    _rpc_event = _notices.private_attribute("_rpc_event")

    def __init__(self, call: ServerCall) -> None:
        self._call = call

    def invocation_metadata(self) -> Headers:
        return self._call.metadata

    def peer(self) -> str:
        return self._call.peer

    def peer_identities(self) -> None:
        """Without TLS, a peer has no identity."""

    peer_identity_key = peer_identities

    def auth_context(self) -> dict[str, list[bytes]]:
        return {"transport_security_type": [b"insecure"], "security_level": [b"TSI_SECURITY_NONE"]}

    def set_compression(self, compression: object = None) -> None:
        """Messages are never compressed."""

    disable_next_message_compression = set_compression

    def code(self) -> StatusCode | None:
        return self._call.code

    def set_code(self, code: object) -> None:
        self._call.code = code if isinstance(code, StatusCode) else StatusCode.UNKNOWN

    def set_details(self, details: str | bytes) -> None:
        self._call.details = (details if isinstance(details, bytes) else details.encode()).decode(errors="replace")

    def trailing_metadata(self) -> Headers:
        return self._call.trailers

    def set_trailing_metadata(self, trailing_metadata: Pairs) -> None:
        self._call.trailers = headers(trailing_metadata)

    def _set_aborted(self, code: StatusCode, details: str) -> None:
        self.set_code(StatusCode.UNKNOWN if code is StatusCode.OK else code)
        self.set_details("" if code is StatusCode.OK else details)
        self._call.is_aborted = True


class ServicerContext(BaseContext):
    def __init__(self, call: ServerCall, callbacks: _reactor.Callbacks) -> None:
        super().__init__(call)
        self._callbacks = callbacks

    def is_active(self) -> bool:
        return not self._call.is_done()

    def time_remaining(self) -> float:
        remaining = _reactor.time_until(self._call.deadline)
        return _ENDLESS_SECONDS if remaining is None else remaining

    def details(self) -> bytes | None:
        return None if self._call.details is None else self._call.details.encode()

    def add_callback(self, callback: _reactor.Action) -> bool:
        if self.is_active():
            self._callbacks.when(self._call.is_done, callback)
        return self.is_active()

    def send_initial_metadata(self, initial_metadata: Pairs) -> None:
        self._call.send_metadata(headers(initial_metadata))

    def cancel(self) -> None:
        self._call.end(Outcome(StatusCode.CANCELLED, "CANCELLED"))

    def abort(self, code: StatusCode, details: str) -> NoReturn:
        self._set_aborted(code, details)
        raise Exception  # grpcio raises this very class

    def abort_with_status(self, status: Any) -> NoReturn:
        self.set_trailing_metadata(status.trailing_metadata)
        self.abort(status.code, status.details)
