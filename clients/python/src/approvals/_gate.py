"""The gate: one call that asks, waits, and returns only after an approval."""

import asyncio
import contextlib
import functools
import inspect
import logging
import signal
import string
import sys
import threading
import time
from typing import (
    Any,
    Callable,
    Dict,
    Iterator,
    Mapping,
    Optional,
    Sequence,
    Set,
    TypeVar,
    cast,
)

from ._async_client import AsyncApprovalsClient
from ._calls import Backoff
from ._client import ApprovalsClient
from ._contracts import Approval, CreateApproval
from ._errors import ApprovalsException, ErrorCodes
from ._json import hash_of
from ._keys import Key, Keys
from ._rejected import Rejected

F = TypeVar("F", bound=Callable[..., Any])

# A step that runs again takes this for no answer. It is the text of the other
# clients too.
_ENDED = "The program that asked has ended."

# An upgrade of the service should fail no job. Who has typed a wrong address
# hears of it long before.
_PATIENCE = 600.0
_SILENCE = 10.0

_LONGEST_TITLE = 200

_log = logging.getLogger("approvals")

# Because a second gate must not go on under the approval of the first, we
# count equal questions for the whole process.
_keys = Keys()


class Gate:
    """Asks people, and lets only approved calls through.

    `gate` is one for the service that APPROVALS_URL and APPROVALS_TOKEN name.
    """

    def __init__(self, client: Optional[ApprovalsClient] = None) -> None:
        self._client = client
        self._lock = threading.Lock()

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

    def ask(
        self,
        title: str,
        *,
        approvers: Optional[Sequence[str]] = None,
        policy: Optional[str] = None,
        context: Optional[Mapping[str, Any]] = None,
        step: Any = None,
        idempotency_key: Optional[str] = None,
        cancel_on_exit: bool = False,
        **fields: Any,
    ) -> Approval:
        """Asks, and returns the approval as soon as there is one.

        Raises Rejected, whose text holds the reason, when people say no, when
        nobody decides in time, or when the request is withdrawn.

        In a job of a CI system or a task of Airflow a restart finds its
        question, and a new run asks anew. Elsewhere `step` names the run, such
        as the ids of a thread and a tool call; without it every call asks
        anew. `idempotency_key` is sent as it is.

        With `cancel_on_exit` the request is withdrawn when the program is told
        to end. `fields` are further ones of CreateApproval.
        """
        request = CreateApproval(
            title,
            approvers=approvers,
            policy=policy,
            context=context,
            **fields,
        )
        question = self._question(request, step, idempotency_key)
        with question.until_told(), _ending(cancel_on_exit):
            try:
                while True:
                    approval = question.ask()
                    pending = question.pending(approval, is_alone=True)
                    if pending is not None:
                        approval = self._wait(pending)
                    if approval is not None:
                        return question.told(approval)
                    time.sleep(question.pause())
            except (KeyboardInterrupt, SystemExit):
                if cancel_on_exit:
                    question.withdraw()
                raise

    async def ask_async(
        self,
        title: str,
        *,
        approvers: Optional[Sequence[str]] = None,
        policy: Optional[str] = None,
        context: Optional[Mapping[str, Any]] = None,
        step: Any = None,
        idempotency_key: Optional[str] = None,
        cancel_on_exit: bool = False,
        **fields: Any,
    ) -> Approval:
        """`ask` for asyncio. Thousands of questions share one connection.

        With `cancel_on_exit` the request is withdrawn when the task is
        cancelled.
        """
        request = CreateApproval(
            title,
            approvers=approvers,
            policy=policy,
            context=context,
            **fields,
        )
        question = self._question(request, step, idempotency_key)
        run = self._calls.run
        with question.until_told():
            try:
                while True:
                    approval = await run(question.ask)
                    pending = question.pending(approval)
                    if pending is not None:
                        approval = await self._wait_async(pending)
                    if approval is not None:
                        return question.told(approval)
                    await asyncio.sleep(question.pause())
            except asyncio.CancelledError:
                if cancel_on_exit:
                    await asyncio.shield(run(question.withdraw))
                raise

    def approved(
        self,
        title: str,
        *,
        approvers: Optional[Sequence[str]] = None,
        policy: Optional[str] = None,
        **fields: Any,
    ) -> Callable[[F], F]:
        """Lets a function run only after people have approved this call.

        They see its arguments as the context of the request; `title` may name
        some, as in "Refund {amount} to {customer}". What runs is what was
        approved: when an argument has changed meanwhile, the call is refused.
        `fields` are further arguments of `ask`.
        """

        def decorate(function: F) -> F:
            call = _Arguments(function, title)
            asking: Dict[str, Any] = {
                "approvers": approvers,
                "policy": policy,
                **fields,
            }

            @functools.wraps(function)
            def guarded(*args: Any, **kw: Any) -> Any:
                facts = call.facts(args, kw)
                line = call.title(args, kw)
                approval = self.ask(line, context=facts, **asking)
                _freeze(approval, call.facts(args, kw))
                return function(*args, **kw)

            @functools.wraps(function)
            async def guarded_async(*args: Any, **kw: Any) -> Any:
                facts = call.facts(args, kw)
                line = call.title(args, kw)
                approval = await self.ask_async(line, context=facts, **asking)
                _freeze(approval, call.facts(args, kw))
                return await function(*args, **kw)

            is_async = inspect.iscoroutinefunction(function)
            return cast(F, guarded_async if is_async else guarded)

        return decorate

    def _question(
        self, request: CreateApproval, step: Any, key: Optional[str]
    ) -> "_Question":
        body = request.to_json()
        made = Key(key) if key is not None else _keys.take(step, body)
        return _Question(self.client, body, made)

    def _wait(self, id: str) -> Optional[Approval]:
        try:
            return self.client.wait_for_decision(id)
        except ApprovalsException as failure:
            _raise_unless_expired(failure)
            return None

    async def _wait_async(self, id: str) -> Optional[Approval]:
        try:
            return await self._calls.wait_for_decision(id)
        except ApprovalsException as failure:
            _raise_unless_expired(failure)
            return None


