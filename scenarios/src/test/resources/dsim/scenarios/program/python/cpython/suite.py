"""Runs tests of the interpreter's own package `test`, each in a forked process.

Usage: suite.py MODULE [SKIPPED]. It leaves out the first SKIPPED tests, and prints "begins ID" and "ends ID OUTCOME".
A refused call ends a simulated run, so the caller starts again behind that test.
"""

import importlib
import os
import signal
import socket
import sys
import unittest

from test import support
from test.support import socket_helper

SECONDS_MAX = 60


def flatten(suite):
    for test in suite:
        yield from flatten(test) if isinstance(test, unittest.TestSuite) else [test]


def outcome(test):
    result = unittest.TestResult()
    unittest.TestSuite([test]).run(result)
    problems = [text.strip().splitlines()[-1] for _, text in result.errors + result.failures]
    return "fails " + problems[0] if problems else "skips" if result.skipped else "passes"


# Importing the tests tries these kinds of sockets, which the simulator refuses.
for name in """PF_CAN PF_RDS AF_ALG AF_QIPCRTR AF_BLUETOOTH AF_TIPC IOCTL_VM_SOCKETS_GET_LOCAL_CID IPPROTO_SCTP
        IPPROTO_UDPLITE""".split():
    vars(socket).pop(name, None)
socket_helper._bind_nix_socket_error = OSError("no Unix sockets")
support.use_resources = ["network"] if sys.argv[1] == "test_socketserver" else []  # it uses loopback only
support.verbose = 0
with open("differences.txt") as differences:
    known = differences.read().splitlines()
module = importlib.import_module("test." + sys.argv[1])
for test in list(flatten(unittest.defaultTestLoader.loadTestsFromModule(module)))[int(sys.argv[2]) :]:
    print("\nbegins", test.id(), flush=True)
    if test.id() in known:
        print("ends", test.id(), "listed")
    elif not os.fork():
        signal.alarm(SECONDS_MAX)
        print("\nends", test.id(), outcome(test), flush=True)
        os._exit(0)
    else:
        os.wait()
