"""The status codes, errors and metadata that clients and servers share."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterable
from typing import Any, NamedTuple, Optional

Pairs = Optional[Iterable[tuple[str, Any]]]
"""Metadata or options, as a program passes them."""


class StatusCode(enum.Enum):
    OK = (0, "ok")
    CANCELLED = (1, "cancelled")
    UNKNOWN = (2, "unknown")
    INVALID_ARGUMENT = (3, "invalid argument")
    DEADLINE_EXCEEDED = (4, "deadline exceeded")
    NOT_FOUND = (5, "not found")
    ALREADY_EXISTS = (6, "already exists")
    PERMISSION_DENIED = (7, "permission denied")
    RESOURCE_EXHAUSTED = (8, "resource exhausted")
    FAILED_PRECONDITION = (9, "failed precondition")
    ABORTED = (10, "aborted")
    OUT_OF_RANGE = (11, "out of range")
    UNIMPLEMENTED = (12, "unimplemented")
    INTERNAL = (13, "internal")
    UNAVAILABLE = (14, "unavailable")
    DATA_LOSS = (15, "data loss")
    UNAUTHENTICATED = (16, "unauthenticated")


class ChannelConnectivity(enum.Enum):
    IDLE = (0, "idle")
    CONNECTING = (1, "connecting")
    READY = (2, "ready")
    TRANSIENT_FAILURE = (3, "transient failure")
    SHUTDOWN = (4, "shutdown")


class Compression(enum.IntEnum):
    """Programs may ask for compression, but messages are never compressed."""

    NoCompression = 0
    Deflate = 1
    Gzip = 2


class RpcError(Exception):
    """A call has ended with a status other than OK."""


class FutureTimeoutError(Exception):
    """The wait for a future has timed out. The call itself goes on."""


class FutureCancelledError(Exception):
    """The program has asked for the result of a future that it had cancelled."""


class _Metadatum(NamedTuple):
    key: str
    value: str | bytes


Headers = tuple[_Metadatum, ...]
"""Metadata that has been checked."""


def headers(metadata: Pairs) -> Headers:
    """Checks metadata as grpcio does. A value becomes bytes if its key ends in `-bin`, and a string otherwise."""
    checked = []
    for key, value in metadata or ():
        if not isinstance(value, (str, bytes)):
            raise TypeError(f"Expected str, not {type(value)}")
        name = key.decode() if isinstance(key, bytes) else key
        data = value.encode() if isinstance(value, str) else value
        is_binary = name.endswith("-bin")
        if not re.fullmatch(r"[0-9a-z_.-]+", name) or not (is_binary or re.fullmatch(rb"[ -~]*", data)):
            raise ValueError(f"metadata was invalid: {metadata}")
        checked.append(_Metadatum(name, data if is_binary else data.decode()))
    return tuple(checked)


class Outcome(NamedTuple):
    """The status with which a call has ended."""

    code: StatusCode
    details: str = ""
    trailers: Headers = ()

    @property
    def is_ok(self) -> bool:
        return self.code is StatusCode.OK

    def debug_text(self) -> str:
        return f'UNKNOWN:Error received from peer {{grpc_message:"{self.details}", grpc_status:{self.code.value[0]}}}'

    def describe(self, call: object) -> str:
        """The text that grpcio prints for a finished call or its error."""
        lines = [f"status = {self.code}", f'details = "{self.details}"']
        if not self.is_ok:
            lines.append(f'debug_error_string = "{self.debug_text()}"')
        return "\n\t".join([f"<{type(call).__name__} of RPC that terminated with:", *lines]) + "\n>"
