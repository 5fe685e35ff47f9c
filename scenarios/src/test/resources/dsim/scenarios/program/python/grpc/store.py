"""A server or a client with the stubs that are generated from store.proto."""

import sys
from concurrent.futures import ThreadPoolExecutor

import grpc
from store_pb2 import Entry, Receipt
from store_pb2_grpc import StoreServicer, StoreStub, add_StoreServicer_to_server


class Store(StoreServicer):
    def Put(self, request, context):
        return Receipt(stored=request.clock["a"] > request.clock["b"])


if sys.argv[1] == "server":
    server = grpc.server(ThreadPoolExecutor(2))
    add_StoreServicer_to_server(Store(), server)
    server.add_insecure_port("[::]:50051")
    server.start()
    server.wait_for_termination()
else:
    entry = Entry(type=Entry.ADD, clock={"b": 2, "a": 1}, seen=[Receipt(stored=True)])
    StoreStub(grpc.insecure_channel("server:50051")).Put(entry, wait_for_ready=True)
