"""The adapter for servers before 0.7.0, and for what older clients stored."""

from typing import Callable

from ._calls import Call, Exchange, read
from ._contracts import Approval, EffectiveStatus
from ._errors import ApprovalsException, ErrorCodes

# Older servers and clients recognize a withdrawal only by this reason.
WITHDRAWAL_REASON = "The program that asked has ended."

_DELAYS = (ErrorCodes.NOT_DECIDED, ErrorCodes.FROZEN)


def lacks_route(failure: ApprovalsException) -> bool:
    return failure.status == 404 and not failure.problem.get("code")


def always_claims(approval: Approval) -> bool:
    """Whether the approval is from a server whose starts all use it up."""
    return approval.attempts is None


def refuses_claim_option(failure: ApprovalsException) -> bool:
    """During an upgrade, a start can reach an older node than the create."""
    is_invalid = failure.code == ErrorCodes.INVALID_REQUEST
    errors = failure.problem.get("errors") or {}
    return lacks_route(failure) or (is_invalid and "claim" in errors)


def claim_or_check(
    claim: Callable[[], Approval], check: Callable[[], Approval]
) -> Approval:
    """Records the order with the first call, and lets replays pass."""
    try:
        return claim()
    except ApprovalsException as failure:
        if failure.code != ErrorCodes.ALREADY_COLLECTED:
            raise
    return check()


def collect_and_check(
    exchange: Exchange, path: str, key: str, check: Callable[[], Approval]
) -> Approval:
    """Does the work of `start`, and reports a delay with its status 408.

    The first check keeps a rejection from being collected, which would let a
    restart ask again.
    """
    try:
        check()
        _collect(exchange, path, key)
        return check()
    except ApprovalsException as failure:
        if failure.code in _DELAYS:
            failure.status = 408
        raise


def status_at_gate(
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


def is_withdrawn(approval: Approval) -> bool:
    """Whether the waiting program cancelled its own request."""
    decision = approval.decision
    if decision is None or decision.outcome != "cancelled":
        return False
    if decision.reason_code is not None:
        return decision.reason_code == "withdrawn"
    return decision.reason == WITHDRAWAL_REASON


def _collect(exchange: Exchange, path: str, key: str) -> None:
    try:
        exchange.send(Call.post(path + "/collect", None, key))
    except ApprovalsException as failure:
        # The check distinguishes expiry from revocation. Servers before 0.1.0
        # cannot collect.
        if failure.code != ErrorCodes.EXPIRED and not lacks_route(failure):
            raise
