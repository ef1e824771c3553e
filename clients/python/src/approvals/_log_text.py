"""Prepares another person's text for a job's log."""

import re
import unicodedata

_UNPRINTABLE = frozenset(["Cc", "Cf", "Zl", "Zp"])
_JOINERS = "\u200c\u200d"

# CI systems obey commands such as ##vso[task.complete] anywhere in a line.
_COMMAND_START = re.compile(r"##(?=[A-Za-z]*\[)")


def log_line(text: str) -> str:
    """One line without control characters or CI commands."""
    return _COMMAND_START.sub("## ", "".join(map(_show, text)))


def _show(character: str) -> str:
    is_unprintable = unicodedata.category(character) in _UNPRINTABLE
    if is_unprintable and character not in _JOINERS:
        return f"[U+{ord(character):04X}]"
    return character
