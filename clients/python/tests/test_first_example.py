"""Runs the README's first example, unchanged, in a temporary folder.

PythonClientTests also runs these tests with the installed package.
"""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from typing import Optional

import approvals
from approvals import gate
from approvals._calls import Call

from .test_service import OPS, SECONDS, people, setUpModule
from .test_start import operate

__all__ = ["setUpModule"]

README = pathlib.Path(__file__).parents[1] / "README.md"

# The test ends a deployment by sending its exit code.
DEPLOY = """#!/bin/sh
echo "begin $1" >>log
echo running >&2
read -r code
echo "end $1" >>log
exit "$code"
"""


def first_example() -> str:
    return README.read_text("utf-8").split("```python\n")[1].split("```")[0]


class Run:
    """One process of the example, which has created its request."""

    def __init__(
        self, test: unittest.TestCase, folder: pathlib.Path, code: str
    ) -> None:
        (folder / "example.py").write_text(code)
        packages = pathlib.Path(approvals.__file__).resolve().parents[1]
        self._process = subprocess.Popen(
            [sys.executable, "example.py"],
            cwd=folder,
            env={**os.environ, "PYTHONPATH": str(packages)},
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            text=True,
        )
        test.addCleanup(self._process.__exit__, None, None, None)
        test.addCleanup(self._process.kill)
        line = self.next_line()
        if "initiator=" in code:
            # The first line says who is excluded from voting.
            test.assertIn("bob@example.com", line)
            line = self.next_line()
        self.id = line.rpartition("/")[2]

    def next_line(self) -> str:
        assert self._process.stderr is not None
        return self._process.stderr.readline().rstrip("\n")

    def end(self, code: int = 0) -> int:
        """Ends the deployment, if there is one, and then the program."""
        self.errors = self._process.communicate(f"{code}\n", SECONDS)[1]
        return self._process.returncode

    @property
    def outcome(self) -> Optional[str]:
        result = gate.client.get(self.id).result
        return result.outcome if result else None


class FirstExample(unittest.TestCase):
    def setUp(self) -> None:
        put = Call.post("/api/policies/production-deploy", {"approvers": OPS})
        operate(put._replace(method="PUT"))
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.log = self.folder / "log"
        (self.folder / "deploy.sh").write_text(DEPLOY)
        (self.folder / "deploy.sh").chmod(0o700)

    def ask(self) -> Run:
        return Run(self, self.folder, first_example())

    def deploy(self) -> Run:
        run = self.ask()
        people().approve(run.id)
        self.assertEqual(run.next_line(), "running")
        return run

    def test_approved_run_deploys_and_reports_success(self) -> None:
        run = self.deploy()
        self.assertEqual((run.end(), run.outcome), (0, "succeeded"))
        self.assertEqual(self.log.read_text(), "begin 4711\nend 4711\n")

    def test_rejected_run_prints_one_line(self) -> None:
        run = self.ask()
        people().reject(run.id, "Tests are red.")
        self.assertEqual(run.end(), 1)
        line = "Rejected: Deploy build 4711: Tests are red.\n"
        self.assertEqual(run.errors, line)
        self.assertFalse(self.log.exists())

    def test_two_runs_do_not_overlap(self) -> None:
        first = self.deploy()
        second = self.ask()
        people().approve(second.id)
        self.assertIn(first.id, second.next_line())
        self.assertEqual((first.end(), second.end()), (0, 0))
        self.assertEqual(self.log.read_text(), "begin 4711\nend 4711\n" * 2)

    def test_failing_action_reports_a_failure(self) -> None:
        run = self.deploy()
        self.assertEqual((run.end(3), run.outcome), (1, "failed"))

    def test_coroutine_also_says_what_it_waits_for(self) -> None:
        code = (
            "import asyncio\nfrom approvals import gate\n"
            "approved = gate.approved('Sleep', policy='production-deploy')\n"
            "asyncio.run(approved(asyncio.sleep)(0))"
        )
        run = Run(self, self.folder, code)
        people().approve(run.id)
        self.assertEqual((run.end(), run.outcome), (0, "succeeded"))
