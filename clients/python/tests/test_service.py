"""The client against the service that APPROVALS_URL and APPROVALS_TOKEN name.

APPROVER_TOKEN is that of a person in the group ops, and AUDITOR_TOKEN is that
of an auditor.
"""

import asyncio
import os
import signal
import subprocess
import sys
import threading
import time
import unittest
import uuid
from decimal import Decimal
from typing import Any, Callable, Dict, List, Optional, Set
from unittest import mock

from approvals import (
    Approval,
    ApprovalsClient,
    ApprovalsException,
    AsyncApprovalsClient,
    CreateApproval,
    ErrorCodes,
    Gate,
    Receipt,
    ReceiptException,
    Rejected,
    gate,
)
from approvals._json import hash_of

OPS = ["group:ops"]
SECONDS = 120.0

# Asks, and says when it has begun and how it ended.
PROGRAM = """
import sys
from approvals import gate
title, *further = sys.argv[1:]
gate.ask(title, approvers=["group:ops"], cancel_on_exit=bool(further))
print("approved")
"""


def setUpModule() -> None:
    # The client's default URL could be a developer's own server.
    if "APPROVALS_URL" not in os.environ:
        raise RuntimeError("Set APPROVALS_URL, or run ./test.")


def people() -> ApprovalsClient:
    return ApprovalsClient(token=os.environ["APPROVER_TOKEN"])


def asked(title: str, count: int = 1) -> List[Approval]:
    """The pending questions with this title, as soon as there are so many."""
    until = time.monotonic() + SECONDS
    for change in ApprovalsClient().changes():
        # Each batch of changes ends with one that has only a position.
        if change.id is not None:
            continue
        all_pending = people().pending(q=title.split()[-1])
        found = [one for one in all_pending if one.title == title]
        if len(found) >= count:
            return found
        if time.monotonic() > until:
            break
    raise AssertionError(f"Nobody asked {title!r} {count} times.")


class Service(unittest.TestCase):
    def setUp(self) -> None:
        self.title = "Deploy " + uuid.uuid4().hex

    def in_background(self, action: Callable[[], Any]) -> None:
        thread = threading.Thread(target=action)
        thread.start()
        self.addCleanup(thread.join, SECONDS)

    def decide(self, reason: Optional[str] = None) -> None:
        """Lets somebody decide as soon as the question is there."""

        def vote() -> None:
            id = asked(self.title)[0].id
            if reason is None:
                people().approve(id, comment="Fine.")
            else:
                people().reject(id, reason)

        self.in_background(vote)


class Revocations(Service):
    def test_revoked_approval_is_not_requested_again(self) -> None:
        client = ApprovalsClient()
        request = CreateApproval(self.title, approvers=OPS)
        key = uuid.uuid4().hex
        id = client.create(request, key).id
        people().approve(id)
        revoked = people().revoke(id, "Wrong build.").revoked
        assert revoked is not None
        self.assertEqual(revoked.reason, "Wrong build.")
        with self.assertRaises(ApprovalsException) as failure:
            client.create(request, key)
        self.assertEqual(failure.exception.code, ErrorCodes.REVOKED)

    def test_rejection_by_rule_raises_with_its_reason(self) -> None:
        rule = {"when": {"path": "", "op": "exists"}, "reason": "Never."}
        with self.assertRaisesRegex(Rejected, "Never."):
            gate.ask(self.title, auto_reject=[rule])


class Allowances(Service):
    def test_matching_requests_are_approved_until_it_is_revoked(self) -> None:
        # PythonClientTests creates this policy.
        request = CreateApproval(
            self.title, policy="client-allowance", context={"path": self.title}
        )
        # The asynchronous client calls the synchronous one.
        approver = AsyncApprovalsClient(people())
        id = gate.client.create(request).id
        grant = {"uses": 2, "forMs": 600_000}
        asyncio.run(approver.approve(id, allowance=grant))
        signed = gate.client.receipt(gate.client.create(request).id)
        allowance = Receipt.verify(signed, gate.client.key_set()).allowance
        assert allowance is not None
        self.assertEqual(allowance["approvalId"], id)

        active = asyncio.run(approver.allowances())
        [granted] = [one for one in active if one.approval_id == id]
        self.assertEqual((granted.uses, granted.used), (2, 1))
        self.assertEqual(granted.same_as, ["/path"])

        asyncio.run(approver.end_allowance(id))
        self.assertEqual(gate.client.create(request).status, "pending")


