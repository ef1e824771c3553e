"""Requests for changes and comments reach a waiting program."""

import unittest
from typing import Any, Callable, Dict, List

from approvals import Approval, ApprovalsClient, Rejected

from .fake_service import FakeService, Reply, Request, approval

SUGGESTION = {"/amount": 200}
CHANGES = {
    "reason": "Too much. (Suggested: amount = 200)",
    "reasonCode": "changes-requested",
    "suggestion": SUGGESTION,
}


class RequestedChanges(unittest.TestCase):
    def test_rejection_has_the_code_and_the_values(self) -> None:
        rejected = Rejected(Approval(approval("rejected", decision=CHANGES)))
        self.assertEqual(rejected.reason_code, "changes-requested")
        self.assertEqual(rejected.suggestion, SUGGESTION)
        expected = f"Changes requested: Deploy: {CHANGES['reason']}"
        self.assertEqual(str(rejected), expected)

    def test_reject_sends_only_the_fields_that_are_set(self) -> None:
        with FakeService(lambda _: Reply(200, approval())) as service:
            client = ApprovalsClient(service.url, "key")
            client.reject("4711", "No.")
            client.reject("4711", "No.", changes_requested=True)
            client.reject("4711", "No.", suggestion=SUGGESTION)
        changes = {"reason": "No.", "changesRequested": True}
        values = {**changes, "suggestion": SUGGESTION}
        self.assertEqual(
            [request.body for request in service.requests],
            [{"reason": "No."}, changes, values],
        )

    def test_retrying_is_readable(self) -> None:
        self.assertTrue(Approval(retrying=True).retrying)
        self.assertIsNone(Approval().retrying)


class Comments(unittest.TestCase):
    def test_long_poll_logs_each_comment_once(self) -> None:
        self.check(
            lambda url: ApprovalsClient(url, "key").wait_for_decision("4711")
        )

    def test_shared_wait_logs_each_comment_once(self) -> None:
        self.check(
            lambda url: ApprovalsClient(url, "key").decision("4711").result()
        )

    def check(self, wait: Callable[[str], Any]) -> None:
        comments = [
            {"by": "service:ci", "text": "My own note."},
            {"by": "user:ann", "text": "Why?\n::error::\x1b[2J ##vso[task.x]"},
            {"by": "user:bob", "text": "Fine."},
        ]
        reads: List[Request] = []

        def state(status: str, count: int) -> Dict[str, Any]:
            fields = {"requester": "service:ci", "version": count + 1}
            return approval(status, comments=comments[:count], **fields)

        def answer(request: Request) -> Reply:
            if request.path.startswith("/embed/changes"):
                moved = [{"id": "4711", "version": 4, "types": ["commented"]}]
                changes = {"position": 1, "reset": False, "moved": moved}
                return Reply(200, changes)
            if "/decision" not in request.path:
                reads.append(request)
                return Reply(200, state("pending", 2))
            if reads:
                return Reply(200, state("approved", 3))
            return Reply(204, None, {"ETag": 'W/"3"'})

        with FakeService(answer) as service:
            with self.assertLogs("approvals") as log:
                wait(service.url)
        self.assertEqual(
            [record.getMessage() for record in log.records],
            [
                "Comment from user:ann: "
                "Why?[U+000A]::error::[U+001B][2J ## vso[task.x]",
                "Comment from user:bob: Fine.",
            ],
        )
