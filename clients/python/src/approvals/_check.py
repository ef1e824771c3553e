"""Asks the server whether an approved action may run now."""

from ._calls import Call, Exchange, read
from ._contracts import Approval, EffectiveStatus, Hold
from ._errors import ApprovalsException, ErrorCodes
from ._rejected import Rejected


def check(exchange: Exchange, path: str) -> Approval:
    """Returns the approval at `path`, or raises NotApproved."""
    approval = Approval(read(exchange.send(Call.get(path))))
    if approval.effective_status is None:
        approval["effectiveStatus"] = _status_at_gate(exchange, path, approval)
    if approval.effective_status == "approved" and not approval.start_hold:
        return approval
    if approval.effective_status in ("rejected", "cancelled"):
        raise Rejected(approval)
    raise _unusable(approval)


def describe_hold(hold: Hold) -> str:
    """Completes "on hold"."""
    text = "for a freeze" if hold.kind == "freeze" else "for its start time"
    if hold.until:
        text += f" until {hold['until']}"
    return f"{text}: {hold.reason}" if hold.reason else text


def _status_at_gate(
    exchange: Exchange, path: str, approval: Approval
) -> EffectiveStatus:
    """Servers before 0.3.0 report expiry and revocation only at `/gate`."""
    if approval.status != "approved":
        return approval.status
    try:
        return Approval(read(exchange.send(Call.get(path + "/gate")))).status
    except ApprovalsException as failure:
        if failure.code != ErrorCodes.EXPIRED:
            raise
        return "revoked" if approval.revoked else "expired"


def _unusable(approval: Approval) -> ApprovalsException:
    status = approval.effective_status
    if status == "revoked" and approval.revoked:
        text = f"was revoked by {approval.revoked.by}"
        if approval.revoked.reason:
            text += f": {approval.revoked.reason}"
        return _error(approval, text, 410, ErrorCodes.REVOKED)
    if status == "expired":
        return _error(approval, "has expired", 410, ErrorCodes.EXPIRED)
    hold = approval.start_hold or approval.hold
    if approval.status == "approved" and hold:
        text = f"is on hold {describe_hold(hold)}"
        return _error(approval, text, 409, ErrorCodes.FROZEN)
    if status == "pending":
        return _error(approval, "is pending", 409, ErrorCodes.NOT_DECIDED)
    return _error(approval, f"is {status}", 409, ErrorCodes.NOT_APPROVED)


def _error(
    approval: Approval, text: str, status: int, code: str
) -> ApprovalsException:
    message = f'The approval of "{approval.title}" {text}'
    problem = {"code": code, "approval": approval}
    return ApprovalsException(message, status, problem)
