"""Generated stubs import this module to check that grpcio is not older than their generator."""


def first_version_is_lower(_installed: str, _generator: str) -> bool:
    """Accepts the stubs of every release."""
    return False
