"""The server for programs with threads. Handlers run in the program's own pool, so a full pool delays calls."""

from __future__ import annotations

import functools
import threading
import weakref
from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import Executor
from typing import Any

from dsim_shim import reports, scheduler

from . import _notices, _reactor
from ._context import ServicerContext
from ._dispatcher import Dispatcher
from ._handlers import GenericRpcHandler, RpcMethodHandler, ServiceRpcHandler, behavior_of
from ._server_call import ServerCall
from ._values import Pairs

_DROPPED_SECONDS = 1
"""grpcio stops a server about this long after the program has dropped its last reference to the server."""


class _Requests(Iterator[Any]):
    def __init__(self, call: ServerCall) -> None:
        self._call = call

    def __next__(self) -> Any:
        scheduler.wait(self._call.may_read)
        if (request := self._call.read()) is None:
            raise StopIteration
        return request

    next = __next__


def serve(call: ServerCall, callbacks: _reactor.Callbacks) -> None:
    """Runs the handler of a call in the current thread."""
    activity = "calling application"
    try:
        requests = _Requests(call)
        argument = requests if call.handler.request_streaming else next(requests)
        result = behavior_of(call.handler)(argument, ServicerContext(call, callbacks))
        if call.handler.response_streaming:
            activity = "iterating responses"
            while not call.is_done() and (response := next(result, None)) is not None:
                call.write(response)
                scheduler.wait(call.may_write)
        call.on_return(result)
    except Exception as error:
        call.on_exception(error, f"Exception {activity}: {error}")


def _submit(pool: Executor, callbacks: _reactor.Callbacks, call: ServerCall) -> None:
    try:
        pool.submit(serve, call, callbacks)
    except RuntimeError:
        _notices.warn("a gRPC server cannot answer, because its thread pool is shut down or the main thread has ended")
    except Exception as error:  # the program has not passed a working pool
        reports.exception(error)


class BaseServer:
    """The methods that are the same for threads and for `grpc.aio`."""

    _state = _notices.private_attribute("_state")

    def __init__(
        self,
        handlers: Iterable[GenericRpcHandler] | None = None,
        interceptors: object = None,
        options: Pairs = None,
        maximum_concurrent_rpcs: int | None = None,
        compression: object = None,
        xds: bool = False,
    ) -> None:
        _notices.refuse_interceptors(interceptors)
        if xds:
            reports.unsupported("a gRPC server with xDS")
        self._dispatcher = Dispatcher(options, maximum_concurrent_rpcs)
        self._callbacks = _reactor.Callbacks()
        self.add_generic_rpc_handlers(handlers or ())

    def add_generic_rpc_handlers(self, generic_rpc_handlers: Iterable[GenericRpcHandler]) -> None:
        self._dispatcher.services.extend(generic_rpc_handlers)

    def add_registered_method_handlers(
        self, service_name: str, method_handlers: Mapping[str, RpcMethodHandler]
    ) -> None:
        self._dispatcher.services.insert(0, ServiceRpcHandler(service_name, method_handlers))

    def add_insecure_port(self, address: str) -> int:
        return self._dispatcher.listen(address)

    add_secure_port = reports.refusal("gRPC with TLS (add_secure_port)")


class Server(BaseServer):
    def __init__(self, thread_pool: Executor, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self._pool = thread_pool

    def start(self) -> None:
        self._dispatcher.start(functools.partial(_submit, self._pool, self._callbacks))
        stop = functools.partial(self._dispatcher.stop, _reactor.NEVER)
        weakref.finalize(self, _reactor.after, _DROPPED_SECONDS, stop)

    def stop(self, grace: float | None) -> threading.Event:
        stopped = threading.Event()
        self._dispatcher.stop(grace)
        _reactor.when(self._dispatcher.has_stopped, stopped.set)
        if grace is None:
            stopped.wait()
        return stopped

    def wait_for_termination(self, timeout: float | None = None) -> bool:
        """Returns whether the wait has timed out."""
        return not scheduler.wait(self._dispatcher.has_stopped, timeout)


# Programs annotate their functions with these private names of grpcio.
_Server = Server
_Context = ServicerContext
