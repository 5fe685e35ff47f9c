import asyncio
import http.client
import http.server
import socketserver
import threading
import xmlrpc.client
import xmlrpc.server


def serve(server):
    threading.Thread(target=server.serve_forever, args=(0.05,)).start()
    return server


class Page(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class Upper(socketserver.DatagramRequestHandler):
    def handle(self):
        self.wfile.write(self.rfile.read().upper())


web = serve(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Page))
client = http.client.HTTPConnection(*web.server_address)
client.request("GET", "/servers.py")
print(client.getresponse().read()[:14])
rpc = serve(xmlrpc.server.SimpleXMLRPCServer(("127.0.0.1", 0), logRequests=False))
rpc.register_function(pow)
print(xmlrpc.client.ServerProxy(f"http://127.0.0.1:{rpc.server_address[1]}").pow(2, 10))
udp = serve(socketserver.ThreadingUDPServer(("127.0.0.1", 0), Upper))


async def echo(reader, writer):
    writer.writelines([b"echo ", await reader.read()])
    await writer.drain()
    writer.close()


async def ask(port, text):
    reader, writer = await asyncio.open_connection("localhost", port)
    writer.write(text)
    writer.write_eof()
    answer = await reader.read()
    writer.close()
    await writer.wait_closed()
    return answer


async def main():
    loop = asyncio.get_running_loop()
    async with await asyncio.start_server(echo, "127.0.0.1", 0) as server:
        port = server.sockets[0].getsockname()[1]
        print(await asyncio.gather(ask(port, b"a"), ask(port, b"b")))
    answer = loop.create_future()

    class Client(asyncio.DatagramProtocol):
        def datagram_received(self, data, _):
            answer.set_result(data)

    transport, _ = await loop.create_datagram_endpoint(Client, remote_addr=udp.server_address)
    transport.sendto(b"datagram")
    print(await answer, await asyncio.to_thread(sum, [1, 2]))
    try:
        await asyncio.wait_for(asyncio.sleep(60), 0.05)
    except asyncio.TimeoutError:
        print("timed out")


asyncio.run(main())
for each in (web, rpc, udp):
    each.shutdown()
    each.server_close()
