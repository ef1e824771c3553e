"""Reports how an approved action ended."""

import inspect
import logging
from typing import Optional

from ._client import ApprovalsClient
from ._contracts import ResultOutcome
from ._errors import ApprovalsException, ErrorCodes

_log = logging.getLogger("approvals")


def is_unfinished(result: object) -> bool:
    """Whether a function has returned something that does its work later."""
    return (
        inspect.isgenerator(result)
        or inspect.isasyncgen(result)
        or inspect.isawaitable(result)
    )


def report(
    client: ApprovalsClient, id: str, error: Optional[BaseException]
) -> None:
    """Reports a result. It never raises, because the action has run."""
    outcome: ResultOutcome = "succeeded"
    message = None
    is_clean_exit = isinstance(error, SystemExit) and not error.code
    if error is not None and not is_clean_exit:
        # The text of an exception can contain secrets.
        outcome = "failed"
        message = f"The function raised {type(error).__name__}."
    try:
        client.report_result(id, outcome, message=message)
    except ApprovalsException as failure:
        # A replayed step has its result. Servers before 0.3.0 store none.
        is_reported = failure.code == ErrorCodes.ALREADY_REPORTED
        if not is_reported and failure.status != 404:
            _log.warning("The result could not be reported: %s", failure)
