"""The approvals whose actions are running around the current call.

The server needs them so that a nested request does not wait for the action
that contains it.
"""

import contextlib
import contextvars
import os
import re
from typing import Iterator, Optional, Tuple

_MOST_IDS = 32
_ID = re.compile("[0-9A-Za-z-]{1,36}")

_calls: "contextvars.ContextVar[Tuple[str, ...]]" = contextvars.ContextVar(
    "approvals.enclosing", default=()
)


@contextlib.contextmanager
def enclosed_by(id: str) -> Iterator[None]:
    token = _calls.set((*_calls.get(), id))
    try:
        yield
    finally:
        _calls.reset(token)


def enclosing_header() -> Optional[str]:
    """The value of `Enclosing-Approvals`, outermost first."""
    inherited = os.environ.get("APPROVALS_ENCLOSING_IDS", "").split(",")
    parent = os.environ.get("APPROVALS_ID", "")
    values = map(str.strip, [*inherited, parent, *_calls.get()])
    ids = [value for value in values if _ID.fullmatch(value)]
    return ", ".join(ids[:_MOST_IDS]) or None
