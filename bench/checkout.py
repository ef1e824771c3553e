#!/usr/bin/env python3
"""Measures `approvals run` with many or large files. See bench/README.md."""
import argparse
import contextlib
import json
import os
import pathlib
import resource
import statistics
import subprocess
import tempfile
import time

from upgrade import Server, Sqlite, token

FILES_PER_DIRECTORY = 100
REQUEST = {
    "context": {"benchmark": True},
    "autoApprove": {"path": "/benchmark", "op": "eq", "value": True},
}


def generate(checkout: pathlib.Path, count: int, commits: int) -> None:
    """Commits the files. Importing them as one pack is much faster."""
    def git(*arguments: str, text: str = "") -> None:
        subprocess.run(
            ["git", "-C", checkout, *arguments], input=text.encode(),
            check=True)

    commit = [
        "commit refs/heads/main\n"
        "committer Bench <bench@example.com> 0 +0000\ndata 0\n"]
    for number in range(count):
        path = f"src/module{number // FILES_PER_DIRECTORY}/file{number}.txt"
        content = f"This is file {number}.\n"
        commit.append(f"M 644 inline {path}\ndata {len(content)}\n{content}")
    for number in range(1, commits):
        subject = f"Change number {number} of the benchmark"
        commit.append(
            "\ncommit refs/heads/main\n"
            f"committer Bench <bench@example.com> {number} +0000\n"
            f"data {len(subject)}\n{subject}\n")
    checkout.mkdir()
    git("init", "--quiet", "--initial-branch=main")
    git("remote", "add", "origin", "https://git.example.com/acme/shop.git")
    git("fast-import", "--quiet", text="".join(commit))
    git("reset", "--quiet", "--hard")
    # Git rereads every file that is as recent as the index.
    time.sleep(1)
    git("update-index", "--refresh", "--force-write-index")


def generate_output(checkout: pathlib.Path, kind: str, count: int) -> None:
    """Writes `out`, which Git ignores, as a large file or a directory."""
    (checkout / ".git/info").mkdir(exist_ok=True)
    (checkout / ".git/info/exclude").write_text("out\n")
    if kind == "file":
        with open(checkout / "out", "wb") as file:
            file.truncate(5 << 30)
        return
    for number in range(count):
        folder = checkout / f"out/part{number // FILES_PER_DIRECTORY}"
        folder.mkdir(parents=True, exist_ok=True)
        (folder / f"file{number}.bin").write_text(f"{number}\n")


def children_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def run(command: list[str], checkout: pathlib.Path, server: Server) -> float:
    """Returns the CPU time of the CLI and its child processes."""
    environment = {
        "PATH": os.environ["PATH"],
        "HOME": str(checkout.parent),
        "DOTNET_ROOT": os.environ.get("DOTNET_ROOT", ""),
        "APPROVALS_URL": f"http://127.0.0.1:{server.port}",
        "APPROVALS_TOKEN": token("ci@example.com"),
    }
    request = checkout.parent / "request.json"
    request.write_text(json.dumps(REQUEST))
    before = children_seconds()
    result = subprocess.run(
        [*command, "--file", request, "--wait-for", "30s",
         "--", "true", "out"],
        cwd=checkout, env=environment, stdin=subprocess.DEVNULL,
        capture_output=True, text=True)
    pins_less = "Warning" in result.stderr or "not pinned" in result.stderr
    if result.returncode != 0 or pins_less:
        raise RuntimeError(f"Exit code {result.returncode}: {result.stderr}")
    return children_seconds() - before


def measure(
        commands: dict[str, list[str]], checkout: pathlib.Path,
        server: Server, pairs: int) -> None:
    # The first pair warms the server and the file cache up.
    turns = [
        [run(command, checkout, server) for command in commands.values()]
        for _ in range(pairs + 1)][1:]
    medians = []
    for name, times in zip(commands, zip(*turns)):
        medians.append(statistics.median(times))
        print(f"{name}: {medians[-1]:.2f} s of CPU time "
              f"({min(times):.2f} to {max(times):.2f})")
    print(f"ratio: {medians[0] / medians[1]:.2f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("cli", help="the path of the CLI")
    parser.add_argument(
        "baseline", nargs="?",
        help="the path of another CLI; default: the same with --no-pin .")
    parser.add_argument("--files", type=int, default=100_000)
    parser.add_argument("--commits", type=int, default=1)
    parser.add_argument(
        "--concurrency", action="store_true",
        help="name a concurrency group, so that the CLI reports its commits")
    parser.add_argument("--pairs", type=int, default=7)
    parser.add_argument(
        "--named", choices=["file", "directory"],
        help="name an ignored file of 5 GiB, or a directory with the files")
    options = parser.parse_args()
    words = ["run", "--concurrency=shop"] if options.concurrency else ["run"]
    pinned = [os.path.abspath(options.cli), *words]
    baseline = (
        [os.path.abspath(options.baseline), *words] if options.baseline
        else [*pinned, "--no-pin", "."])
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory())).resolve()
        files = 1 if options.named else options.files
        generate(folder / "checkout", files, options.commits)
        if options.named:
            generate_output(folder / "checkout", options.named, options.files)
        server = Server(options.assembly, Sqlite(folder), folder, cleanup)
        measure(
            {"pinned": pinned, "baseline": baseline}, folder / "checkout",
            server, options.pairs)


if __name__ == "__main__":
    main()
