"""The interface of `grpc.aio`. It uses the same connections and calls as the blocking interface."""

from __future__ import annotations

from .. import _notices
from ._call import AioRpcError, Call, StreamStreamCall, StreamUnaryCall, UnaryStreamCall, UnaryUnaryCall
from ._channel import Channel, MultiCallable
from ._server import Server, ServicerContext
from ._values import EOF, AbortError, BaseError, InternalError, Metadata, UsageError

__all__ = [
    "EOF", "AbortError", "AioRpcError", "BaseError", "Call", "Channel", "InternalError", "Metadata", "Server",
    "ServicerContext", "StreamStreamCall", "StreamUnaryCall", "UnaryStreamCall", "UnaryUnaryCall", "UsageError",
    "insecure_channel", "server",
]  # fmt: skip

insecure_channel = Channel
server = Server
RpcContext = Call
UnaryUnaryMultiCallable = UnaryStreamMultiCallable = MultiCallable
StreamUnaryMultiCallable = StreamStreamMultiCallable = MultiCallable


def init_grpc_aio() -> None:
    """Old programs call it, but there is nothing to prepare or to shut down."""


shutdown_grpc_aio = init_grpc_aio


def __getattr__(name: str) -> type:
    return _notices.missing_name(__name__, name)
