"""The client's connection to one target, which it opens on demand and retries with exponential back-off."""

from __future__ import annotations

import itertools
import os
import random
import socket
from typing import Protocol

from dsim_shim import reports

from . import _notices, _reactor
from ._connection import Connection
from ._frames import Frame
from ._keep_alive import keep_alive
from ._settings import Options, parse_target
from ._values import ChannelConnectivity, Outcome, Pairs, StatusCode

_BACKOFF_FACTOR = 1.6
_JITTER = 0.2

_shared: dict[str, Subchannel] = {}


class RunningCall(Protocol):
    """The part of a call that its channel uses."""

    lease: Lease | None

    def on_connectivity(self) -> None: ...

    def on_frame(self, frame: Frame) -> None: ...

    def cancel(self) -> bool: ...

    def abort(self, outcome: Outcome) -> None: ...


class Subchannel:
    """As in grpcio, all channels with the same target and options share one subchannel, and so its back-off."""

    def __init__(self, target: str, options: Options) -> None:
        self._target = target
        self._address = parse_target(target)
        self._place = reports.here()
        self._backoff = options.first_backoff
        self._retry_at = 0.0
        self._jitter = random.Random()
        self.options = options
        self.state = ChannelConnectivity.IDLE
        self.connection: Connection | None = None
        self.failure = Outcome(StatusCode.UNAVAILABLE)
        self.calls: dict[int, RunningCall] = {}
        self.numbers = itertools.count(1)
        self.users = 0

    def connect(self) -> None:
        _reactor.start()
        if self.state is ChannelConnectivity.IDLE:
            self.state = ChannelConnectivity.CONNECTING
            self._attempt()

    def _attempt(self) -> None:
        if not self.users:
            return
        self._retry_at = _reactor.now() + self._backoff * self._jitter.uniform(1 - _JITTER, 1 + _JITTER)
        self._backoff = min(self._backoff * _BACKOFF_FACTOR, self.options.longest_backoff)
        try:
            stream = self._open_socket()
        except socket.gaierror:
            self._back_off(f"DNS resolution failed for {self._target}")
        except OSError as error:
            self._on_end(str(error.strerror))
        else:
            self.connection = Connection(stream, self._place, self._on_frame, self._on_end)
            self._await_greeting(self.connection)

    def _open_socket(self) -> socket.socket:
        if not self._address:
            raise socket.gaierror
        stream = socket.socket()
        stream.setblocking(False)
        stream.connect_ex(self._address)
        return stream

    def _await_greeting(self, connection: Connection) -> None:
        def is_settled() -> bool:
            return connection.is_closed or self.state is ChannelConnectivity.READY

        def settle() -> None:
            if is_settled():
                keep_alive(connection, self.options, lambda: self.calls)
            else:
                connection.abort("Timeout occurred")

        _reactor.when(is_settled, settle, max(self._retry_at, _reactor.now() + self.options.connect_timeout))

    def _on_frame(self, frame: Frame) -> None:
        if not frame.call:
            self._backoff = self.options.first_backoff
            self._enter(ChannelConnectivity.READY)
        elif call := self.calls.get(frame.call):
            call.on_frame(frame)

    def _on_end(self, reason: str) -> None:
        self.connection = None
        if self.state is ChannelConnectivity.READY:
            self.state = ChannelConnectivity.IDLE
            for call in list(self.calls.values()):
                call.abort(Outcome(StatusCode.UNAVAILABLE, reason))
        else:
            cause = f"{self._target}: Failed to connect to remote host: {reason}"
            self._back_off("failed to connect to all addresses; last error: UNKNOWN: " + cause)

    def _back_off(self, details: str) -> None:
        self.failure = Outcome(StatusCode.UNAVAILABLE, details)
        self._enter(ChannelConnectivity.TRANSIENT_FAILURE)
        _reactor.when(lambda: not self.users, self._attempt, self._retry_at)

    def _enter(self, state: ChannelConnectivity) -> None:
        self.state = state
        for call in list(self.calls.values()):
            call.on_connectivity()

    def disconnect(self) -> None:
        if self.connection:
            self.connection.abort("Channel closed!")


class Lease:
    """One channel's use of a subchannel. It ends when the channel is closed, or is dropped with its stubs and calls."""

    is_closed = True  # for the finalizer, if the constructor fails

    def __init__(self, target: str, given: Pairs) -> None:
        _notices.announce()
        _reactor.start()
        options = Options(given)
        self._key = repr((os.getpid(), target, sorted(options.given.items())))
        self.subchannel = _shared.get(self._key) or Subchannel(target, options)
        if options.shares_connection:
            _shared[self._key] = self.subchannel
        self.subchannel.users += 1
        self.callbacks = _reactor.Callbacks()
        self.is_closed = False

    def state(self) -> ChannelConnectivity:
        return ChannelConnectivity.SHUTDOWN if self.is_closed else self.subchannel.state

    def calls(self) -> list[RunningCall]:
        return [call for call in self.subchannel.calls.values() if call.lease is self]

    def close(self) -> None:
        if self.is_closed:
            return
        self.is_closed = True
        for call in self.calls():
            call.abort(Outcome(StatusCode.CANCELLED, "Channel closed!"))
        self.subchannel.users -= 1
        if not self.subchannel.users:
            _shared.pop(self._key, None)
            _reactor.after(0, self.subchannel.disconnect)

    __del__ = close
