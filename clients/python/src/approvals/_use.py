"""Uses an approval for one action, and reports how the action ended."""

import inspect
import logging
from typing import Optional

from ._client import ApprovalsClient
from ._contracts import Approval, ResultOutcome
from ._errors import ApprovalsException, ErrorCodes
from ._handover import handover

_log = logging.getLogger("approvals")


def use(client: ApprovalsClient, id: str, collector: str) -> Approval:
    """Collects an approval, and returns it if it still holds afterward.

    The first check keeps a rejection from being collected, which would let a
    restart ask again. Calls with the same `collector` count as one use.
    """
    client.check(id)
    try:
        client.collect(id, collector)
    except ApprovalsException as failure:
        # The check reports a lapse. Servers before 0.1.0 cannot collect.
        if failure.code != ErrorCodes.EXPIRED and failure.status != 404:
            raise
    return client.check(id)


def use_and_offer(
    client: ApprovalsClient, id: str, collector: str
) -> Approval:
    """Like `use`, but this process can still call `collect` once."""
    approval = use(client, id, collector)
    handover.offer(id, collector)
    return approval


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
