#!/usr/bin/env python3
"""Checks what ships against Git, on real histories. See bench/README.md."""
import argparse
import collections
import contextlib
import html
import os
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import urllib.request
import uuid
from collections.abc import Iterator
from typing import Any, NamedTuple

from order import APPROVER, HTTPS_REMOTE, git
from upgrade import Server, Sqlite, token

AUTOMATIC = (
    '{"context": {"replay": true},'
    ' "autoApprove": {"path": "/replay", "op": "eq", "value": true}}')
BADGES = {
    "rollback": "Rollback",
    "goes-back": "Goes back",
    "lacks-live-commits": "Lacks live commits",
}
KINDS = {"next": 8, "slow": 3, "rollback": 2, "release": 2, "side": 2}
MOST_COMPARISONS = 5
MOST_LISTED = 100
SUPERSEDED = 14
TIME = r"(?:(?!, and adds)[^.])+"


class Build(NamedTuple):
    commit: str
    ref: str
    path: str | None
    is_rollback: bool
    is_automatic: bool
    fails: bool


class Side(NamedTuple):
    total: int
    in_paths: int | None
    listed: list[str]

    def text(self) -> str:
        whole = f"{self.total:,} commit{'' if self.total == 1 else 's'}"
        if self.in_paths in (None, 0, self.total):
            return whole
        return f"{self.in_paths:,} of {whole}"


class Comparison(NamedTuple):
    other: str
    relation: str
    added: Side
    removed: Side


class Truth(NamedTuple):
    live: str | None
    comparisons: list[Comparison]
    mark: str | None
    is_refused: bool


def lines(repository: pathlib.Path, *arguments: str) -> list[str]:
    return git(repository, *arguments).splitlines()


def plan(repository: pathlib.Path, count: int, seed: int) -> Iterator[Build]:
    """Moves along the default branch, and strays to commits nearby."""
    chance = random.Random(seed)
    main = lines(
        repository, "rev-list", "--first-parent", "--reverse",
        f"--max-count={count * 10}", "HEAD")
    log = lines(repository, "rev-list", "--timestamp", "--branches", "--tags")
    times = {commit: int(at) for at, commit in map(str.split, log)}
    strays = {
        "release": lines(
            repository, "rev-list", "--no-walk", "--branches", "--tags"),
        "side": sorted(times.keys() - lines(
            repository, "rev-list", "--first-parent", "HEAD")),
    }
    position = len(main) // 8
    for kind in chance.choices(list(KINDS), list(KINDS.values()), k=count):
        if kind == "next":
            step = chance.choice([0, 1, 2, 5, 12, 35])
            position = min(position + step, len(main) - 1)
        commit = main[position]
        if kind in ("slow", "rollback"):
            commit = main[max(position - chance.choice([1, 3, 10, 40]), 0)]
        elif strays.get(kind):
            now = times[commit]
            nearby = sorted(strays[kind], key=lambda c: abs(times[c] - now))
            commit = chance.choice(nearby[:8])
        paths = lines(repository, "ls-tree", "-d", "--name-only", commit)
        yield Build(
            commit, "main" if kind in ("next", "slow") else kind,
            chance.choice(paths) if paths and chance.random() < 0.2 else None,
            is_rollback=kind == "rollback",
            is_automatic=chance.random() < (0.5 if kind == "slow" else 0.2),
            fails=chance.random() < 0.2)


class Oracle:
    """Tracks one group without the server, and asks the full repository."""

    def __init__(self, repository: pathlib.Path) -> None:
        self.repository = repository
        self.live: Build | None = None
        self.failed: list[Build] = []

    def record(self, build: Build) -> None:
        if build.fails:
            self.failed.insert(0, build)
        else:
            self.live, self.failed = build, []

    def truth(self, build: Build) -> Truth:
        runs = [self.live, *self.failed] if self.live else self.failed
        found = {run.commit: self.compare(run.commit, build) for run in runs}
        live = self.live.commit if self.live else None
        newer = [run for run in runs if found[run.commit].relation == "behind"]
        if build.is_rollback or build.commit == live:
            newer = []
        mark = None
        if build.is_rollback:
            mark = "rollback"
        elif newer:
            mark = "goes-back"
        elif live and found[live].removed.total:
            mark = "lacks-live-commits"
        is_old = any(run.ref == build.ref for run in newer)
        comparisons = list(found.values())[:MOST_COMPARISONS]
        return Truth(live, comparisons, mark, is_old and build.is_automatic)

    def compare(self, other: str, build: Build) -> Comparison:
        own = build.commit
        trees = lines(
            self.repository, "rev-parse", own + "^{tree}", other + "^{tree}")
        if trees[0] == trees[1]:
            empty = Side(0, 0 if build.path else None, [])
            return Comparison(other, "same", empty, empty)
        relation = "diverged"
        if self.is_ancestor(other, own):
            relation = "ahead"
        elif self.is_ancestor(own, other):
            relation = "behind"
        return Comparison(
            other, relation, self.side("--right-only", other, build),
            self.side("--left-only", other, build))

    def is_ancestor(self, older: str, newer: str) -> bool:
        return subprocess.run(
            ["git", "merge-base", "--is-ancestor", older, newer],
            cwd=self.repository).returncode == 0

    def side(self, option: str, other: str, build: Build) -> Side:
        commits = lines(
            self.repository, "rev-list", option, "--cherry-pick",
            "--no-merges", f"{other}...{build.commit}")
        if build.path is None:
            return Side(len(commits), None, commits[:MOST_LISTED])
        touching = subprocess.check_output(
            ["git", "diff-tree", "--stdin", "--root", "-s", "--", build.path],
            cwd=self.repository, text=True,
            input="".join(f"{commit}\n" for commit in commits)).split()
        return Side(len(commits), len(touching), touching[:MOST_LISTED])


