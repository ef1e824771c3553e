"""A refusal names its true outcome."""

import traceback

from approvals import Cancelled, CreateApproval, Rejected, gate

from .test_service import OPS, Service, asked, people, setUpModule

__all__ = ["setUpModule"]


class Outcomes(Service):
    def test_cancellation_is_not_called_a_rejection(self) -> None:
        self.in_background(
            lambda: gate.client.cancel(asked(self.title)[0].id, "Not needed.")
        )
        # Programs catch a cancellation as Rejected.
        with self.assertRaises(Rejected) as raised:
            gate.approved(self.title, approvers=OPS)(self.fail)()
        self.assertEqual(raised.exception.reason, "Not needed.")
        self.assertEqual(
            traceback.format_exception_only(Cancelled, raised.exception),
            [f"approvals.Cancelled: Cancelled: {self.title}: Not needed.\n"],
        )

    def test_rejection_is_not_called_a_cancellation(self) -> None:
        id = gate.client.create(CreateApproval(self.title, approvers=OPS)).id
        people().reject(id, "Tests are red.")
        with self.assertRaises(Rejected) as raised:
            gate.start(id)
        self.assertIs(type(raised.exception), Rejected)
