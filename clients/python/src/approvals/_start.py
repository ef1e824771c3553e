"""One call of `start`, which succeeds only if the action may run now."""

from typing import Any, Dict

from ._calls import Call, Exchange, read
from ._check import refusal_of
from ._contracts import Approval
from ._errors import ApprovalsException, ErrorCodes

# `check` raises the same exceptions for these refusals.
_SHARED_WITH_CHECK = (
    ErrorCodes.NOT_APPROVED,
    ErrorCodes.EXPIRED,
    ErrorCodes.REVOKED,
)


def start_now(
    exchange: Exchange, path: str, key: str, reports_result: bool = False
) -> Approval:
    """Returns the approval at `path`, or raises NotApproved without waiting.

    Calls with the same key are one use.
    """
    body = {"reportsResult": True} if reports_result else None
    return _send(exchange, Call.post(path + "/start", body, key))


def start_without_claim(
    exchange: Exchange, path: str, key: str, reports_result: bool
) -> Approval:
    """Like `start_now`, but any process can repeat it or use the approval."""
    body: Dict[str, Any] = {"claim": False}
    if reports_result:
        body["reportsResult"] = True
    return _send(exchange, Call.post(path + "/start", body, key))


def _send(exchange: Exchange, call: Call) -> Approval:
    try:
        answer = exchange.request(call)
    except ApprovalsException as failure:
        if failure._status_of_proxy is not None:
            status = failure._status_of_proxy
            raise ApprovalsException(str(failure), status) from None
        if failure.code in _SHARED_WITH_CHECK and failure.approval:
            raise refusal_of(failure.approval) from None
        raise
    is_confirmed = answer.headers.get("Approval-Status") == "approved"
    if answer.status != 200 or not is_confirmed:
        raise ApprovalsException(
            "The response lacks the header Approval-Status: approved. "
            "A proxy may have sent or changed it.",
            answer.status,
        )
    return Approval(read(answer.body))