class Asking(Service):
    def test_answer_is_the_approval_or_the_reason(self) -> None:
        self.decide()
        approval = gate.ask(self.title, approvers=OPS)
        self.assertEqual(approval.status, "approved")
        self.assertEqual(approval.votes[0].comment, "Fine.")
        self.decide("Tests are red.")
        with self.assertRaisesRegex(Rejected, "Tests are red."):
            gate.ask(self.title, approvers=OPS)

    def test_function_runs_with_what_was_approved(self) -> None:
        paid = []

        @gate.approved("Deploy {run}", approvers=OPS)
        def refund(run: str, amount: Decimal, notes: List[str]) -> str:
            paid.append((amount, notes))
            return "paid"

        run = self.title.split()[-1]
        self.decide()
        self.assertEqual(refund(run, Decimal("12.50"), notes=["a"]), "paid")
        self.assertEqual(paid, [(Decimal("12.50"), ["a"])])

    def test_function_does_not_run_with_anything_else(self) -> None:
        @gate.approved("Deploy {run}", approvers=OPS)
        def refund(run: str, notes: List[str]) -> None:
            raise AssertionError(notes)

        notes = ["a"]

        def change_and_approve() -> None:
            approval = asked(self.title)[0]
            self.assertEqual(people().get(approval.id).context,
                             {"run": self.title.split()[-1], "notes": ["a"]})
            notes.append("b")
            people().approve(approval.id)

        self.in_background(change_and_approve)
        with self.assertRaises(ApprovalsException) as changed:
            refund(self.title.split()[-1], notes)
        self.assertEqual(changed.exception.code, ErrorCodes.CONTEXT_MISMATCH)

    def test_hash_of_a_context_is_that_of_the_service(self) -> None:
        context: Dict[str, Any] = {
            "numbers": [0.1, 1e21, 1e-7, 100.0, -0.0, 5e-324],
            "integers": [2**53 + 1, 10**21, -(10**30) + 1],
            "texts": ["\u20ac \U0001f600", "\u007f\t\"\\/", ""],
            "\ufb33": None,
            "\U0001f600": [True, {}],
            "amount": Decimal("1234567.89"),
            "long": Decimal("0.1234567890123456789"),
        }
        client = ApprovalsClient()
        approval = client.create(CreateApproval(self.title, context=context))
        self.assertEqual(approval.context_hash, hash_of(context))

    def test_hundreds_wait_together(self) -> None:
        count = 300

        async def ask_all() -> List[Any]:
            questions = (
                gate.ask_async(self.title, approvers=OPS, context={"n": n})
                for n in range(count)
            )
            return await asyncio.gather(*questions, return_exceptions=True)

        def vote() -> None:
            found = asked(self.title, count)
            for start in range(0, count, 100):
                votes = [
                    {"id": one.id, "verdict": "approve"}
                    if one.context["n"] % 2
                    else {"id": one.id, "verdict": "reject", "reason": "even"}
                    for one in found[start:start + 100]
                    if one.context is not None
                ]
                people().batch(votes)

        self.in_background(vote)
        for n, answer in enumerate(asyncio.run(ask_all())):
            if n % 2:
                self.assertEqual(answer.context, {"n": n})
            else:
                self.assertEqual(answer.reason, "even")

    def test_cancelled_wait_leaves_its_question_or_withdraws_it(self) -> None:
        async def ask_for_a_moment(withdraws: bool) -> Approval:
            question = asyncio.ensure_future(
                gate.ask_async(
                    self.title, approvers=OPS, cancel_on_exit=withdraws
                )
            )
            loop = asyncio.get_running_loop()
            found = await loop.run_in_executor(None, asked, self.title)
            question.cancel()
            with self.assertRaises(asyncio.CancelledError):
                await question
            return ApprovalsClient().get(found[0].id)

        withdrawn = asyncio.run(ask_for_a_moment(True))
        self.assertEqual(withdrawn.status, "cancelled")
        left = asyncio.run(ask_for_a_moment(False))
        self.assertEqual(left.status, "pending")


