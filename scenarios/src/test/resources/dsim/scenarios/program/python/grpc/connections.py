"""Connecting, back-off, the limits of a server, and stopping."""

import queue
import socket

import grpc
from probing import LONG, SHORT, held, method, probe, serve, unary


def echo(channel, **options):
    return method(channel, "Echo")(b"echo", **options)


def hold_call(channel):
    return method(channel, "Hold").future(b""), held.get()[1]


server, target = serve()
channel, states = grpc.insecure_channel(target), queue.Queue()
channel.subscribe(states.put)
probe("a new channel", states.get)
probe("ready", lambda: grpc.channel_ready_future(channel).result(LONG))
probe("a subscriber", lambda: grpc.ChannelConnectivity.READY in iter(states.get, None))
probe("a target with a scheme", lambda: echo(grpc.insecure_channel("ipv4:" + target)))
probe("a second start", server.start)
probe("a running server", lambda: server.wait_for_termination(SHORT))

future, release = hold_call(channel)
stopped = server.stop(LONG)
probe("a graceful stop waits", lambda: stopped.wait(SHORT))
release.set()
probe("a graceful stop", lambda: (future.result(), stopped.wait(LONG), server.wait_for_termination()))
probe("a stopped server", lambda: echo(channel), details=False)
probe("never ready", lambda: grpc.channel_ready_future(channel).result(SHORT))
probe("waiting in vain", lambda: echo(channel, timeout=SHORT, wait_for_ready=True), details=False)

SLOW = [("grpc.initial_reconnect_backoff_ms", LONG * 1000)]
slow = grpc.insecure_channel(target, SLOW)
probe("a refused connection", lambda: echo(slow), details=False)
server, _ = serve(target=target)
probe("back-off hides the new server", lambda: echo(slow), details=False)
probe("from an equal channel too", lambda: echo(grpc.insecure_channel(target, SLOW)), details=False)
OWN = [*SLOW, ("grpc.use_local_subchannel_pool", 1)]
probe("not with its own pool", lambda: echo(grpc.insecure_channel(target, OWN)))
probe("wait_for_ready", lambda: echo(channel, wait_for_ready=True))

future, release = hold_call(channel)
server.stop(0)
probe("a sudden stop", lambda: future.code() in (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.CANCELLED))
release.set()

ran = []
server, target = serve({"Note": unary(lambda request, _: ran.append(request) or b"")}, workers=1)
channel = grpc.insecure_channel(target)
future, release = hold_call(channel)
probe("a full pool", lambda: (method(channel, "Note").future(b"", timeout=SHORT).code(), ran))
channel.close()
probe("closing during a call", future.result)
probe("a closed channel", lambda: echo(channel))
release.set()

server, target = serve(maximum_concurrent_rpcs=1)
future, release = hold_call(grpc.insecure_channel(target))
probe("a limit of calls", lambda: echo(grpc.insecure_channel(target)))
release.set()
probe("a call outlives its channel", future.result)

server, target = serve(options=[("grpc.max_receive_message_length", 3)])
probe("too large a request", lambda: echo(grpc.insecure_channel(target)), details=False)
probe("a second server on the port", lambda: serve(target=target)[1] == target)
probe("without SO_REUSEPORT", lambda: serve(target=target, options=[("grpc.so_reuseport", 0)]))

with socket.create_server(("127.0.0.1", 0)) as mute:
    channel = grpc.insecure_channel(f"127.0.0.1:{mute.getsockname()[1]}", [("grpc.min_reconnect_backoff_ms", 100)])
    probe("a mute peer is not ready", lambda: grpc.channel_ready_future(channel).result(SHORT))
    probe("a mute peer", lambda: echo(channel), details=False)
