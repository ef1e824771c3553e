"""The start with which a gate ends its wait."""

import uuid

from ._client import ApprovalsClient, _path
from ._contracts import Approval
from ._errors import ApprovalsException, ErrorCodes
from ._handover import handover
from ._start import start_now, start_without_claim

_REMEDY = (
    "If a program has several named steps, "
    "set concurrency only on the last one."
)


class GateStart:
    """The attempts of a start loop, for one request."""

    def __init__(
        self, client: ApprovalsClient, asked: Approval, reports_result: bool
    ) -> None:
        self._client = client
        self._asked = asked
        self._path = _path(asked.id)
        self._reports_result = reports_result
        self._run_key = uuid.uuid4().hex

    def with_claim(self) -> Approval:
        """Uses up the approval."""
        approval = start_now(
            self._client._exchange,
            self._path,
            self._run_key,
            self._reports_result,
        )
        handover.offer(self._asked.id, self._run_key)
        return approval

    def without_claim(self) -> Approval:
        """Obeys and records the order, and leaves the approval unused."""
        try:
            return start_without_claim(
                self._client._exchange,
                self._path,
                self._run_key,
                self._reports_result,
            )
        except ApprovalsException as failure:
            if failure.code != ErrorCodes.SUPERSEDED:
                raise
            message = f"{str(failure).rstrip('.')}. {_REMEDY}"
            raise ApprovalsException(
                message, failure.status, failure.problem
            ) from None
