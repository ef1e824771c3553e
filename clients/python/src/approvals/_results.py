"""Reports how an approved action ended."""

import inspect
import logging
import time
from typing import Dict, Optional

from ._calls import Backoff, Call
from ._client import ApprovalsClient, _path
from ._contracts import Approval, ResultOutcome
from ._errors import ApprovalsException, ErrorCodes
from ._notices import report_outage

_log = logging.getLogger("approvals")

# Other runs of a concurrency group wait for a result, so its report outlasts
# a restart of the server.
_PATIENCE_IN_GROUP = 300.0


def is_generator_function(function: object) -> bool:
    is_async = inspect.isasyncgenfunction(function)
    return is_async or inspect.isgeneratorfunction(function)


def report_return(
    client: ApprovalsClient, approval: Approval, result: object
) -> None:
    """Reports success, unless the function's work has yet to be done."""
    if not _is_unfinished(result):
        report(client, approval, None)
    elif approval.concurrency is not None:
        _log.warning(
            "The function returned unfinished work. When that ends, call "
            "report_result for approval %s.",
            approval.id,
        )


def _is_unfinished(result: object) -> bool:
    """Whether a function has returned something that does its work later."""
    return (
        inspect.isgenerator(result)
        or inspect.isasyncgen(result)
        or inspect.isawaitable(result)
    )


def describe_failure(
    error: BaseException, stopped_by: Optional[str]
) -> Optional[str]:
    """None if the function has exited successfully."""
    if stopped_by is not None:
        return f"The function was stopped by {stopped_by}."
    if isinstance(error, SystemExit) and not error.code:
        return None
    # The text of an exception can contain secrets.
    return f"The function raised {type(error).__name__}."


def report(
    client: ApprovalsClient, approval: Approval, message: Optional[str]
) -> None:
    """Reports a failure with this message, or success if there is none.

    It never raises, because the action has run.
    """
    outcome: ResultOutcome = "succeeded" if message is None else "failed"
    try:
        _send(client, approval, outcome, message)
    except ApprovalsException as failure:
        # A later replay may have taken over.
        if failure.code != ErrorCodes.ALREADY_REPORTED:
            _log.warning("The result could not be reported: %s", failure)


def _send(
    client: ApprovalsClient,
    approval: Approval,
    outcome: ResultOutcome,
    message: Optional[str],
) -> None:
    patience = 0 if approval.concurrency is None else _PATIENCE_IN_GROUP
    deadline = time.monotonic() + patience
    backoff = Backoff(1, 10)
    body: Dict[str, str] = {"outcome": outcome}
    if message is not None:
        body["message"] = message
    call = Call.post(_path(approval.id, "result"), body)
    call = call._replace(attempt=approval.attempts)
    while True:
        try:
            client._approval(call)
            return
        except ApprovalsException as failure:
            if not failure.may_pass or time.monotonic() >= deadline:
                raise
            report_outage(failure)
            time.sleep(backoff.next(failure.retry_after))
