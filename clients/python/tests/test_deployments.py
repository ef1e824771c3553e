"""A gate with `service` deploys it to the environment of its policy."""

import os
import subprocess
import sys
from typing import Any, List

import approvals
from approvals import Approval, CreateApproval, Receipt, Rejected, gate
from approvals._calls import Call

from .test_order import ALWAYS, in_new_process
from .test_service import SECONDS, setUpModule
from .test_start import operate
from .test_what_ships import Job

__all__ = ["setUpModule"]

CHILD = """
import sys
from approvals import ApprovalsException, gate
try:
    gate.ask(policy=sys.argv[1], service="shop")
except ApprovalsException as refusal:
    print(refusal)
"""


class Deployments(Job):
    def setUp(self) -> None:
        super().setUp()
        self.staging = self.save_policy("staging")
        self.production = self.save_policy("prod", promoteFrom=self.staging)

    def save_policy(self, prefix: str, **fields: Any) -> str:
        """The policy has its own name as its environment."""
        name = f"{prefix}-{self.group}"
        rules = {"approvers": ["group:ops"], "autoApprove": ALWAYS}
        body = {"environment": name, **rules, **fields}
        call = Call.post("/api/policies/" + name, body)
        operate(call._replace(method="PUT"))
        return name

    def deploy(self, policy: str, action: Any = lambda: None) -> Any:
        return gate.approved(policy=policy, service="shop")(action)()

    def test_commit_reaches_production_only_after_staging(self) -> None:
        with self.assertRaisesRegex(Rejected, "has never run in staging"):
            self.deploy(self.production)
        self.deploy(self.staging)

        approval = gate.ask(policy=self.production, service="shop")

        self.assertEqual(approval.title, f"Deploy shop to {self.production}")
        deployment = approval.deployment
        assert deployment is not None
        self.assertEqual(deployment.environment, self.production)
        self.assertEqual(deployment.commit, self.new)
        client = gate.client
        receipt = Receipt.verify(client.receipt(approval.id), client.key_set())
        self.assertEqual(receipt.deployment, deployment)

    def test_function_that_returns_a_failure_has_failed(self) -> None:
        failed = subprocess.CompletedProcess([], 3)
        for value in (3, False, failed):
            self.assertIs(self.deploy(self.staging, lambda: value), value)
            with self.assertRaisesRegex(Rejected, "failed in staging"):
                self.deploy(self.production)

    def test_function_that_returns_another_value_succeeds(self) -> None:
        succeeded = subprocess.CompletedProcess([], 0)
        for value in (0, True, "3", succeeded):
            self.commit(f"Return {value}")
            self.deploy(self.staging, lambda: value)
            self.assertEqual(self.deploy(self.production, lambda: "ok"), "ok")

    def test_commit_is_compared_with_the_live_one(self) -> None:
        self.deploy(self.staging)
        self.commit("Newest")

        source = gate.ask(policy=self.staging, service="shop").source

        assert source is not None and source.comparisons is not None
        self.assertEqual([c["with"] for c in source.comparisons], [self.new])

    def test_nested_requests_need_no_place_and_no_promotion(self) -> None:
        part = CreateApproval("Migrate", policy=self.production)

        def nest() -> List[Approval]:
            same = gate.ask(policy=self.production, service="shop")
            parts = [gate.client.create(part, self.group) for _ in range(2)]
            return [same, *parts]

        self.deploy(self.staging)
        same, first, retry = self.deploy(self.production, nest)

        self.assertIsNone(same.deployment)
        self.assertEqual((first.status, first.id), ("approved", retry.id))

    def test_child_process_does_not_wait_for_its_parent(self) -> None:
        packages = os.path.dirname(os.path.dirname(approvals.__file__))

        def run_child() -> str:
            return subprocess.check_output(
                [sys.executable, "-c", CHILD, self.staging],
                env={**os.environ, "PYTHONPATH": packages},
                text=True,
                timeout=SECONDS,
            )

        output = self.deploy(self.staging, run_child)

        self.assertIn("Leave out service, or set APPROVALS_ID=", output)

    def test_each_service_of_a_step_has_its_own_key(self) -> None:
        def ask(service: str) -> str:
            fields: Any = {"policy": self.staging, "service": service}
            found = in_new_process(gate.ask, step=self.group, **fields)
            return str(found.id)

        shop, billing, replay = map(ask, ["shop", "billing", "shop"])

        self.assertNotEqual(billing, shop)
        self.assertEqual(replay, shop)
