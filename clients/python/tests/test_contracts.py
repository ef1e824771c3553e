"""The typed fields of the server's responses."""

import unittest

from approvals import Approval, CreateApproval, Receipt


class Sources(unittest.TestCase):
    def test_source_is_sent_and_read(self) -> None:
        commit = {"id": "a" * 40, "at": "2026-01-31T09:30:00.000Z"}
        source = {"ref": "main", "commits": [commit]}
        body = CreateApproval("Deploy", source=source).to_json()
        self.assertEqual(body["source"], source)
        read = Approval(body).source
        assert read is not None
        self.assertEqual(read.commits[0].at.minute, 30)
        self.assertIsNone(read.commits[0].subject)


class Votes(unittest.TestCase):
    def test_vote_names_the_operator_who_reset_the_account(self) -> None:
        votes = [{"by": "user:ann", "resetBy": "user:op"}, {"by": "user:bob"}]
        for typed in Approval(votes=votes).votes, Receipt(votes=votes).votes:
            marks = [vote.reset_by for vote in typed]
            self.assertEqual(marks, ["user:op", None])

    def test_vote_has_its_sign_in(self) -> None:
        sign_in = {"method": "passkey", "at": "2026-01-31T09:30:00.000Z"}
        votes = [{"signIn": sign_in}, {"signIn": None}, {}]
        for typed in Approval(votes=votes).votes, Receipt(votes=votes).votes:
            found = [vote.sign_in and vote.sign_in.method for vote in typed]
            self.assertEqual(found, ["passkey", None, None])
