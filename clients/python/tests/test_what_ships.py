"""Comparisons and rollbacks. GitComparisonTests checks them against Git."""

import contextlib
import json
import os
import pathlib
from typing import Any, Iterator, List, Optional
from unittest import mock

from approvals import ApprovalsClient, ApprovalsException, Gate, _comparisons

from .fake_service import FakeService, Reply, Request
from .test_order import ALWAYS
from .test_source import Checkout

REFUSAL = Reply(403, {"code": "forbidden"})

MERGES = {
    "Merge pull request #12 from a/patch-1\n\nTitle": "Title",
    "Merge branch 'a' into 'main'\n\nTitle\n\nSee merge request a!1": "Title",
    "Merged in a (pull request #12)\n\nTitle\n\nApproved-by: Ann": "Title",
    "Pull request #12: Title\n\nMerge in A/b from a to main": "Title",
    "Merged PR 12: Title\n\nDescription": "Title",
    "Merge branch 'a' into 'b'\n\nSee merge request a!1": None,
    "Merge branch 'a'\n\nConflicts: version": None,
}


class Job(Checkout):
    def setUp(self) -> None:
        super().setUp()
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.folder)
        environment = mock.patch.dict(os.environ, CI="true")
        environment.start()
        self.addCleanup(environment.stop)

    @contextlib.contextmanager
    def refused(self, code: str, text: str = "") -> Iterator[None]:
        with self.assertRaisesRegex(ApprovalsException, text) as caught:
            yield
        self.assertEqual(caught.exception.code, code)


class SentSources(Job):
    def sent(self, *replies: Reply, **options: Any) -> List[Request]:
        """The calls of a gate that gets these replies, and then a refusal."""
        left = iter(replies)
        with FakeService(lambda _: next(left, REFUSAL)) as service:
            gate = Gate(ApprovalsClient(service.url, "key"))
            with self.refused("forbidden"):
                gate.ask("Deploy", concurrency="shop", **options)
        return service.requests

    def source(self, base: Optional[str] = None, **options: Any) -> Any:
        baseline = Reply(200, {"commits": [base or self.old]})
        return self.sent(baseline, **options)[-1].body["source"]

    def test_baseline_names_the_group_and_is_retried(self) -> None:
        replies = Reply(503), Reply(200, {"commits": []})
        first, second, create = self.sent(*replies, policy="a")
        self.assertEqual(first.path, "/api/baseline?policy=a&concurrency=shop")
        self.assertEqual(second.path, first.path)
        self.assertEqual(create.body["source"]["comparisons"], [])

    def test_refused_baseline_leaves_out_only_the_comparisons(self) -> None:
        _, create = self.sent(Reply(404), rollback=True, paths=["version"])
        self.assertTrue(create.body["rollback"])
        fields = set(create.body["source"])
        self.assertEqual(fields, {"repository", "ref", "commits", "paths"})

    def test_refused_rollback_is_not_sent_as_a_deployment(self) -> None:
        problem = {"code": "invalid-request", "errors": {"rollback": ["No."]}}
        with FakeService(lambda _: Reply(400, problem)) as service:
            gate = Gate(ApprovalsClient(service.url, "key"))
            with self.refused("invalid-request"):
                gate.ask("Deploy", concurrency="shop", rollback=True)
        _, create = service.requests
        self.assertTrue(create.body["rollback"])

    def test_lists_are_shortened_but_counts_are_not(self) -> None:
        for _ in range(5):
            self.commit("é" * 300)
        context = {"text": "x" * (256 * 1024 - 4000)}
        baseline = Reply(200, {"commits": [self.old]})
        create = self.sent(baseline, context=context)[-1]
        added = create.body["source"]["comparisons"][0]["added"]
        self.assertEqual((added["count"], len(added["commits"])), (6, 1))
        self.assertLessEqual(int(create.headers["Content-Length"]), 256 * 1024)

    def test_comparison_is_left_out_after_the_time_limit(self) -> None:
        clock = mock.Mock()
        clock.monotonic.side_effect = [0, 0, 0, 10]
        with mock.patch.object(_comparisons, "time", clock):
            self.assertEqual(self.source()["comparisons"], [])

    def test_partial_clone_fetches_nothing(self) -> None:
        self.git("config", "uploadpack.allowFilter", "true")
        self.git("checkout", "-q", "-b", "hotfix", self.old)
        self.commit("Hotfix")
        url = pathlib.Path(self.folder).as_uri()
        self.git("clone", "-qn", "--filter=blob:none", url, "partial")
        packs = pathlib.Path("partial/.git/objects/pack").resolve()
        before = sorted(packs.iterdir())
        os.chdir("partial")
        self.assertEqual(self.source(self.new)["comparisons"], [])
        self.assertEqual(sorted(packs.iterdir()), before)

    def test_subjects_are_masked(self) -> None:
        self.commit("Set password=hunter2hunter2")
        sent = json.dumps(self.source())
        self.assertNotIn("hunter2", sent)
        self.assertEqual(sent.count("Set password=[(sensitive):"), 2)

    def test_merge_has_the_title_of_its_pull_request(self) -> None:
        for message, title in MERGES.items():
            parents = "-p", self.old, "-p", self.new
            merge = self.git("commit-tree", *parents, "-m", message, "HEAD:")
            subject = self.source(revision=merge)["commits"][0]["subject"]
            self.assertEqual(subject, title or message.splitlines()[0])

    def test_ref_is_a_branch_or_else_a_tag(self) -> None:
        self.git("tag", "main")
        self.git("tag", "-m", "Release", "v1", self.old)
        self.assertEqual(self.source()["ref"], "main")
        self.assertEqual(self.source(revision="v1")["ref"], "v1")
        self.git("checkout", "-q", self.old)
        self.assertEqual(self.source()["ref"], "v1")

    def test_paths_are_relative_to_the_working_directory(self) -> None:
        os.mkdir("scripts")
        os.chdir("scripts")
        source = self.source(paths=["../version"])
        self.assertEqual(source["paths"], ["version"])
        self.assertEqual(source["comparisons"][0]["added"]["countInPaths"], 1)
        self.assertNotIn("paths", self.source(paths=[".."]))

    def test_path_can_be_newer_than_the_revision(self) -> None:
        with open("added", "w"):
            self.commit("Add a file")
        source = self.source(revision="HEAD~1", paths=["added"])
        self.assertEqual(source["paths"], ["added"])


