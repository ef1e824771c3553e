"""The lines that a waiting call logs."""

import unittest
from typing import Optional

from approvals._contracts import Approval
from approvals._notices import Notices


class Holds(unittest.TestCase):
    def test_hold_that_outlasts_the_deadline_names_the_rejection(self) -> None:
        rejection = "will be rejected at 2027-01-04T18:00:00Z"
        self.assertIn(rejection, self.line("2027-01-08T16:00:00Z", ready=True))
        self.assertIn(rejection, self.line(None, ready=True))
        earlier = self.line("2027-01-04T17:59:59Z", ready=True)
        self.assertNotIn(rejection, earlier)
        unready = self.line("2027-01-08T16:00:00Z", ready=False)
        self.assertNotIn(rejection, unready)

    def line(self, until: Optional[str], ready: bool) -> str:
        hold = dict(kind="freeze", reason="Weekdays", until=until, ready=ready)
        deadline = "2027-01-04T18:00:00Z"
        held = Approval(status="pending", deadline=deadline, hold=hold)
        with self.assertLogs("approvals") as logs:
            Notices().report_request(held)
        return logs.output[0]
