"""Clients and servers with `grpc.aio`."""

import asyncio

import grpc
from probing import LONG, SHORT, describe, method, service, unary


async def probe(name, action, details=True):
    try:
        print(f"{name}: {await action()}")
    except (Exception, asyncio.CancelledError) as error:
        print(f"{name}: {describe(error, details)}")


async def abort(request, context):
    await context.abort(grpc.StatusCode.NOT_FOUND, "no")


async def coded(request, context):
    context.set_code(grpc.StatusCode.ABORTED)
    context.set_details("later")


async def fail(request, context):
    raise KeyError("x")


async def nothing(request, context):
    pass


async def reflect(request, context):
    await context.send_initial_metadata((("k", dict(context.invocation_metadata())["k"]),))
    context.set_trailing_metadata((("t", "2"),))
    return str(context.time_remaining()).encode()


async def count(request, context):
    yield b"1"
    yield b"2"
    if request:
        await abort(request, context)


async def join(requests, context):
    return b"+".join([request async for request in requests])


async def upper(_, context):
    while (request := await context.read()) is not grpc.aio.EOF:
        await context.write(request.upper())


async def collect(call):
    return [response async for response in call]


async def words():
    yield b"a"
    yield b"b"


async def probe_unary(channel):
    for name in ("Echo", "abort", "coded", "fail", "Missing"):
        await probe(name, lambda name=name: method(channel, name)(b"x"))
    await probe("no response", lambda: method(channel, "nothing")(b""), details=False)
    await probe("gather", lambda: asyncio.gather(*map(method(channel, "Echo"), (b"1", b"2"))))
    call = method(channel, "reflect")(b"", metadata=grpc.aio.Metadata(("k", "v")))
    print("metadata:", await call, await call.initial_metadata(), (await call.trailing_metadata())["t"])
    print("a finished call:", await call.code(), call.done(), call.cancel(), await call)


async def probe_streams(channel):
    await probe("responses", lambda: collect(channel.unary_stream("/s/count")(b"")))
    await probe("aborted responses", lambda: collect(channel.unary_stream("/s/count")(b"abort")))
    await probe("requests", lambda: channel.stream_unary("/s/join")(words()))
    await probe("a list of requests", lambda: channel.stream_unary("/s/join")([b"c", b"d"]))
    await probe("both ways", lambda: collect(channel.stream_stream("/s/upper")(words())))
    call = channel.stream_stream("/s/upper")()
    await call.write(b"x")
    await probe("a dialogue", call.read)
    await call.done_writing()
    await probe("its end", call.read)
    await probe("a late write", lambda: call.write(b"y"))


async def main():
    events = asyncio.Queue()

    async def hang(request, context):
        events.put_nowait("began")
        try:
            await asyncio.sleep(LONG)
        except asyncio.CancelledError:
            events.put_nowait("cancelled")
            raise

    methods = {function.__name__: unary(function) for function in (abort, coded, fail, nothing, reflect, hang)}
    methods["count"] = grpc.unary_stream_rpc_method_handler(count)
    methods["join"] = grpc.stream_unary_rpc_method_handler(join)
    methods["upper"] = grpc.stream_stream_rpc_method_handler(upper)
    server = grpc.aio.server(handlers=[service(methods)])
    target = f"127.0.0.1:{server.add_insecure_port('127.0.0.1:0')}"
    await server.start()
    async with grpc.aio.insecure_channel(target) as channel:
        print("states:", channel.get_state(), await channel.channel_ready(), channel.get_state())
        await probe_unary(channel)
        await probe_streams(channel)
        call = method(channel, "hang")(b"")
        await events.get()
        await probe("wait_for", lambda: asyncio.wait_for(call, SHORT))
        print("its call and handler:", call.cancelled(), await call.code(), await events.get())
        await probe("a deadline", lambda: method(channel, "hang")(b"", timeout=SHORT), details=False)
        call = method(channel, "hang")(b"")
    await probe("closing during a call", lambda: call)
    await probe("a closed channel", lambda: method(channel, "Echo")(b""))
    await probe("a running server", lambda: server.wait_for_termination(SHORT))
    await server.stop(None)
    async with grpc.aio.insecure_channel(target) as channel:
        await probe("a stopped server", lambda: method(channel, "Echo")(b""), details=False)


asyncio.run(main())
