"""The refusal of people, in contrast to that of the service."""

from ._contracts import Approval
from ._not_approved import NotApproved


class Rejected(NotApproved):
    """The request was rejected, timed out or was cancelled.

    The text holds the reason; `approval` is the decided approval.
    """

    approval: Approval

    def __init__(self, approval: Approval) -> None:
        super().__init__(approval)
        self.approval = approval
        self.reason = approval.reason or approval.status
        """What people said, or else the cause, such as `timeout`."""

    def __str__(self) -> str:
        return f"Rejected: {self.approval.title}: {self.reason}"


class Cancelled(Rejected):
    """The request was cancelled, withdrawn or replaced by a newer request."""

    def __str__(self) -> str:
        return f"Cancelled: {self.approval.title}: {self.reason}"
