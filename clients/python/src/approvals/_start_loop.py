"""Waits until the server lets an action start."""

import asyncio
import contextlib
import time
from typing import Awaitable, Callable, Iterator, Optional

from ._calls import Backoff
from ._contracts import Approval
from ._errors import ApprovalsException, ErrorCodes
from ._not_approved import StillPending
from ._notices import Notices, report_outage
from ._waits import Waits

Attempt = Callable[[], Approval]
InThread = Callable[
    [Callable[[], Optional[Approval]]], Awaitable[Optional[Approval]]
]


class StartLoop:
    """Waits for the decision, and repeats an attempt until it is final.

    The attempt is one `start`, which never waits at the server. All waiting
    happens in the shared wait, so that it takes no connection and can be
    cancelled safely.
    """

    def __init__(
        self,
        waits: Waits,
        id: str,
        attempt: Attempt,
        timeout: Optional[float] = None,
    ) -> None:
        self._waits = waits
        self._id = id
        self._attempt = attempt
        self._end = None if timeout is None else time.monotonic() + timeout
        self._notices = Notices()
        # Unlike a long poll, an attempt reports a freeze immediately.
        self._needs_decision = False
        self._skips_pause = False
        self._backoff = Backoff(1, 10)
        self._retry_after: Optional[float] = None

    def begin_with(self, approval: Approval) -> None:
        """Uses what the caller already knows about the request."""
        self._needs_decision = approval.decision is None
        if self._needs_decision:
            self._notices.report_request(approval)

    def run(self) -> Approval:
        while True:
            if self._should_wait():
                with _leaving_refusals_to_the_attempt():
                    self._waits.wait(self._id, self._left(), self._notices)
            if (approval := self._try()) is not None:
                return approval
            time.sleep(self._pause())

    async def run_async(self, in_thread: InThread) -> Approval:
        while True:
            if self._should_wait():
                with _leaving_refusals_to_the_attempt():
                    await self._waits.wait_async(
                        self._id, self._left(), self._notices
                    )
            if (approval := await in_thread(self._try)) is not None:
                return approval
            await asyncio.sleep(self._pause())

    def _try(self) -> Optional[Approval]:
        """None if the attempt must be repeated."""
        try:
            return self._attempt()
        except ApprovalsException as failure:
            if self._left() == 0 or not failure.may_pass:
                raise
            if failure._is_delay:
                self._notices.report_delay(failure)
            else:
                report_outage(failure)
            self._retry_after = failure.retry_after
            # The next run should follow its predecessor without a long gap.
            if failure.code == ErrorCodes.IN_PROGRESS:
                self._backoff.reset()
            # The wait for a first decision needs no pause before it.
            is_pending = failure.code == ErrorCodes.NOT_DECIDED
            self._skips_pause = is_pending and not self._needs_decision
            self._needs_decision = True
            return None

    def _should_wait(self) -> bool:
        return self._needs_decision and self._left() != 0

    def _pause(self) -> float:
        if self._skips_pause:
            return 0.0
        pause = self._backoff.next(self._retry_after)
        left = self._left()
        return pause if left is None else min(pause, left)

    def _left(self) -> Optional[float]:
        if self._end is None:
            return None
        return max(0.0, self._end - time.monotonic())


@contextlib.contextmanager
def _leaving_refusals_to_the_attempt() -> Iterator[None]:
    """A wait reports every lapse as expiry, and no reason for its timeout."""
    try:
        yield
    except StillPending:
        pass
    except ApprovalsException as failure:
        if failure.status != 410:
            raise
