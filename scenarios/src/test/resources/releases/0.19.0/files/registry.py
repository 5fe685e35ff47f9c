"""A helper that takes no part in the election."""

import socket

socket.create_server(("", 1099)).accept()
