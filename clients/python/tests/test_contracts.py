"""The typed fields of the server's responses."""

import unittest

from approvals import Approval, Receipt


class Votes(unittest.TestCase):
    def test_vote_names_the_operator_who_reset_the_account(self) -> None:
        votes = [{"by": "user:ann", "resetBy": "user:op"}, {"by": "user:bob"}]
        for typed in Approval(votes=votes).votes, Receipt(votes=votes).votes:
            marks = [vote.reset_by for vote in typed]
            self.assertEqual(marks, ["user:op", None])
