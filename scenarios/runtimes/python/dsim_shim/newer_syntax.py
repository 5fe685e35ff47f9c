"""Tells whether a syntax error is due only to the f-strings that Python 3.12 has made legal (PEP 701).

A field of such a string may contain any expression: also the string's own quotes, backslashes, comments and line ends.
"""

from __future__ import annotations

import re
import sys

_TOKEN = r"""(?P<prefix>\b[rRbBuUfF]{1,2})?(?P<quote>'{3}|"{3}|'|")|#.*|\w+|[!=<>]=|[\s\S]"""


def explains_error(source: str) -> bool:
    """Whether this Python refuses the source, but accepts it once each field of an f-string is compiled by itself."""
    if sys.version_info >= (3, 12) or _compiles(source):
        return False
    try:
        return _compiles(_Scanner(source).code(until=()))
    except (SyntaxError, RecursionError):
        return False


def _compiles(source: str) -> bool:
    try:
        compile(source, "<source>", "exec", dont_inherit=True)
    except (SyntaxError, ValueError):
        return False
    return True


class _Scanner:
    """Copies source code without its comments, and with empty f-strings. A malformed string raises SyntaxError."""

    def __init__(self, source: str) -> None:
        self._source, self._at = source, 0

    def _take(self, pattern: str) -> re.Match[str] | None:
        found = re.compile(pattern).match(self._source, self._at)
        self._at = found.end() if found else self._at
        return found

    def code(self, until: tuple[str, ...]) -> str:
        """Reads to the end, or up to one of these tokens outside all brackets."""
        parts, depth = [], 0
        while token := self._take(_TOKEN):
            if depth == 0 and token[0] in until:
                self._at = token.start()
                break
            depth += (token[0] in "([{") - (token[0] in ")]}")
            if token["quote"]:
                is_formatted = "f" in (token["prefix"] or "").lower()
                self._text(token["quote"], is_formatted)
                parts.append('u"" ' if is_formatted else self._source[token.start() : self._at])
            elif not token[0].startswith("#"):
                parts.append(token[0])
        return "".join(parts)

    def _text(self, quote: str, is_formatted: bool) -> None:
        line_end = "\n" if len(quote) == 1 else ""
        if is_formatted:
            character = r"\{\{|\}\}|\\N\{[\w -]+\}|\\[^{}]|[^{}" + line_end + "]"
        else:
            character = r"\\[\s\S]|[^\\" + line_end + "]"
        while not self._take(quote):
            if not self._take(character):
                self._field()

    def _field(self) -> None:
        expression = self.code(until=("=", "!", ":", "}")) if self._take(r"\{") else ""
        if not expression.strip() or not _compiles(f"async def _(): ({expression})"):
            raise SyntaxError
        self._take(r"(=\s*)?(![rsa]\s*)?")
        if self._take(":"):
            while self._take(r"[^{}\n]*(?=\{)"):
                self._field()
            self._take(r"[^{}\n]*")
        if not self._take(r"\}"):
            raise SyntaxError
