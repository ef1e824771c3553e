"""Reports how an approved action ended."""

import inspect
import subprocess
import time
from typing import TYPE_CHECKING, Callable, Dict, Optional

from . import _log
from ._calls import Backoff, Call
from ._contracts import Approval
from ._errors import ApprovalsException, ErrorCodes
from ._groups import has_group
from ._not_approved import NotApproved
from ._notices import Notices
from ._paths import path_of
from ._start import Start

if TYPE_CHECKING:
    from ._client import ApprovalsClient

# Other runs of a concurrency group wait for a result, so its report outlasts
# a restart of the server.
_PATIENCE_IN_GROUP = 300.0

_NOT_RUN = "The action did not run."

# The server accepts 2,000 UTF-16 code units.
_LONGEST_MESSAGE = 1000

# A later replay or another run has taken over.
_TAKEN_OVER = (ErrorCodes.ALREADY_REPORTED, ErrorCodes.ALREADY_COLLECTED)


def is_generator_function(function: object) -> bool:
    is_async = inspect.isasyncgenfunction(function)
    return is_async or inspect.isgeneratorfunction(function)


def report_return(
    client: "ApprovalsClient", approval: Approval, result: object
) -> None:
    """Reports the result, unless the function's work has yet to be done."""
    if approval.deployment and (value := _describe_failed_value(result)):
        message = f"The function returned {value}."
        _log.warn(f"{message} The deployment is reported as failed.")
        report(client, approval, message)
    elif not _is_unfinished(result):
        report(client, approval, None)
    elif has_group(approval):
        _log.warn(
            "The function returned unfinished work. When that ends, call "
            f"report_result for approval {approval.id}."
        )


def _describe_failed_value(result: object) -> Optional[str]:
    """None unless the value is False or an exit code other than 0."""
    if isinstance(result, bool):
        return None if result else "false"
    code = result
    if isinstance(result, (subprocess.CompletedProcess, subprocess.Popen)):
        code = result.returncode
    return f"exit code {code}" if isinstance(code, int) and code else None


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
    client: "ApprovalsClient", approval: Approval, message: Optional[str]
) -> None:
    """Reports a failure with this message, or success if there is none.

    It never raises, because the action has run.
    """
    call = _call(approval.id, message)._replace(attempt=approval.attempts)
    _persist(lambda: client._approval(call), has_group(approval))


def report_not_run(
    client: "ApprovalsClient",
    start: Start,
    error: BaseException,
    stopped_by: Optional[str],
) -> None:
    """Reports a failure if the start has taken effect. It never raises."""
    if not start.abandon():
        return
    message = f"{_NOT_RUN} {_describe_stop(error, stopped_by)}"
    call = _call(start.id, message[:_LONGEST_MESSAGE])

    def send() -> None:
        current = start.confirmed or client.get(start.id)
        if (own := start.report_of(call, current)) is not None:
            client._approval(own)

    # A caller that is being cancelled must not wait for minutes.
    _persist(send, is_patient=isinstance(error, Exception))


def _describe_stop(error: BaseException, stopped_by: Optional[str]) -> str:
    if stopped_by is not None:
        return f"The program was stopped by {stopped_by}."
    if not isinstance(error, NotApproved):
        return f"The call was interrupted by {type(error).__name__}."
    if getattr(error, "code", None) == ErrorCodes.CONTEXT_MISMATCH:
        # The error names values, which can be secret.
        return "The call differs from what was approved."
    return str(error).removesuffix(" " + _NOT_RUN)


def _call(id: str, message: Optional[str]) -> Call:
    body: Dict[str, str] = {"outcome": "succeeded"}
    if message is not None:
        body = {"outcome": "failed", "message": message}
    return Call.post(path_of(id, "result"), body)


def _persist(send: Callable[[], object], is_patient: bool) -> None:
    deadline = time.monotonic() + (_PATIENCE_IN_GROUP if is_patient else 0)
    backoff = Backoff(1, 10)
    notices = Notices()
    while True:
        try:
            send()
            return
        except ApprovalsException as failure:
            if failure.code in _TAKEN_OVER:
                return
            if not failure.may_pass or time.monotonic() >= deadline:
                _log.warn(f"The result could not be reported: {failure}")
                return
            notices.report_outage(failure)
            time.sleep(backoff.next(failure.retry_after))
