"""The gate: one call that asks, waits, and returns only after an approval."""

import asyncio
import contextlib
import functools
import inspect
import logging
import signal
import sys
import threading
import time
from typing import (
    Any,
    Callable,
    ContextManager,
    Dict,
    Iterator,
    Mapping,
    Optional,
    Protocol,
    Sequence,
    TypeVar,
    cast,
)

from ._actions import run_action, run_action_async
from ._arguments import Arguments, require_approved
from ._async_client import AsyncApprovalsClient
from ._calls import Backoff
from ._client import ApprovalsClient
from ._contracts import Approval, CreateApproval, Preview
from ._errors import ApprovalsException, ErrorCodes, no_response
from ._gate_start import GateStart
from ._keys import ActionStep, Key, Keys
from ._notices import report_outage
from ._rejected import Rejected
from ._results import is_generator_function
from ._signals import withdrawn_on_signal
from ._signatures import AskArguments, takes
from ._source import create_with_source, warn_if_going_back
from ._start_loop import StartLoop
from ._starters import RunStarters

F = TypeVar("F", bound=Callable[..., Any])

# An upgrade of the service should fail no job. Who has typed a wrong address
# hears of it long before.
_PATIENCE = 600.0

_WITHDRAWAL_REASON = "The program that asked has ended."

_log = logging.getLogger("approvals")

# Because a second gate must not go on under the approval of the first, we
# count equal questions for the whole process.
_keys = Keys()


class _Decorator(Protocol):
    def __call__(self, function: F, /) -> F:
        """Returns a function with the same signature."""


