"""Runs an unchanged Python program as a node of dsim. It is no sandbox.

The shim replaces the lowest layer of the standard library before the rest is imported, so that `socket`,
`socketserver`, `selectors`, `queue` and `asyncio` work as they are. Start reading at `server` and `node`.
"""
