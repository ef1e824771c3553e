"""Says why a call waits. Without a log handler, Python prints the warnings."""

import logging
import time
from typing import Set

from ._contracts import Approval, Hold
from ._errors import ApprovalsException
from ._log_text import log_line

_SILENCE = 10.0

_log = logging.getLogger("approvals")


class _Throttle:
    """Thousands of calls often wait for the same reason."""

    def __init__(self) -> None:
        self._topic = ""
        self._said_at = -_SILENCE

    def warn(self, topic: str, text: str) -> None:
        now = time.monotonic()
        if topic == self._topic and now - self._said_at < _SILENCE:
            return
        self._topic = topic
        self._said_at = now
        _log.warning("%s", text)


_outages = _Throttle()
_reasons = _Throttle()


class Notices:
    """Reports each comment, and each reason for the wait of a call, once."""

    def __init__(self) -> None:
        self._said: Set[str] = set()
        self._was_pending = False
        self._comments_seen = 0
        self.version = 1
        """The newest version of the request that was read."""

    def report_request(self, approval: Approval) -> None:
        """Reports what is new in a request that was just read."""
        self.version = max(self.version, approval.get("version", 1))
        if approval.status == "pending":
            self._was_pending = True
        self._report_hold(approval)
        self.report_comments(approval)

    def report_comments(self, approval: Approval) -> None:
        """A call that never had to wait reports no comments."""
        if not self._was_pending:
            return
        for comment in (approval.comments or [])[self._comments_seen:]:
            self._comments_seen += 1
            if comment.by != approval.requester:
                text = f"Comment from {comment.by}: {comment.text}"
                _log.warning("%s", log_line(text))

    def report_delay(self, delay: ApprovalsException) -> None:
        """Reports a response with which the server delays the action."""
        running = delay.problem.get("running", "")
        self._say(f"{delay.code}{running}", str(delay))

    def _report_hold(self, pending: Approval) -> None:
        if pending.hold is not None:
            text = f"On hold {describe_hold(pending.hold)}"
            rejection = _describe_rejection(pending, pending.hold)
            # Different deadlines must not defeat the throttle.
            shared = f"rejected {text}" if rejection else text
            self._say(rejection + text, rejection + text, shared)

    def _say(self, topic: str, text: str, shared_topic: str = "") -> None:
        if topic not in self._said:
            self._said.add(topic)
            _reasons.warn(shared_topic or text, text)


def report_outage(failure: ApprovalsException) -> None:
    _outages.warn("outage", f"{failure} Trying again.")


def _describe_rejection(approval: Approval, hold: Hold) -> str:
    """Empty unless the request is ready, and cannot outlast its hold."""
    is_ready = approval.status == "pending" and hold.ready
    if not is_ready or approval.deadline is None:
        return ""
    if hold.until is not None and hold.until < approval.deadline:
        return ""
    text = "The request has its approvals, but will be rejected"
    text += f" at {approval['deadline']}"
    if hold.kind == "freeze":
        text += ", unless an operator lifts the freeze or exempts the request"
    return f"{text}. "


def describe_hold(hold: Hold) -> str:
    """Completes "on hold"."""
    text = "for a freeze" if hold.kind == "freeze" else "for its start time"
    if hold.until:
        text += f" until {hold['until']}"
    return f"{text}: {hold.reason}" if hold.reason else text
