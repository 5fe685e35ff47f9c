"""Two threads at one file of a socket."""

import socket
import threading
import time

for mode in ("r", "rw"):
    with socket.create_server(("127.0.0.1", 0)) as listener:
        client = socket.create_connection(listener.getsockname())
        server, _ = listener.accept()
    file = client.makefile(mode)
    lines: list[str] = []
    reader = threading.Thread(target=lines.extend, args=[file])
    reader.start()
    server.sendall(b"first\n")
    while not lines:
        time.sleep(0.01)
    time.sleep(0.3)
    threading.Timer(0.05, server.close).start()
    file.close()
    reader.join()
    print(mode, lines, server.fileno())