class Deployments(Job):
    def deploy(self, gate: Optional[Gate] = None, **options: Any) -> Any:
        fields = {"concurrency": self.group, "auto_approve": ALWAYS, **options}
        return (gate or Gate()).ask("Deploy", **fields)

    def test_old_build_starts_only_as_a_rollback(self) -> None:
        self.deploy()
        self.git("reset", "-q", "--hard", self.old)
        with self.refused("superseded", "--rollback(?!.*named steps)"):
            self.deploy()
        with self.assertLogs("approvals") as log:
            rollback = self.deploy(rollback=True)
        self.assertTrue(rollback.rollback)
        self.assertEqual(rollback.source.comparisons[0].removed.count, 1)
        summary, warning = log.records
        self.assertIn(self.new[:7], summary.getMessage())
        self.assertRegex(warning.getMessage(), "^Warning: ")
        with self.assertLogs("approvals") as log:
            self.deploy()
        self.assertIn("The live run is a rollback", log.output[-1])

    def test_revision_ships_instead_of_the_checkout(self) -> None:
        with mock.patch.dict(os.environ, CI=""):
            source = self.deploy(revision="HEAD~1").source
        self.assertEqual(source.commits[0].id, self.old)

    def test_neither_the_revision_nor_the_checkout_may_move(self) -> None:
        for name, move in (
            ("revision 'v1'", ["tag", "-f", "v1", self.new]),
            ("checkout", ["checkout", "-q", self.old]),
        ):
            self.git("tag", "-f", "v1", self.old)
            client = ApprovalsClient()
            create = client.create

            def moving(*arguments: Any, **options: Any) -> Any:
                self.git(*move)
                return create(*arguments, **options)

            with mock.patch.object(client, "create", moving):
                with self.refused("checkout-moved", f"The {name} has moved"):
                    self.deploy(Gate(client), revision="v1")

    def test_mistaken_options_are_refused(self) -> None:
        for options, text in (
            ({"revision": "v9"}, "cannot find the revision 'v9'"),
            ({"revision": "--all"}, "cannot find the revision"),
            ({"paths": ["vers*"]}, "has no path"),
            ({"paths": ["../version"]}, "has no path"),
            ({"paths": [""]}, "must not be empty"),
            ({"paths": ["version"], "concurrency": None}, "need service"),
        ):
            with self.subTest(options), self.refused("invalid-request", text):
                self.deploy(**options)
