"""Channels and servers of `grpc.aio` that are created outside the event loop that uses them."""

import asyncio

import grpc
from probing import method, probe, serve

server, target = serve()


async def wait_for(action):
    return await action()


async def connect():
    return grpc.aio.insecure_channel(target)


def echo():
    return method(channel, "Echo")(b"hello")


loop = asyncio.new_event_loop()
asyncio.set_event_loop(loop)
channel, unused, early = grpc.aio.insecure_channel(target), grpc.aio.insecure_channel(target), grpc.aio.server()
probe("a call in the loop of the channel", lambda: loop.run_until_complete(wait_for(echo)))
probe("a call in another loop", lambda: asyncio.run(wait_for(echo)))
probe("closing in another loop", lambda: asyncio.run(unused.close()))
probe("a server in another loop", lambda: asyncio.run(early.start()))
probe("a channel without a loop", lambda: grpc.aio.insecure_channel(target))
channel = asyncio.run(connect())
probe("a call after the loop has closed", lambda: asyncio.run(wait_for(echo)))
