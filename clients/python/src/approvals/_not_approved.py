"""The base class of every reason not to proceed."""

from typing import Optional

from ._contracts import Approval


class NotApproved(Exception):
    """The action must not run.

    The request was rejected, cancelled or timed out, the approval has expired
    or was revoked, or the server refused the call or could not be reached.
    """

    approval: Optional[Approval] = None
    """The request, if the server returned it."""

    def __init__(self, *args: object) -> None:
        super().__init__(*args)
        self.reason = " ".join(map(str, args))
        """The explanation to show to a person."""


class StillPending(NotApproved, TimeoutError):
    """The caller's time limit elapsed before the decision."""
