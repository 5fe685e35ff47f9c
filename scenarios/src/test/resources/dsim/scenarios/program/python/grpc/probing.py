"""The service and the output that the probes share. A probe prints one line, which must be the same with grpcio."""

import queue
import threading
from concurrent.futures import ThreadPoolExecutor

import grpc

SHORT = 0.2
"""A timeout that is meant to expire."""

LONG = 100
"""A timeout that must not expire, even on a busy machine."""

held = queue.Queue()
"""For each call that has reached `hold`: its context, and the event that lets it return."""


def hold(request, context):
    release = threading.Event()
    held.put((context, release))
    release.wait()
    return b"released"


def outlast(request, context):
    ended = threading.Event()
    if context.add_callback(ended.set):
        ended.wait()
    return b"late"


def strict(message):
    return message + b""


def unary(function):
    return grpc.unary_unary_rpc_method_handler(function, response_serializer=strict)


def service(methods=()):
    usual = {"Echo": unary(lambda request, _: request), "Hold": unary(hold), "Outlast": unary(outlast)}
    return grpc.method_handlers_generic_handler("s", {**usual, **dict(methods)})


def serve(methods=(), target="127.0.0.1:0", workers=8, **options):
    server = grpc.server(ThreadPoolExecutor(workers), [service(methods)], **options)
    port = server.add_insecure_port(target)
    server.start()
    return server, f"127.0.0.1:{port}"


def method(channel, name):
    return channel.unary_unary("/s/" + name, request_serializer=strict)


def describe(error, details):
    if isinstance(error, grpc.RpcError):
        return f"{type(error).__name__} {error.code().name} {error.details() if details else ''}".strip()
    return type(error).__name__


def probe(name, action, details=True):
    try:
        print(f"{name}: {action()}")
    except Exception as error:
        print(f"{name}: {describe(error, details)}")
