#!/usr/bin/env python3
"""Counts missed and false warnings about old commits. See bench/README.md."""
import argparse
import contextlib
import os
import pathlib
import random
import re
import subprocess
import tempfile
import time
import uuid
from typing import Any, NamedTuple

from upgrade import Server, Sqlite, token

BUILDS = 20
DEPTHS = (1, 50)
APPROVER = "ann@example.com"
# The CLI only reports these URLs. Nothing connects to them.
HTTPS_REMOTE = "https://git.example.com/acme/shop.git"
SSH_REMOTE = "git@git.example.com:acme/shop.git"


class Build(NamedTuple):
    age: int
    """The number of commits between this build and the newest one."""
    checkout: pathlib.Path


class Request(NamedTuple):
    id: str
    is_warned: bool


def git(directory: pathlib.Path, *arguments: str) -> str:
    return subprocess.check_output(
        ["git", "-C", directory, "-c", "user.name=Bench",
         "-c", "user.email=bench@example.com", *arguments], text=True)


def clone(
        repository: pathlib.Path, commit: str, depth: int,
        checkout: pathlib.Path) -> pathlib.Path:
    """Checks a commit out as a CI runner does."""
    checkout.mkdir(parents=True)
    git(checkout, "init", "--quiet", "--initial-branch=main")
    git(checkout, "remote", "add", "origin", HTTPS_REMOTE)
    git(checkout, "fetch", "--quiet", "--no-tags", f"--depth={depth}",
        repository.as_uri(), commit)
    git(checkout, "checkout", "--quiet", "--detach", commit)
    return checkout


class Pipeline:
    """Runs the jobs of one concurrency group."""

    def __init__(self, cli: str, server: Server, home: pathlib.Path) -> None:
        self.server = server
        self.command = [
            cli, "run", "--approver", f"user:{APPROVER}",
            "--concurrency", uuid.uuid4().hex]
        self.environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(home),
            "DOTNET_ROOT": os.environ.get("DOTNET_ROOT", ""),
            "CI": "true",
            "APPROVALS_URL": f"http://127.0.0.1:{server.port}",
            "APPROVALS_TOKEN": token("ci@example.com"),
        }

    def read(self, path: str) -> Any:
        status, answer = self.server.send("GET", f"/api/approvals/{path}")
        if status != 200:
            raise RuntimeError(f"{path} returned {status}: {answer}")
        return answer

    def run(self, checkout: pathlib.Path, approves: bool) -> Request:
        """Deploys a checkout, or leaves its request pending."""
        limit = "60s" if approves else "1ms"
        with subprocess.Popen(
                [*self.command, "--wait-for", limit, "--", "true"],
                cwd=checkout, env=self.environment, stdin=subprocess.DEVNULL,
                stderr=subprocess.PIPE, text=True) as job:
            assert job.stderr is not None
            log = job.stderr.readline()
            link = re.search(r"/approvals/([0-9a-f-]{36})", log)
            if link is None:
                raise RuntimeError(log + job.stderr.read())
            warning = self.read(f"{link[1]}/content")["changes"].get("warning")
            if approves:
                self.server.write(
                    f"/api/approvals/{link[1]}/approve", {}, APPROVER, [])
            log += job.stderr.read()
        if job.returncode != (0 if approves else 13):
            raise RuntimeError(f"Exit code {job.returncode}: {log}")
        if warning is not None and warning not in log:
            raise RuntimeError(f"The log lacks the warning: {log}")
        return Request(link[1], warning is not None)


def ask(pipeline: Pipeline, builds: list[Build], approves: bool) -> str:
    """Compares each warning with the true order of the commits.

    A deployed build replaces the last run. A pending build threatens every
    earlier request, of which the newest commit must stay pending.
    """
    old = missed = false = 0
    ages: dict[str, int] = {}
    for build in builds:
        earlier = list(ages.values())
        rivals = earlier[-1:] if approves else earlier
        is_old = any(age < build.age for age in rivals)
        request = pipeline.run(build.checkout, approves)
        ages[request.id] = build.age
        old += is_old
        missed += is_old and not request.is_warned
        false += request.is_warned and not is_old
    return (f"{old:2} old builds, {missed} without a warning, "
            f"{false} false warnings, "
            f"{count_cancelled(pipeline, ages)} cancelled by an older build")


def count_cancelled(pipeline: Pipeline, ages: dict[str, int]) -> int:
    # The server supersedes a request within one second.
    time.sleep(2)
    count = 0
    for request, age in ages.items():
        decision = pipeline.read(request)["decision"] or {}
        count += ages.get(decision.get("supersededBy", ""), -1) > age
    return count


def intervene(pipeline: Pipeline, newest: Build, release: Build) -> str:
    """Deploys a rollback and a hotfix, each over the newest build."""
    pipeline.run(newest.checkout, approves=True)
    rollback = pipeline.run(release.checkout, approves=True)
    pipeline.run(newest.checkout, approves=True)
    git(release.checkout, "remote", "set-url", "origin", SSH_REMOTE)
    git(release.checkout, "checkout", "--quiet", "-b", "release")
    git(release.checkout, "commit", "--quiet", "--allow-empty", "-m", "Hotfix")
    hotfix = pipeline.run(release.checkout, approves=True)
    return ", ".join(
        f"the {name} ran {'with' if request.is_warned else 'without'} "
        "a warning"
        for name, request in [("rollback", rollback), ("hotfix", hotfix)])


def measure(
        cli: str, server: Server, repository: pathlib.Path, depth: int,
        seed: int) -> None:
    commits = git(
        repository, "rev-list", "--first-parent", f"--max-count={BUILDS}",
        "HEAD").split()
    print(f"{repository} at {commits[0][:7]}, depth {depth}", flush=True)
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name).resolve()
        builds = [
            Build(age, clone(repository, commit, depth, folder / commit))
            for age, commit in enumerate(commits)]
        shuffled = random.Random(seed).sample(builds, len(builds))
        for label, approves in [("deployed", True), ("pending", False)]:
            result = ask(Pipeline(cli, server, folder), shuffled, approves)
            print(f"  {label:9}{result}", flush=True)
        result = intervene(
            Pipeline(cli, server, folder), builds[0], builds[len(builds) // 2])
        print(f"  {result}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("cli", help="the path of the CLI")
    parser.add_argument("repositories", nargs="+", type=pathlib.Path)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory())).resolve()
        server = Server(options.assembly, Sqlite(folder), folder, cleanup)
        for number, repository in enumerate(options.repositories):
            for depth in DEPTHS:
                measure(
                    os.path.abspath(options.cli), server, repository.resolve(),
                    depth, options.seed + number)


if __name__ == "__main__":
    main()
