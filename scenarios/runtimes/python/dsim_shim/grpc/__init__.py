"""The package that programs get for `import grpc`: the interface of grpcio, on the simulated sockets.

It has three layers:

- `_channel`, `_server` and `aio` contain the classes that programs use. Only they wait, or call the program.
- `_subchannel` and `_client_call`, and `_dispatcher` and `_server_call`, keep the state of connections and calls.
- `_connection` and `_frames` carry the messages, and `_reactor` runs whatever happens in the background.

There are no locks, because the simulator switches threads only where they wait, start a thread or run the program.

Fine differences from grpcio:

* dsim allows any number of keep-alive pings. By default, a real server closes an idle connection that is pinged often.
  If a real client sends no data, it delays its third ping by a minute.
* grpcio 1.71 applies grpc.keepalive_timeout_ms to a paused server only if grpc.http2.ping_timeout_ms is equal.
* Discarding the result of future() cancels the call, as in grpcio. But in dsim, the server usually still handles it.
"""

from __future__ import annotations

import importlib
from typing import Any

from . import _notices
from ._channel import Call, Channel, Future, MultiCallable, ReadyFuture
from ._context import ServicerContext
from ._handlers import (
    GenericRpcHandler,
    HandlerCallDetails,
    RpcMethodHandler,
    ServiceRpcHandler,
    method_handlers_generic_handler,
    stream_stream_rpc_method_handler,
    stream_unary_rpc_method_handler,
    unary_stream_rpc_method_handler,
    unary_unary_rpc_method_handler,
)
from ._server import Server
from ._values import ChannelConnectivity, Compression, FutureCancelledError, FutureTimeoutError, RpcError, StatusCode

__all__ = [
    "Call", "Channel", "ChannelConnectivity", "Compression", "Future", "FutureCancelledError", "FutureTimeoutError",
    "GenericRpcHandler", "HandlerCallDetails", "RpcError", "RpcMethodHandler", "Server", "ServiceRpcHandler",
    "ServicerContext", "Status", "StatusCode", "channel_ready_future", "insecure_channel",
    "method_handlers_generic_handler", "server", "stream_stream_rpc_method_handler", "stream_unary_rpc_method_handler",
    "unary_stream_rpc_method_handler", "unary_unary_rpc_method_handler",
]  # fmt: skip

__version__ = "1.71.0"
"""The release of grpcio that this package imitates."""

insecure_channel = Channel
channel_ready_future = ReadyFuture
server = Server
RpcContext = Call
UnaryUnaryMultiCallable = UnaryStreamMultiCallable = MultiCallable
StreamUnaryMultiCallable = StreamStreamMultiCallable = MultiCallable


class Status:
    """The base class for the argument of `abort_with_status`, which has `code`, `details` and `trailing_metadata`."""


def __getattr__(name: str) -> Any:
    if name in ("aio", "experimental"):  # on demand, because loading asyncio is slow
        return importlib.import_module("." + name, __name__)
    return _notices.missing_name(__name__, name)
