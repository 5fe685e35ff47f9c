"""The four kinds of calls, with status codes, metadata, deadlines and futures."""

import queue
import threading

import grpc
from probing import LONG, SHORT, held, method, probe, serve, unary


def coded(request, context):
    context.set_code(grpc.StatusCode.NOT_FOUND)
    context.set_details("no such key")
    return request or None


def reflect(request, context):
    context.send_initial_metadata([each for each in context.invocation_metadata() if each.key != "user-agent"])
    context.set_trailing_metadata([("t", "2")])
    return f"{0 < context.time_remaining() < 2 * LONG} {context.peer().rpartition(':')[0]}".encode()


def count(request, context):
    yield from (b"1", b"", b"3")
    if request == b"abort":
        context.abort(grpc.StatusCode.DATA_LOSS, "gone")
    if request == b"raise":
        raise KeyError("x")


def drain(call):
    responses = []
    try:
        responses.extend(call)
    except grpc.RpcError as error:
        responses.append(error.details())
    return responses, call.code()


def broken_requests():
    yield b"a"
    raise KeyError


METHODS = {
    "Coded": unary(coded),
    "Reflect": unary(reflect),
    "Raise": unary(lambda *_: {}["key"]),
    "None": unary(lambda *_: None),
    "Big": unary(lambda *_: bytes(5 << 20)),
    "Abort": unary(lambda _, context: context.abort(grpc.StatusCode.ABORTED, "no")),
    "AbortOk": unary(lambda _, context: context.abort(grpc.StatusCode.OK, "no")),
    "Unreadable": grpc.unary_unary_rpc_method_handler(lambda *_: b"", request_deserializer=int),
    "Count": grpc.unary_stream_rpc_method_handler(count),
    "Join": grpc.stream_unary_rpc_method_handler(lambda requests, _: b"+".join(requests)),
    "Upper": grpc.stream_stream_rpc_method_handler(lambda requests, _: map(bytes.upper, requests)),
}
server, target = serve(METHODS)
channel = grpc.insecure_channel(target)
echo = method(channel, "Echo")

for name in ("Echo", "Coded", "Raise", "None", "Abort", "AbortOk", "Unreadable", "Missing"):
    probe(name, lambda name=name: method(channel, name)(b"x"))
probe("a code and no response", lambda: method(channel, "Coded")(b""))
probe("an empty message", lambda: echo(request=b""))
probe("a request of the wrong type", lambda: echo(7))
probe("an unreadable response", lambda: channel.unary_unary("/s/Echo", response_deserializer=int)(b"x"))
probe("a large message", lambda: len(echo(bytes(200_000), compression=grpc.Compression.Gzip)))
probe("too large a response", lambda: method(channel, "Big")(b""), details=False)
probe("the text of an error", lambda: str(method(channel, "Abort").future(b"").exception()).splitlines()[:3])
probe("a misspelt name", lambda: grpc.RPCError)
try:
    method(channel, "Abort")(b"")
except grpc.RpcError as error:
    print("the parts of an error:", error.args[0].code, error.args[0].details, error.exception() is error)
    probe("the result of an error", error.result)

response, call = method(channel, "Reflect").with_call(b"", LONG, [("k", "v"), ("k-bin", b"\xff")])
probe("metadata", lambda: (response, dict(call.initial_metadata()), dict(call.trailing_metadata())))
probe("an invalid key", lambda: echo(b"", metadata=[("Key", "v")]))
probe("an invalid value", lambda: echo(b"", metadata=[("key", 1)]))

probe("a deadline", lambda: method(channel, "Outlast")(b"", timeout=SHORT), details=False)
probe("a past deadline", lambda: method(channel, "Outlast")(b"", timeout=-1), details=False)
probe("a future's deadline", lambda: method(channel, "Outlast").future(b"", timeout=SHORT).exception().code())

future, finished = method(channel, "Hold").future(b""), queue.Queue()
future.add_done_callback(finished.put)
probe("a result too early", lambda: future.result(SHORT))
probe("a running future", lambda: (future.running(), future.done(), future.time_remaining()))
held.get()[1].set()
probe("a finished future", lambda: (future.result(), future.code(), finished.get() is future, future.cancel()))

for is_dropped in (False, True):
    future, ended = method(channel, "Hold").future(b""), threading.Event()
    context, release = held.get()
    context.add_callback(ended.set)
    if not is_dropped:
        print("cancel:", future.cancel(), future.cancelled(), future.code(), future.details())
        probe("a cancelled result", future.result)
    future = None
    print(f"the handler of a {'dropped' if is_dropped else 'cancelled'} call:", ended.wait(LONG), context.is_active())
    release.set()

for request in (b"end", b"abort", b"raise"):
    print(f"responses until {request.decode()}:", drain(channel.unary_stream("/s/Count")(request)))
unread = channel.unary_stream("/s/Count")(b"end")
probe("the end of an unread stream", lambda: unread.exception(SHORT))
probe("an unread stream", lambda: (unread.is_active(), unread.done(), drain(unread), unread.done()))
join = channel.stream_unary("/s/Join")
probe("requests", lambda: join(iter([b"a", b"", b"b"])))
probe("no requests", lambda: join.future(request_iterator=iter([])).result())
probe("broken requests", lambda: join(broken_requests()))
probe("a list of requests", lambda: join([b"a"]))
requests = queue.Queue()
dialogue = channel.stream_stream("/s/Upper")(iter(requests.get, None))
probe("a dialogue", lambda: [requests.put(word) or next(dialogue) for word in (b"a", b"b")])
probe("a cancelled stream", lambda: (dialogue.cancel(), drain(dialogue)))
requests.put(None)
channel.close()
server.stop(None)
