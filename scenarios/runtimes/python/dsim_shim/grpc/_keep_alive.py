"""Pings the peer of a silent connection, and ends the connection if nothing comes back."""

from __future__ import annotations

from . import _reactor
from ._connection import Connection
from ._frames import PING
from ._settings import Options


def keep_alive(connection: Connection, options: Options, has_calls: _reactor.Condition) -> None:
    """Watches a connection until it is closed, if the options ask for that."""

    def await_silence(since: float) -> None:
        if not connection.is_closed:
            _reactor.when(lambda: connection.is_closed, lambda: ping(since), since + options.ping_after)

    def ping(silent_since: float) -> None:
        reads = connection.reads
        if connection.heard_at > silent_since:
            await_silence(connection.heard_at)
        elif has_calls() or options.pings_without_calls:
            connection.send(PING, "GrpcPing")
            deadline = _reactor.deadline_after(options.ping_timeout)
            _reactor.when(lambda: connection.is_closed or connection.reads > reads, lambda: judge(reads), deadline)
        else:
            _reactor.when(lambda: connection.is_closed or has_calls(), lambda: await_silence(silent_since))

    def judge(reads_before: int) -> None:
        if connection.reads > reads_before:
            await_silence(connection.heard_at)
        else:
            connection.abort("ping timeout")

    if options.ping_after != _reactor.NEVER:
        await_silence(_reactor.now())
