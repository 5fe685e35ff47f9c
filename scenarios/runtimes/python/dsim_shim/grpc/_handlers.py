"""The tables in which generated code registers the methods of a service."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from ._messages import Deserializer, Serializer
from ._values import Headers

Behavior = Callable[[Any, Any], Any]
"""A method of the program. It takes the request or an iterator of requests, and the context."""


class HandlerCallDetails(NamedTuple):
    method: str
    invocation_metadata: Headers


class RpcMethodHandler(NamedTuple):
    """One method of a service. Exactly one of the last four fields is set."""

    request_streaming: bool
    response_streaming: bool
    request_deserializer: Deserializer
    response_serializer: Serializer
    unary_unary: Behavior | None = None
    unary_stream: Behavior | None = None
    stream_unary: Behavior | None = None
    stream_stream: Behavior | None = None


def behavior_of(handler: RpcMethodHandler) -> Behavior:
    behavior = handler.unary_unary or handler.unary_stream or handler.stream_unary or handler.stream_stream
    if not behavior:
        raise TypeError("the handler has no function")
    return behavior


def _handler_factory(kind: str) -> Callable[..., RpcMethodHandler]:
    def create(
        behavior: Behavior, request_deserializer: Deserializer = None, response_serializer: Serializer = None
    ) -> RpcMethodHandler:
        streaming = kind.startswith("stream"), kind.endswith("stream")
        behaviors: dict[str, Any] = {kind: behavior}
        return RpcMethodHandler(*streaming, request_deserializer, response_serializer, **behaviors)

    return create


unary_unary_rpc_method_handler = _handler_factory("unary_unary")
unary_stream_rpc_method_handler = _handler_factory("unary_stream")
stream_unary_rpc_method_handler = _handler_factory("stream_unary")
stream_stream_rpc_method_handler = _handler_factory("stream_stream")


class GenericRpcHandler:
    """Finds the handler for a call. Programs may subclass it."""

    def service(self, handler_call_details: HandlerCallDetails) -> RpcMethodHandler | None:
        raise NotImplementedError


class ServiceRpcHandler(GenericRpcHandler):
    def __init__(self, service: str, method_handlers: Mapping[str, RpcMethodHandler]) -> None:
        self._name = service
        self._handlers = {f"/{service}/{method}": handler for method, handler in method_handlers.items()}

    def service_name(self) -> str:
        return self._name

    def service(self, handler_call_details: HandlerCallDetails) -> RpcMethodHandler | None:
        return self._handlers.get(handler_call_details.method)


method_handlers_generic_handler = ServiceRpcHandler