def sentence_of(comparison: Comparison) -> str:
    """A pattern for the sentence with which the request leads."""
    live = rf"{comparison.other[:7]}, which went live on {TIME}"
    added, removed = comparison.added, comparison.removed
    if comparison.relation == "same":
        return rf"The committed files are unchanged from {live}\."
    if removed.total and added.total:
        return (rf"Does not contain {removed.text()} of {live}, "
                rf"and adds {added.text()}\.")
    if removed.total:
        return rf"Does not contain {removed.text()} of {live}\."
    if added.total:
        return rf"Adds {added.text()} to {live}\."
    return rf"The files differ from {live}\."


def comparison_of(sent: Any) -> Comparison:
    added, removed = (
        Side(side["count"], side.get("countInPaths"),
             [commit["id"] for commit in side["commits"]])
        for side in (sent["added"], sent["removed"]))
    return Comparison(sent["with"], sent["relation"], added, removed)


class Replay:
    """Deploys to one group from a checkout that it reuses, as runners do."""

    def __init__(
            self, cli: str, server: Server, repository: pathlib.Path,
            depth: int | None, folder: pathlib.Path) -> None:
        self.server = server
        self.repository = repository
        self.depth = depth
        self.checkout = folder / uuid.uuid4().hex
        self.oracle = Oracle(repository)
        self.differences = 0
        self.automatic = folder / "automatic.json"
        self.automatic.write_text(AUTOMATIC)
        self.command = [
            cli, "run", "--approver", f"user:{APPROVER}", "--wait-for", "5m",
            "--concurrency", self.checkout.name]
        self.environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(folder),
            "DOTNET_ROOT": os.environ.get("DOTNET_ROOT", ""),
            "CI": "true",
            "APPROVALS_URL": f"http://127.0.0.1:{server.port}",
        }
        if depth is None:
            git(folder, "clone", "--quiet", "--shared", "--no-checkout",
                str(repository), self.checkout.name)
        else:
            git(folder, "init", "--quiet", self.checkout.name)
        git(self.checkout, "config", "remote.origin.url", HTTPS_REMOTE)
        git(self.checkout, "sparse-checkout", "set", "--cone")

    def check_out(self, build: Build) -> list[str]:
        """Returns the options with which the CLI deploys the build."""
        if self.depth is not None:
            git(self.checkout, "fetch", "--quiet", "--no-tags",
                f"--depth={self.depth}", self.repository.as_uri(),
                build.commit)
        options = ["--path", build.path] if build.path else []
        if build.is_automatic:
            options += ["--file", str(self.automatic)]
        if build.is_rollback and self.oracle.live:
            git(self.checkout, "tag", "--force", build.ref, build.commit)
            return [*options, "--rollback", "--revision", f"tags/{build.ref}"]
        git(self.checkout, "checkout", "--quiet", "--force",
            "-B", build.ref, build.commit)
        return [*options, "--rollback"] if build.is_rollback else options

    def deploy(self, build: Build, truth: Truth) -> str:
        action = "false" if build.fails else "true"
        with subprocess.Popen(
                [*self.command, *self.check_out(build), "--", action],
                cwd=self.checkout, stdin=subprocess.DEVNULL,
                env=self.environment | {"APPROVALS_TOKEN": token("ci")},
                stderr=subprocess.PIPE, text=True) as job:
            assert job.stderr is not None
            log = ""
            for line in job.stderr:
                log += line
                link = re.match(r"Waiting .*/approvals/([0-9a-f-]{36})", line)
                if link and not build.is_automatic:
                    self.check(link[1], build, truth)
                    self.server.write(
                        f"/api/approvals/{link[1]}/approve", {}, APPROVER, [])
        expected = {SUPERSEDED if truth.is_refused else int(build.fails)}
        if self.depth is not None:
            expected.add(int(build.fails))
        if job.returncode not in expected:
            raise RuntimeError(f"{build}: exit code {job.returncode}: {log}")
        if job.returncode != SUPERSEDED:
            self.oracle.record(build)
        return str(self.read("history?limit=1")["items"][0]["id"])

    def read(self, path: str) -> Any:
        status, answer = self.server.send("GET", f"/api/approvals/{path}")
        if status != 200:
            raise RuntimeError(f"{path} returned {status}: {answer}")
        return answer

    def view(self, request: str) -> str:
        """Returns the HTML of the page's section on what ships."""
        with urllib.request.urlopen(urllib.request.Request(
                f"http://127.0.0.1:{self.server.port}/approvals/{request}",
                headers={"Authorization": f"Bearer {token(APPROVER)}"}
                )) as response:
            page: str = html.unescape(response.read().decode())
        return page.partition('<div class="ships"')[2].partition("</div>")[0]

    def check(self, request: str, build: Build, truth: Truth) -> None:
        approval = self.read(request)
        changes = self.read(f"{request}/content")["changes"]
        page = self.view(request)
        sentence, listed = self.expect(build, truth)
        comparisons = [] if self.depth else truth.comparisons
        sent = approval["source"].get("comparisons") or []
        origin, _, rest = page.partition('<p class="ships-summary">')
        badges = [key for key in BADGES if BADGES[key] in origin]
        is_unknown = self.depth and not badges and not build.is_rollback
        mark = None if is_unknown else truth.mark
        shown = re.findall(r'<code title="(\w+)"', page)
        pairs: dict[str, tuple[object, object]] = {
            "commit": (approval["source"]["commits"][0]["id"], build.commit),
            "comparisons": (list(map(comparison_of, sent)), comparisons),
            "mark": (approval.get("changeMark"), mark),
            "badge": (badges, [mark] if mark else []),
            "commits in the API": (
                [c["id"] for c in changes["removed"] + changes["commits"]],
                listed),
            "commits on the page": (
                shown,
                listed if build.commit in listed else [build.commit, *listed]),
        }
        texts = {"API": changes["summary"], "page": rest.partition("<")[0]}
        for place, text in texts.items():
            if not re.match(sentence, text.strip()):
                pairs[f"sentence ({place})"] = (text, sentence)
        for name, (actual, expected) in pairs.items():
            if actual != expected:
                self.differences += 1
                print(f"  {name} ({approval['status']}), after {truth.live}:\n"
                      f"    {build}\n"
                      f"    shown:    {actual}\n    expected: {expected}")

    def expect(self, build: Build, truth: Truth) -> tuple[str, list[str]]:
        """Returns the sentence's pattern, and the commits to be listed."""
        if truth.live is None:
            return "No recent run|This concurrency group has no earlier", []
        # Even a shallow clone proves that the live commit changes nothing.
        if self.depth is None or build.commit == truth.live:
            live = truth.comparisons[0]
            return sentence_of(live), live.removed.listed + live.added.listed
        unknown = rf"The changes from {truth.live[:7]}, [^.]+, are unknown\. "
        chain = lines(
            self.repository, "rev-list", "--first-parent",
            f"--max-count={min(self.depth, 30)}", build.commit)
        proven = chain[:chain.index(truth.live)] if truth.live in chain else []
        if proven:
            return f"{unknown}The request adds {len(proven)} first-", proven
        return f"{unknown}(?!The request adds)", []

    def run(self, count: int, seed: int) -> str:
        seen: collections.Counter[str] = collections.Counter()
        requests = []
        for build in plan(self.repository, count, seed):
            truth = self.oracle.truth(build)
            requests.append((self.deploy(build, truth), build, truth))
            seen.update(other.relation for other in truth.comparisons)
            seen.update([truth.mark or "unmarked"])
            seen.update(["failed"] * build.fails + ["old"] * truth.is_refused)
        # Later deployments must not change what a request shows.
        for request in requests:
            self.check(*request)
        counts = ", ".join(f"{seen[name]} {name}" for name in sorted(seen))
        return f"{count} builds ({counts}), {self.differences} differences"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("cli", help="the path of the CLI")
    parser.add_argument("repositories", nargs="+", type=pathlib.Path)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument(
        "--count", type=int, default=40,
        help="the builds in a full clone; a shallow clone has a quarter")
    options = parser.parse_args()
    differences = 0
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory())).resolve()
        server = Server(options.assembly, Sqlite(folder), folder, cleanup)
        for number, repository in enumerate(options.repositories):
            for depth in (None, 1, 50):
                replay = Replay(
                    os.path.abspath(options.cli), server, repository.resolve(),
                    depth, folder)
                count = options.count // 4 if depth else options.count
                result = replay.run(count, options.seed + number)
                print(f"{repository}, depth {depth or 'full'}: {result}",
                      flush=True)
                differences += replay.differences
    sys.exit(1 if differences else 0)


if __name__ == "__main__":
    main()
