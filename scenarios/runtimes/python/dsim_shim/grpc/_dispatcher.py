"""The sockets of a server. The dispatcher accepts connections, finds the handler of each call, and shuts down."""

from __future__ import annotations

import socket
from collections.abc import Callable

from dsim_shim import endpoints, reports

from . import _notices, _reactor
from ._connection import Connection
from ._frames import Frame
from ._handlers import GenericRpcHandler, HandlerCallDetails
from ._keep_alive import keep_alive
from ._server_call import ServerCall
from ._settings import Options, parse_target
from ._values import Outcome, Pairs, StatusCode

_ACCEPT_RETRY_SECONDS = 1


class Dispatcher:
    def __init__(self, options: Pairs, calls_max: int | None) -> None:
        _notices.announce()
        _reactor.start()
        self._calls_max = calls_max
        self._listeners: list[socket.socket] = []
        self._run_handler: Callable[[ServerCall], object] | None = None
        self._is_stopping = False
        self.options = Options(options)
        self.place = reports.here()
        self.services: list[GenericRpcHandler] = []
        self.clients: list[_Client] = []

    def listen(self, target: str) -> int:
        failure = RuntimeError(
            f"Failed to bind to address {target}; "
            "set GRPC_VERBOSITY=debug environment variable to see detailed error message."
        )
        if not (address := parse_target(target)):
            raise failure
        try:
            listener = socket.create_server(address, reuse_port=self.options.reuses_port)
        except OSError:
            raise failure from None
        self._listeners.append(listener)
        return int(listener.getsockname()[1])

    def start(self, run_handler: Callable[[ServerCall], object]) -> None:
        """`run_handler` passes a call to a thread pool or an event loop."""
        if self._run_handler:
            raise ValueError("Cannot start already-started server!")
        _reactor.start()
        self._run_handler = run_handler
        for listener in self._listeners:
            self._await_client(listener)

    def _await_client(self, listener: socket.socket) -> None:
        if not self._is_stopping:
            endpoint = endpoints.lookup(listener.fileno())
            _reactor.when(lambda: self._is_stopping or endpoint.backlog, lambda: self._accept(listener))

    def _accept(self, listener: socket.socket) -> None:
        if self._is_stopping:
            return
        try:
            stream, (host, port) = listener.accept()
        except OSError:  # the process has no free descriptor
            _reactor.after(_ACCEPT_RETRY_SECONDS, lambda: self._await_client(listener))
        else:
            self.clients.append(_Client(self, stream, f"ipv4:{host}:{port}"))
            self._await_client(listener)

    def admit(self, call: ServerCall) -> None:
        details = HandlerCallDetails(call.path, call.metadata)
        try:
            handler = next(filter(None, (service.service(details) for service in self.services)), None)
        except Exception as error:
            call.on_exception(error, "Error in service handler!")
            return
        if self._is_stopping or not self._run_handler:
            call.end(Outcome(StatusCode.UNAVAILABLE, "Server is shutting down"))
        elif not handler:
            call.end(Outcome(StatusCode.UNIMPLEMENTED, "Method not found!"))
        elif self._calls_max is not None and self._running_calls() > self._calls_max:
            call.end(Outcome(StatusCode.RESOURCE_EXHAUSTED, "Concurrent RPC limit exceeded!"))
        else:
            call.handler = handler
            self._run_handler(call)

    def _running_calls(self) -> int:
        return sum(client.running_calls() for client in self.clients)

    def stop(self, grace: float | None) -> None:
        """Closes the ports now, and each connection when its calls have ended or the grace period is over."""
        self._is_stopping = True
        for listener in self._listeners:
            listener.close()
        for client in self.clients:
            _reactor.when(client.is_idle, client.close, _reactor.deadline_after(grace or 0))

    def has_stopped(self) -> bool:
        return self._is_stopping and not self.clients


class _Client:
    """An accepted connection and its calls."""

    def __init__(self, dispatcher: Dispatcher, stream: socket.socket, peer: str) -> None:
        self._dispatcher = dispatcher
        self._peer = peer
        self._calls: dict[int, ServerCall] = {}
        self._connection = Connection(stream, dispatcher.place, self._on_frame, self._on_end)
        # Like the SETTINGS frame of HTTP/2, this shows that the server runs. A paused server accepts connections too.
        self._connection.send(Frame(0), "GrpcReady")
        keep_alive(self._connection, dispatcher.options, self.running_calls)

    def _on_frame(self, frame: Frame) -> None:
        if frame.path:
            self._open(frame)
        elif call := self._calls.get(frame.call):
            call.on_frame(frame)

    def _open(self, frame: Frame) -> None:
        call = self._calls[frame.call] = ServerCall(frame, self._connection, self._peer, self._dispatcher.options)
        _reactor.when(call.is_done, lambda: self._calls.pop(frame.call).cancel(), call.deadline)
        call.on_frame(frame)
        self._dispatcher.admit(call)

    def _on_end(self, _reason: str) -> None:
        self._dispatcher.clients.remove(self)
        for call in self._calls.values():
            call.cancel()

    def running_calls(self) -> int:
        return sum(not call.is_done() for call in self._calls.values())

    def is_idle(self) -> bool:
        return not self.running_calls() and self._connection.is_flushed()

    def close(self) -> None:
        self._connection.abort("Server stopped")
