"""The group coordinator: registers a member and answers with all members. Usage: gcd.py PORT"""

import json
import socketserver
import sys

members: dict[str, int] = {}


class Registration(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        if line := self.rfile.readline():
            request = json.loads(line)
            members[str(request["id"])] = request["port"]
            self.wfile.write(json.dumps({"type": "MEMBERS", "members": members}).encode() + b"\n")


with socketserver.TCPServer(("localhost", int(sys.argv[1])), Registration) as server:
    server.serve_forever()