class Restarts(Service):
    def start(self, *further: str) -> "subprocess.Popen[str]":
        run = {"CI_JOB_ID": self.title}
        program = subprocess.Popen(
            [sys.executable, "-c", PROGRAM, self.title, *further],
            env={**os.environ, **run},
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        )
        self.addCleanup(program.communicate)
        self.addCleanup(program.kill)
        return program

    def test_killed_program_goes_on_with_its_question(self) -> None:
        killed = self.start()
        question = asked(self.title)[0]
        killed.kill()
        killed.wait()
        again = self.start()
        assert again.stderr is not None
        self.assertIn(question.id, again.stderr.readline())
        self.assertEqual(len(asked(self.title)), 1)
        people().approve(question.id)
        self.assertEqual(again.wait(SECONDS), 0)

    def test_program_that_is_told_to_end_withdraws_its_question(self) -> None:
        stopped = self.start("--cancel-on-exit")
        question = asked(self.title)[0]
        stopped.send_signal(signal.SIGTERM)
        self.assertEqual(stopped.wait(SECONDS), 128 + signal.SIGTERM)
        status = ApprovalsClient().get(question.id).status
        self.assertEqual(status, "cancelled")
        again = self.start()
        self.assertNotEqual(asked(self.title)[0].id, question.id)
        people().approve(asked(self.title)[0].id)
        self.assertEqual(again.wait(SECONDS), 0)

    def test_forked_process_waits_for_itself(self) -> None:
        client = ApprovalsClient()
        first = client.create(CreateApproval(self.title, approvers=OPS))
        wait = client.decision(first.id)
        child = os.fork()
        if child == 0:
            decided = client.decision(first.id).result(SECONDS)
            os._exit(0 if decided.status == "approved" else 1)
        people().approve(first.id)
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        self.assertEqual(wait.result(SECONDS).status, "approved")


class Proof(Service):
    def test_receipt_approves_only_what_was_approved(self) -> None:
        context = {"build": 4711}
        client = ApprovalsClient()
        self.decide()
        id = gate.ask(self.title, approvers=OPS, context=context).id
        text, keys = client.receipt(id), client.key_set()
        receipt = Receipt.verify(text, keys)
        self.assertTrue(receipt.approves(id, {"build": 4711}))
        self.assertFalse(receipt.approves(id, {"build": 4712}))
        self.assertFalse(receipt.approves(str(uuid.uuid4()), context))
        self.assertFalse(receipt.approves(id, context, "production"))
        with self.assertRaises(ValueError):
            receipt.approves(id, context, "")

        header, payload, signature = text.split(".")
        self.decide("Not this one.")
        with self.assertRaises(Rejected) as rejected:
            gate.ask(self.title, approvers=OPS, context=context)
        other = client.receipt(rejected.exception.approval.id)
        self.assertFalse(
            Receipt.verify(other, keys).approves(
                rejected.exception.approval.id, context
            )
        )
        forged = [
            f"{header}.{payload}.{other.split('.')[2]}",
            f"{header}.{payload}.{signature[:-2]}",
            f"{header}.{payload}",
            f"eyJhbGciOiJub25lIn0.{payload}.",
            "",
        ]
        for one in forged:
            with self.assertRaises(ReceiptException):
                Receipt.verify(one, keys)
        with self.assertRaises(ReceiptException):
            Receipt.verify(text, '{"keys": []}')

    def test_changes_tell_of_a_question_and_its_end(self) -> None:
        client = ApprovalsClient()
        changes = client.changes()
        next(changes)
        id = client.create(CreateApproval(self.title)).id
        client.cancel(id, "Not needed.")
        told: Set[str] = set()
        while "decided" not in told:
            change = next(changes)
            if change.id == id:
                told.update(change.events)
        self.assertIn("requested", told)


class AsyncCalls(Service):
    def test_all_calls_can_be_awaited(self) -> None:
        async def call() -> None:
            client = AsyncApprovalsClient()
            voter = AsyncApprovalsClient(people())
            request = CreateApproval(self.title, approvers=OPS)
            id = (await client.create(request)).id
            with self.assertRaises(TimeoutError):
                await client.wait_for_decision(id, timeout=0.01)
            found = [
                one.id
                async for one in client.pending(q=self.title.split()[-1])
            ]
            self.assertEqual(found, [id])
            await client.comment(id, "Soon.")
            await voter.approve(id)
            decided = await client.wait_for_decision(id, timeout=SECONDS)
            self.assertEqual(decided.status, "approved")
            types = [entry.type for entry in await client.audit(id)]
            self.assertEqual(types[0], "requested")

        asyncio.run(call())


class Settings(unittest.TestCase):
    def test_wrong_key_says_so(self) -> None:
        with mock.patch.dict(os.environ, APPROVALS_TOKEN="ak_" + "x" * 30):
            with self.assertRaisesRegex(ApprovalsException, "API key"):
                Gate().ask("Deploy")