class Gate:
    """Asks people, and lets only approved calls through.

    `gate` is one for the service that APPROVALS_URL and APPROVALS_TOKEN name.
    """

    def __init__(self, client: Optional[ApprovalsClient] = None) -> None:
        self._client = client
        self._lock = threading.Lock()
        self._starters = RunStarters()
        self._waiting_tasks = 0

    @functools.cached_property
    def _calls(self) -> AsyncApprovalsClient:
        return AsyncApprovalsClient(self.client)

    @property
    def client(self) -> ApprovalsClient:
        """The client that asks; made at the first question."""
        with self._lock:
            if self._client is None:
                self._client = ApprovalsClient()
            return self._client

    @takes(AskArguments)
    def ask(
        self,
        title: str,
        *,
        approvers: Optional[Sequence[str]] = None,
        policy: Optional[str] = None,
        context: Optional[Mapping[str, Any]] = None,
        step: Any = None,
        idempotency_key: Optional[str] = None,
        cancel_on_exit: Optional[bool] = None,
        **fields: Any,
    ) -> Approval:
        """Asks, and returns the approval as soon as there is one.

        Prefer `approved`, which also keeps runs from overlapping.
        Raises NotApproved for every reason not to proceed. Its subclass
        Rejected means that the request was rejected, cancelled or timed out.

        In a CI job or an Airflow task, a restart resumes a pending or unused
        approval, and asks again after a used one. Elsewhere every call asks.
        To get the same approval whenever a step is replayed, name the step in
        `step`, such as the IDs of a thread and a tool call, or pass an
        `idempotency_key`.

        In CI, the request has the starters that the platform names. They
        cannot vote, and the log says whom the server has recognized. With
        `concurrency`, it also has the commits of the job's Git checkout.

        `cancel_on_exit` sets whether SIGINT, SIGTERM and SIGHUP cancel the
        request. By default they do in a CI job, unless the step is named.
        `fields` are further fields of CreateApproval.
        """
        request = CreateApproval(
            title,
            approvers=approvers,
            policy=policy,
            context=context,
            **fields,
        )
        question = self._question(request, step, idempotency_key)
        signals = question.watch_signals(cancel_on_exit)
        with question.until_told(), _ending(bool(cancel_on_exit)), signals:
            try:
                while True:
                    with question.again_if_used():
                        return self._decide(question)
            except (KeyboardInterrupt, SystemExit):
                if cancel_on_exit:
                    question.withdraw()
                raise

    @takes(AskArguments)
    async def ask_async(
        self,
        title: str,
        *,
        approvers: Optional[Sequence[str]] = None,
        policy: Optional[str] = None,
        context: Optional[Mapping[str, Any]] = None,
        step: Any = None,
        idempotency_key: Optional[str] = None,
        cancel_on_exit: Optional[bool] = None,
        **fields: Any,
    ) -> Approval:
        """`ask` for asyncio. Thousands of questions share one connection.

        With `cancel_on_exit=True`, cancelling the task also cancels the
        request.
        """
        request = CreateApproval(
            title,
            approvers=approvers,
            policy=policy,
            context=context,
            **fields,
        )
        question = self._question(request, step, idempotency_key)
        with question.until_told(), question.watch_signals(cancel_on_exit):
            try:
                while True:
                    with question.again_if_used():
                        return await self._decide_async(question)
            except asyncio.CancelledError:
                if cancel_on_exit:
                    await asyncio.shield(self._calls.run(question.withdraw))
                raise

    def start(self, id: str, *, timeout: Optional[float] = None) -> Approval:
        """Waits until the action may start, and uses up the approval.

        Call this immediately before the action. Raises NotApproved for every
        reason not to proceed. See `ApprovalsClient.start`.
        """
        return self.client.start(id, timeout=timeout)

    async def start_async(
        self, id: str, *, timeout: Optional[float] = None
    ) -> Approval:
        """`start` for asyncio."""
        return await self._calls.start(id, timeout=timeout)

    def check(self, id: str) -> Approval:
        """Returns the approval if the server says that it holds now.

        Call this immediately before an action that does not directly follow
        `ask`. Raises NotApproved if the approval is pending, rejected,
        cancelled, expired or revoked, or if the server cannot be reached.
        """
        return self.client.check(id)

    async def check_async(self, id: str) -> Approval:
        """`check` for asyncio."""
        return await self._calls.check(id)

    @takes(CreateApproval)
    def preview(self, title: str, **fields: Any) -> Preview:
        """Shows who would be asked. Nothing is stored or sent."""
        return self.client.preview(CreateApproval(title, **fields))

    @takes(AskArguments)
    def approved(
        self,
        title: str,
        *,
        approvers: Optional[Sequence[str]] = None,
        policy: Optional[str] = None,
        **fields: Any,
    ) -> _Decorator:
        """Lets a function run only after people have approved this call.

        They see its arguments as the context of the request; `title` may name
        some, as in "Refund {amount} to {customer}". What runs is what was
        approved: the call is refused if an argument has changed meanwhile, or
        differs from an approved input of the same name. One approval runs the
        function once, and the result is reported.

        With `concurrency`, newer runs wait until the function has ended. After
        SIGTERM, the function is stopped and its failure is reported.
        `fields` are further arguments of `ask`.
        """

        def decorate(function: F) -> F:
            call = Arguments(function, title)
            asking: Dict[str, Any] = {
                "approvers": approvers,
                "policy": policy,
                **fields,
            }
            # A generator does its work after the call has returned.
            reports_result = not is_generator_function(function)
            asking["step"] = ActionStep(fields.get("step"), reports_result)

            def act(approval: Approval, args: Any, kw: Any) -> Any:
                require_approved(approval, call.facts(args, kw))
                return function(*args, **kw)

            @functools.wraps(function)
            def guarded(*args: Any, **kw: Any) -> Any:
                request = call.fields(args, kw, asking)
                approval = self.ask(call.title(args, kw), **request)
                action = functools.partial(act, approval, args, kw)
                return run_action(self.client, approval, action)

            @functools.wraps(function)
            async def guarded_async(*args: Any, **kw: Any) -> Any:
                request = call.fields(args, kw, asking)
                line = call.title(args, kw)
                approval = await self.ask_async(line, **request)
                action = functools.partial(act, approval, args, kw)
                return await run_action_async(self._calls, approval, action)

            is_async = inspect.iscoroutinefunction(function)
            return cast(F, guarded_async if is_async else guarded)

        return decorate

    def _decide(self, question: "_Question") -> Approval:
        while (asked := question.ask()) is None:
            time.sleep(question.pause())
        if asked.decision is None:
            question.announce(asked, is_alone=True)
        with question.starting(asked) as loop:
            return loop.run()

    async def _decide_async(self, question: "_Question") -> Approval:
        run = self._calls.run
        while (asked := await run(question.ask)) is None:
            await asyncio.sleep(question.pause())
        if asked.decision is None:
            question.announce(asked, is_alone=self._waiting_tasks == 0)
        self._waiting_tasks += 1
        try:
            with question.starting(asked) as loop:
                return await loop.run_async(run)
        finally:
            self._waiting_tasks -= 1

    def _question(
        self, request: CreateApproval, step: Any, key: Optional[str]
    ) -> "_Question":
        body = request.to_json()
        made = Key(key) if key is not None else _keys.take(step, body)
        reports = isinstance(step, ActionStep) and step.reports_result
        return _Question(self.client, body, made, self._starters, reports)


