"""The remote methods that a generated stub declares on its channel."""

from __future__ import annotations

from typing import Any, Generic, NamedTuple, TypeVar

from . import _notices
from ._messages import Deserializer, Serializer
from ._subchannel import Lease

_Stub = TypeVar("_Stub")


class Method(NamedTuple):
    """A remote method, as a stub has declared it on a channel."""

    lease: Lease
    path: str
    serializer: Serializer
    deserializer: Deserializer
    streams_requests: bool
    streams_responses: bool


def _declaration(*, streams_requests: bool, streams_responses: bool) -> Any:
    def declare(
        channel: BaseChannel[_Stub],
        method: str,
        request_serializer: Serializer = None,
        response_deserializer: Deserializer = None,
        _registered_method: bool = False,
    ) -> _Stub:
        codec = request_serializer, response_deserializer
        return channel._stub(Method(channel._lease, method, *codec, streams_requests, streams_responses))

    return declare


class BaseChannel(Generic[_Stub]):
    """The four methods of a channel that generated stubs call."""

    _lease: Lease
    _channel = _notices.private_attribute("_channel")
    _connectivity_state = _notices.private_attribute("_connectivity_state")

    def _stub(self, method: Method) -> _Stub:
        raise NotImplementedError

    unary_unary = _declaration(streams_requests=False, streams_responses=False)
    unary_stream = _declaration(streams_requests=False, streams_responses=True)
    stream_unary = _declaration(streams_requests=True, streams_responses=False)
    stream_stream = _declaration(streams_requests=True, streams_responses=True)
