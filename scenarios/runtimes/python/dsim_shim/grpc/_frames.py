"""The format on the wire. A frame consists of a marker, two lengths, a head in JSON, and the bytes of a message."""

from __future__ import annotations

import json
import struct
from typing import Any, NamedTuple

from ._values import Headers, Outcome, StatusCode, headers

_MARKER = b"\x00RPC"
_PREFIX = struct.Struct(">4sIi")
_NO_BODY = -1


class Frame(NamedTuple):
    call: int
    """The number of the call on its connection, 0 in the greeting of a server, and negative for keep-alive."""

    path: str = ""
    """The method, such as `/lab.Raft/Vote`. Only the frame that opens a call has it."""

    timeout: float | None = None
    metadata: Headers = ()
    body: bytes | None = None

    is_last: bool = False
    """Whether the client has no further requests."""

    outcome: Outcome | None = None
    """An outcome ends the call. From a client, it is a cancellation."""


PING = Frame(-1)
PING_REPLY = Frame(-2)


def encode(frame: Frame) -> bytes:
    outcome = frame.outcome and [frame.outcome.code.name, frame.outcome.details, frame.outcome.trailers]
    fields = [frame.call, frame.path, frame.timeout, frame.metadata, frame.is_last, outcome]
    head = json.dumps(fields, separators=(",", ":"), default=bytes.hex).encode()
    body_length = _NO_BODY if frame.body is None else len(frame.body)
    return _PREFIX.pack(_MARKER, len(head), body_length) + head + (frame.body or b"")


def take(received: bytearray) -> Frame | None:
    """Removes the first frame, if it is complete. Raises ValueError if the peer speaks another protocol."""
    if len(received) < _PREFIX.size:
        return None
    marker, head_length, body_length = _PREFIX.unpack_from(received)
    if marker != _MARKER:
        raise ValueError("not a frame")
    head_end = _PREFIX.size + head_length
    end = head_end + max(0, body_length)
    if len(received) < end:
        return None
    call, path, timeout, metadata, is_last, outcome = json.loads(received[_PREFIX.size : head_end])
    body = None if body_length == _NO_BODY else bytes(received[head_end:end])
    del received[:end]
    return Frame(call, path, timeout, _headers(metadata), body, is_last, outcome and _outcome(*outcome))


def _outcome(code: str, details: str, trailers: Any) -> Outcome:
    return Outcome(StatusCode[code], details, _headers(trailers))


def _headers(pairs: Any) -> Headers:
    return headers([(key, bytes.fromhex(value) if key.endswith("-bin") else value) for key, value in pairs])


def is_http2(received: bytearray) -> bool:
    """Whether the bytes begin with the preface of an HTTP/2 client, or with the SETTINGS frame of a server."""
    return received.startswith(b"PRI * HTTP/2") or received[3:9] == b"\x04\0\0\0\0\0"