class _Question:
    """One question, from its first attempt until somebody was told."""

    def __init__(
        self,
        client: ApprovalsClient,
        body: Dict[str, Any],
        key: Key,
        starters: RunStarters,
        reports_result: bool,
    ) -> None:
        self._client, self._body, self._key = client, body, key
        self._starters = starters
        self._reports_result = reports_result
        self._name = key.name
        self._id: Optional[str] = None
        self._may_have_sent = False
        self._is_told = False
        self._failing_since: Optional[float] = None
        self._backoff = Backoff(1, 10)
        self._retry_after: Optional[float] = None

    @contextlib.contextmanager
    def until_told(self) -> Iterator[None]:
        try:
            yield
        finally:
            if not self._is_told:
                self._key.give_back()

    @contextlib.contextmanager
    def again_if_used(self) -> Iterator[None]:
        """Another process with the same key can use the approval first."""
        try:
            yield
        except ApprovalsException as failure:
            is_used = failure.code == ErrorCodes.ALREADY_COLLECTED
            if not (is_used and self._key.is_reusable):
                raise

    def watch_signals(self, cancels: Optional[bool]) -> ContextManager[None]:
        if cancels is None:
            # Only an unnamed step of a CI job has a reusable key.
            cancels = self._key.is_reusable
        if cancels:
            return withdrawn_on_signal(self.withdraw)
        return contextlib.nullcontext()

    def ask(self) -> Optional[Approval]:
        """None when the service does not answer now, but may do so later."""
        self._id = None
        while True:
            approval = self._try_to_create()
            if approval is None:
                return None
            decision = approval.decision
            if decision is None or decision.reason_code != "withdrawn":
                self._id = approval.id
                warn_if_going_back(self._client._exchange, approval)
                return approval
            # The same step asked before, and withdrew its question when it
            # was stopped. That is no answer for this one.
            self._name += "+"

    @contextlib.contextmanager
    def starting(self, asked: Approval) -> Iterator[StartLoop]:
        """Provides the loop for the request, and records how it ends."""
        start = GateStart(self._client, asked, self._reports_result)
        claims = self._key.collects
        attempt = start.with_claim if claims else start.without_claim
        loop = StartLoop(self._client._waits, asked.id, attempt)
        loop.begin_with(asked)
        try:
            yield loop
        except Rejected:
            self._is_told = True
            raise
        self._is_told = True

    def announce(self, approval: Approval, is_alone: bool) -> None:
        text = f"Waiting for {self._client.url}/approvals/{approval.id}"
        if approval.starters is not None:
            text = f"{approval.starters.summary}\n{text}"
        _log.info(text)
        # A program that says nothing seems to hang. Where there are logs, it
        # is said there, and thousands of questions are not said one by one.
        if is_alone and not _log.hasHandlers():
            print(text, file=sys.stderr, flush=True)

    def pause(self) -> float:
        return self._backoff.next(self._retry_after)

    def withdraw(self) -> None:
        """The key finds the request even if its response never arrived."""
        with contextlib.suppress(ApprovalsException):
            if self._id is None:
                self._id = self._create().id
            self._client.cancel(self._id, _WITHDRAWAL_REASON, withdrawn=True)

    def _create(self) -> Approval:
        create = functools.partial(
            self._client.create, until_collected=self._key.is_reusable
        )
        send = functools.partial(create_with_source, create)
        return self._starters.create(self._body, self._name, send)

    def _create_or_renew(self) -> Approval:
        """A timeout is nobody's answer, so a restarted job asks again."""
        found = self._create()
        cause = found.decision.cause if found.decision else None
        has_timed_out = found.status == "rejected" and cause == "timeout"
        # In a concurrency group, the new request could replace a newer run.
        if has_timed_out and self._key.is_reusable and not found.concurrency:
            self._client.collect(found.id, found.id)
            return self._create()
        return found

    def _try_to_create(self) -> Optional[Approval]:
        started = time.monotonic()
        try:
            approval = self._create_or_renew()
        except ApprovalsException as failure:
            if not failure._nothing_was_sent:
                self._may_have_sent = True
            elif self._may_have_sent:
                failure = no_response(self._client.url, failure.__cause__)
            if self._failing_since is None:
                self._failing_since = started
            has_time = time.monotonic() - self._failing_since < _PATIENCE
            if not failure.may_pass or not has_time:
                raise failure
            self._retry_after = failure.retry_after
            report_outage(failure)
            return None
        self._may_have_sent = True
        self._failing_since = None
        return approval


@contextlib.contextmanager
def _ending(is_wanted: bool) -> Iterator[None]:
    """Lets SIGTERM, with which CI systems cancel jobs, end the program as
    `sys.exit` does. Otherwise nothing could be withdrawn."""
    is_main = threading.current_thread() is threading.main_thread()
    if (
        not is_wanted
        or not is_main
        or signal.getsignal(signal.SIGTERM) is not signal.SIG_DFL
    ):
        yield
        return

    def end(number: int, _: Any) -> None:
        sys.exit(128 + number)

    signal.signal(signal.SIGTERM, end)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, signal.SIG_DFL)


gate = Gate()