class _Outage:
    """Says that the service does not answer: once, and not per question."""

    def __init__(self) -> None:
        self._said_at = -_SILENCE

    def warn(self, failure: ApprovalsException) -> None:
        now = time.monotonic()
        if now - self._said_at >= _SILENCE:
            self._said_at = now
            _log.warning("%s Trying again.", failure)


_outage = _Outage()


class _Question:
    """One question, from its first attempt until somebody was told."""

    def __init__(
        self, client: ApprovalsClient, body: Dict[str, Any], key: Key
    ) -> None:
        self._client, self._body, self._key = client, body, key
        self._name = key.name
        self._is_told = False
        self._begun = time.monotonic()
        # Where an approval counts for a moment only, asking again at once
        # would never end.
        self._backoff = Backoff(1, 10)
        self._retry_after: Optional[float] = None

    @contextlib.contextmanager
    def until_told(self) -> Iterator[None]:
        try:
            yield
        finally:
            if not self._is_told:
                self._key.give_back()

    def ask(self) -> Optional[Approval]:
        """None when the service does not answer now, but may do so later."""
        self._retry_after = None
        while True:
            try:
                approval = self._client.create(self._body, self._name)
            except ApprovalsException as failure:
                has_time = time.monotonic() - self._begun < _PATIENCE
                if not failure.may_pass or not has_time:
                    raise
                self._retry_after = failure.retry_after
                _outage.warn(failure)
                return None
            decision = approval.decision
            if decision is None or decision.reason != _ENDED:
                return approval
            # The same step asked before, and withdrew its question when it
            # was stopped. That is no answer for this one.
            self._name += "+"

    def pending(
        self, approval: Optional[Approval], is_alone: bool = False
    ) -> Optional[str]:
        """The id, if there is something to wait for."""
        if approval is None or approval.decision is not None:
            return None
        text = f"Waiting for {self._client.url}/approvals/{approval.id}"
        _log.info(text)
        # A program that says nothing seems to hang. Where there are logs, it
        # is said there, and thousands of questions are not said one by one.
        if is_alone and not _log.hasHandlers():
            print(text, file=sys.stderr, flush=True)
        return approval.id

    def pause(self) -> float:
        return self._backoff.next(self._retry_after)

    def told(self, approval: Approval) -> Approval:
        self._is_told = True
        if approval.status != "approved":
            raise Rejected(approval)
        return approval

    def withdraw(self) -> None:
        """Finds the question by its key, also when its answer never came."""
        with contextlib.suppress(ApprovalsException):
            approval = self._client.create(self._body, self._name)
            if approval.decision is None:
                self._client.cancel(approval.id, _ENDED)


class _Arguments:
    """What people see of a call."""

    def __init__(self, function: Callable[..., Any], title: str) -> None:
        self._signature = inspect.signature(function)
        self._title = title
        known = set(self._signature.parameters)
        unknown = _names_in(title) - known
        if unknown:
            names = ", ".join(sorted(unknown))
            raise ValueError(f"{function.__name__} has no argument {names}.")

    def facts(self, args: Any, kw: Any) -> Dict[str, Any]:
        facts = self._bind(args, kw)
        # The object of a method is nothing to decide on.
        first = next(iter(self._signature.parameters), None)
        if first in ("self", "cls"):
            del facts[first]
        return facts

    def title(self, args: Any, kw: Any) -> str:
        """One line that is short enough. The context has every value whole."""
        line = " ".join(self._title.format(**self._bind(args, kw)).split())
        if len(line) <= _LONGEST_TITLE:
            return line
        return line[: _LONGEST_TITLE - 1] + "…"

    def _bind(self, args: Any, kw: Any) -> Dict[str, Any]:
        call = self._signature.bind(*args, **kw)
        call.apply_defaults()
        return dict(call.arguments)


def _names_in(title: str) -> Set[str]:
    fields = (field for _, field, _, _ in string.Formatter().parse(title))
    return {f.split(".")[0].split("[")[0] for f in fields if f is not None}


def _freeze(approval: Approval, facts: Mapping[str, Any]) -> None:
    if approval.context_hash != hash_of(facts):
        raise ApprovalsException(
            "An argument changed after approval was requested.",
            409,
            {"code": ErrorCodes.CONTEXT_MISMATCH},
        )


def _raise_unless_expired(failure: ApprovalsException) -> None:
    """Expired is what was approved, but counted no more when it was told."""
    if failure.code != ErrorCodes.EXPIRED:
        raise failure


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
