"""PythonClientTests runs these tests against a server that is too old."""

import asyncio
import unittest
import uuid
from typing import Any, Callable
from unittest import mock

from approvals import ApprovalsException, CreateApproval, gate
from approvals._calls import Call

from .test_service import OPS, people

MESSAGE = "^The server is older than version 0.8.0"


def approved_id() -> str:
    """Uses the transport, which does not read successful responses."""
    request = {"title": "Deploy", "approvers": OPS}
    create = Call.post("/api/approvals", request)
    location = gate.client._exchange.request(create).headers["Location"]
    id = str(location).rpartition("/")[2]
    people()._exchange.send(Call.post(f"/api/approvals/{id}/approve", {}))
    return id


class OldServer(unittest.TestCase):
    def assert_refused(self, call: Callable[[], Any]) -> None:
        with self.assertRaisesRegex(ApprovalsException, MESSAGE) as refused:
            call()
        self.assertEqual(refused.exception.code, "server-too-old")
        self.assertFalse(refused.exception.may_pass)
        self.assertIsNone(refused.exception.approval)

    def test_function_does_not_run(self) -> None:
        for options in ({}, {"step": 1}, {"concurrency": uuid.uuid4().hex}):
            action = mock.Mock()

            @gate.approved("Deploy", approvers=OPS, **options)
            def deploy() -> None:
                action()

            self.assert_refused(deploy)
            action.assert_not_called()

    def test_async_gate_fails(self) -> None:
        asking = gate.ask_async("Deploy", approvers=OPS)
        self.assert_refused(lambda: asyncio.run(asking))

    def test_approved_request_passes_no_guard(self) -> None:
        client = gate.client
        for guard in (
            client.start,
            client.check,
            client.collect,
            client.wait_for_decision,
        ):
            with self.subTest(guard.__name__):
                self.assert_refused(lambda: guard(approved_id()))

    def test_list_fails(self) -> None:
        approved_id()
        self.assert_refused(lambda: list(gate.client.history()))

    def test_refusal_with_an_approval_fails(self) -> None:
        key = uuid.uuid4().hex
        for title in ("First", "Second"):
            request = CreateApproval(title, approvers=OPS)
            self.assert_refused(lambda: gate.client.create(request, key))
