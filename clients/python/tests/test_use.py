"""One approval runs a function once."""

import os
import subprocess
import sys
import uuid
from decimal import Decimal
from typing import Any, Dict, List
from unittest import mock

from approvals import (
    ApprovalsClient,
    ApprovalsException,
    ErrorCodes,
    NotApproved,
    Rejected,
    _gate,
    gate,
)
from approvals._handover import Handover
from approvals._keys import Keys, step_of_environment

from .test_service import OPS, SECONDS, Service, asked, people

# Asks, and then collects in a forked child and in the parent.
FORKING_PROGRAM = """
import os, sys
from approvals import ApprovalsException, gate
id = gate.ask(sys.argv[1], approvers=["group:ops"]).id
child = os.fork()
if child:
    os.waitpid(child, 0)
try:
    gate.client.collect(id)
    print("parent" if child else "child", "collected", flush=True)
except ApprovalsException as failure:
    print("parent" if child else "child", failure.code, flush=True)
"""


class Uses(Service):
    def start(self, environment: Dict[str, str], **fields: Any) -> List[int]:
        """Calls a decorated function as a new process of a job would."""
        paid: List[int] = []

        @gate.approved(self.title, approvers=OPS, **fields)
        def refund(amount: int) -> None:
            paid.append(amount)

        with mock.patch.dict(os.environ, environment):
            with mock.patch.object(_gate, "_keys", Keys()):
                refund(12)
        return paid

    def test_restart_after_a_timeout_asks_again_outside_a_group(self) -> None:
        job = {"CI_JOB_ID": uuid.uuid4().hex}
        for group, requests in ((None, 2), (uuid.uuid4().hex, 1)):
            ids = set()
            for _ in range(2):
                with self.assertRaises(Rejected) as rejected:
                    self.start(job, timeout_ms=1000, concurrency=group)
                ids.add(rejected.exception.approval.id)
            self.assertEqual(len(ids), requests)

    def test_each_later_start_asks_again(self) -> None:
        run = uuid.uuid4().hex
        for environment in (
            {"BUILD_TAG": run},
            {"BUILD_TAG": run, "JENKINS_URL": "https://ci.example.com"},
            {"CI_JOB_ID": run},
            {"APPROVALS_JOB_KEY": run},
        ):
            self.decide()
            self.assertEqual(self.start(environment), [12])
            self.decide("Once is enough.")
            with self.assertRaisesRegex(NotApproved, "Once is enough."):
                self.start(environment)

    def test_starter_of_a_ci_run_is_the_initiator(self) -> None:
        step = uuid.uuid4().hex
        self.decide()
        found = []
        # The first user's request is resumed by another user.
        for user in ("starter", "other"):
            environment = {"GITLAB_CI": "true", "GITLAB_USER_LOGIN": user}
            with mock.patch.dict(os.environ, environment):
                with mock.patch.object(_gate, "_keys", Keys()):
                    approval = gate.ask(self.title, approvers=OPS, step=step)
            found.append((approval.id, approval.initiator))
        self.assertEqual(found, [(found[0][0], "user:starter")] * 2)

    def test_build_tag_alone_names_no_job(self) -> None:
        with mock.patch.dict(os.environ, {"BUILD_TAG": "v1.4.2"}, clear=True):
            self.assertIsNone(step_of_environment())

    def test_named_step_is_replayed_without_collecting(self) -> None:
        run = uuid.uuid4().hex
        self.decide()
        for _ in range(2):
            self.assertEqual(self.start({}, step=run), [12])
        self.decide()
        for _ in range(2):
            self.assertEqual(self.start({"APPROVAL_KEY": run}), [12])
        used = [one.collected_at for one in gate.client.history(q=self.title)]
        self.assertEqual(used, [None, None])

    def test_result_is_reported_without_the_text_of_an_error(self) -> None:
        @gate.approved(self.title, approvers=OPS)
        def refund() -> None:
            raise KeyError("hunter2")

        self.decide()
        with self.assertRaises(KeyError):
            refund()
        [approval] = gate.client.history(q=self.title)
        assert approval.result is not None
        self.assertIsNotNone(approval.collected_at)
        self.assertEqual(
            (approval.result.outcome, approval.result.message),
            ("failed", "The function raised KeyError."),
        )

    def test_argument_must_equal_the_approved_input(self) -> None:
        inputs: Any = [{"name": "amount", "type": "number"}]

        @gate.approved(self.title, approvers=OPS, inputs=inputs)
        def refund(amount: Decimal) -> str:
            return "paid"

        def approve() -> None:
            people().approve(asked(self.title)[0].id, inputs={"amount": 200})

        self.in_background(approve)
        self.assertEqual(refund(Decimal("200.00")), "paid")
        self.in_background(approve)
        with self.assertRaisesRegex(ApprovalsException, "chose 200"):
            refund(Decimal(5000))


class CollectAfterAsk(Service):
    """A program can collect the approval that its gate has used."""

    def ask_in_ci(self) -> str:
        self.decide()
        with mock.patch.dict(os.environ, {"CI_JOB_ID": uuid.uuid4().hex}):
            approval = gate.ask(self.title, approvers=OPS)
        self.assertIsNotNone(approval.collected_at)
        return approval.id

    def assert_used(self, id: str, *key: str) -> None:
        with self.assertRaises(ApprovalsException) as raised:
            gate.client.collect(id, *key)
        self.assertEqual(raised.exception.code, ErrorCodes.ALREADY_COLLECTED)

    def test_any_client_of_the_process_collects_once(self) -> None:
        id = self.ask_in_ci()
        self.assertEqual(ApprovalsClient().collect(id).id, id)
        self.assert_used(id)

    def test_only_the_first_key_can_retry(self) -> None:
        id = self.ask_in_ci()
        for _ in range(2):
            self.assertEqual(gate.client.collect(id, "first").id, id)
        self.assert_used(id, "second")
        self.assert_used(id)

    def test_forked_process_cannot_collect(self) -> None:
        self.decide()
        output = subprocess.check_output(
            [sys.executable, "-c", FORKING_PROGRAM, self.title],
            env={**os.environ, "CI_JOB_ID": uuid.uuid4().hex},
            stderr=subprocess.DEVNULL,
            text=True,
            timeout=SECONDS,
        )
        self.assertEqual(output, "child already-collected\nparent collected\n")

    def test_oldest_approval_is_forgotten(self) -> None:
        handover = Handover()
        for number in range(10_001):
            handover.offer(str(number), "gate")
        self.assertEqual(handover.key_for("0", "own"), "own")
        self.assertEqual(handover.key_for("1", "own"), "gate")
