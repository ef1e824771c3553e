"""Runs an approved action, and reports its result once it has stopped."""

import asyncio
import contextlib
from typing import Awaitable, Callable, Iterator, Optional, TypeVar

from ._async_client import AsyncApprovalsClient
from ._client import ApprovalsClient
from ._contracts import Approval
from ._descendants import wait_for_exit
from ._enclosing import enclosed_by
from ._results import describe_failure, report, report_return
from ._signals import (
    Stoppable,
    is_exiting,
    refuse_if_exiting,
    stopped_on_signal,
)

T = TypeVar("T")


def run_action(
    client: ApprovalsClient, approval: Approval, function: Callable[[], T]
) -> T:
    action = Stoppable()
    with stopped_on_signal(action):
        try:
            with _running(action, approval):
                result = function()
        except BaseException as error:
            failure = describe_failure(error, action.stopped_by)
            report(client, approval, failure)
            raise
        report_return(client, approval, result)
        return result


async def run_action_async(
    calls: AsyncApprovalsClient,
    approval: Approval,
    function: Callable[[], Awaitable[T]],
) -> T:
    loop = asyncio.get_running_loop()
    task = asyncio.current_task()

    def cancel() -> None:
        if action.is_running and task is not None:
            task.cancel()

    action = Stoppable(lambda: loop.call_soon_threadsafe(cancel))
    with stopped_on_signal(action):
        try:
            with _running(action, approval):
                result = await function()
        except BaseException as error:
            failure = describe_failure(error, action.stopped_by)
            await _report_async(calls, approval, failure)
            raise
        await _report_async(calls, approval, None)
        return result


@contextlib.contextmanager
def _running(action: Stoppable, approval: Approval) -> Iterator[None]:
    try:
        refuse_if_exiting(action)
        with enclosed_by(approval.id):
            yield
    finally:
        action.is_running = False
        wait_for_exit(action.processes)


async def _report_async(
    calls: AsyncApprovalsClient, approval: Approval, failure: Optional[str]
) -> None:
    if not is_exiting():
        # A cancellation must not drop a report that waits for a thread.
        await asyncio.shield(
            calls.run(report, calls._client, approval, failure)
        )
        return
    if failure is not None:
        await _wait_for_threads()
    # This blocks, so that no cancellation lets the process exit before it.
    report(calls._client, approval, failure)


async def _wait_for_threads() -> None:
    """Cancelling a task does not stop what it runs with `to_thread`."""
    while True:
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.get_running_loop().shutdown_default_executor()
            return
