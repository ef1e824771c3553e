"""Lets a program start or collect an approval that its gate has used.

`gate.ask` and a later `collect` or `start` are the same use, so the first such
call repeats the gate's key. That key is random and never leaves the process.
"""

import contextlib
import os
import threading
import uuid
from typing import Dict, Iterator, Optional

# Forgetting an approval is safe, because its next use then fails.
_MOST_APPROVALS = 10_000


class _Offer:
    def __init__(self, collector: str) -> None:
        self.collector = collector
        self.taken_by: Optional[str] = None


class Handover:
    """The keys with which the gates of this process have collected."""

    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        self._lock = threading.Lock()
        self._offers: Dict[str, _Offer] = {}

    def offer(self, id: str, collector: str) -> None:
        with self._lock:
            self._offers[id] = _Offer(collector)
            if len(self._offers) > _MOST_APPROVALS:
                del self._offers[next(iter(self._offers))]

    def key_for(self, id: str, key: Optional[str]) -> str:
        """The gate's key for the first call and its retries, or else `key`."""
        key = key or uuid.uuid4().hex
        with self._lock:
            offer = self._offers.get(id)
            if offer is None or offer.taken_by not in (None, key):
                return key
            offer.taken_by = key
            return offer.collector

    @contextlib.contextmanager
    def lend(self, id: str, key: Optional[str]) -> Iterator[str]:
        """Like `key_for`, but a failed call without a key can be repeated."""
        own = key or uuid.uuid4().hex
        try:
            yield self.key_for(id, own)
        except BaseException:
            if key is None:
                self._give_back(id, own)
            raise

    def _give_back(self, id: str, key: str) -> None:
        with self._lock:
            offer = self._offers.get(id)
            if offer is not None and offer.taken_by == key:
                offer.taken_by = None


handover = Handover()

# A forked process must not use the approvals of its parent.
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=handover.reset)
