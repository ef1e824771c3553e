#!/usr/bin/env python3
"""Measures how the cost of a workflow grows. See bench/README.md."""
import argparse
import contextlib
import json
import os
import pathlib
import subprocess
import tempfile
import uuid
from collections.abc import Callable
from typing import NamedTuple

from upgrade import Server, Sqlite, token

POLICY = {
    "requesters": ["user:ci@example.com"],
    "approvers": ["user:ann@example.com"],
    "autoApprove": {"path": "/benchmark", "op": "eq", "value": True},
}
GATE: dict[str, object] = {
    "id": "gate", "type": "approval",
    "config": {"title": "Release", "policy": "benchmark",
               "context": {"benchmark": True}},
}
Jobs = list[dict[str, object]]


class Cost(NamedTuple):
    wall_seconds: float
    cpu_seconds: float
    peak_mib: float


def job(name: str, dependencies: list[str]) -> dict[str, object]:
    return {"id": name, "type": "noop", "dependencies": dependencies}


def chain(size: int) -> Jobs:
    names = ["gate", *(f"job{number}" for number in range(size))]
    return [job(name, [before]) for before, name in zip(names, names[1:])]


def fan(size: int) -> Jobs:
    names = [f"job{number}" for number in range(size - 1)]
    return [*(job(name, ["gate"]) for name in names), job("join", names)]


def write(jobs: Jobs, parent: pathlib.Path) -> pathlib.Path:
    """Returns a new folder with the workflow file."""
    folder = parent / uuid.uuid4().hex
    folder.mkdir()
    workflow = {"id": folder.name, "jobs": [GATE, *jobs]}
    (folder / "workflow.json").write_text(json.dumps(workflow))
    return folder


def run(
        cli: str, server: Server, folder: pathlib.Path, size: int,
        stage: str) -> Cost:
    """Uses GNU time, because a direct child inherits Python's peak memory."""
    environment = os.environ | {
        "APPROVALS_URL": f"http://127.0.0.1:{server.port}",
        "APPROVALS_TOKEN": token("ci@example.com", roles=["requester"]),
        "XDG_STATE_HOME": str(folder / "state"),
    }
    result = subprocess.run(
        ["time", "-f", "%e %U %S %M", "-o", "cost", os.path.abspath(cli),
         "workflow", "run", "workflow.json", "--journal", "run.jsonl"],
        cwd=folder, env=environment, stdin=subprocess.DEVNULL,
        capture_output=True, text=True)
    finished = result.stderr.count(f": {stage}")
    if result.returncode or finished != size + 1:
        raise RuntimeError(
            f"{cli} exited with {result.returncode} after {finished} jobs: "
            f"{result.stderr[-2000:]}")
    wall, user, system, kib = map(float, (folder / "cost").read_text().split())
    return Cost(wall, user + system, kib / 1024)


def report(label: str, size: int, costs: dict[int, Cost]) -> None:
    """Prints the cost of a size, and its ratio to that of the first size."""
    cost = costs[size]
    line = (f"{label:24} {size:6} jobs  wall {cost.wall_seconds:7.2f} s"
            f"  CPU {cost.cpu_seconds:7.2f} s  {cost.peak_mib:5.0f} MiB")
    first = next(iter(costs))
    if size != first:
        # GNU time reports less than 10 ms as zero.
        wall, cpu, peak = (
            new / max(old, 0.01) for new, old in zip(cost, costs[first]))
        line += (f"  ({size / first:.1f} x jobs: {wall:.1f} x wall,"
                 f" {cpu:.1f} x CPU, {peak:.1f} x memory)")
    print(line, flush=True)


def measure(
        name: str, cli: str, shape: Callable[[int], Jobs], sizes: list[int],
        server: Server, parent: pathlib.Path) -> None:
    """Runs each size, and then resumes each finished journal."""
    folders = {size: write(shape(size), parent) for size in sizes}
    for suffix, stage in ("", "succeeded"), (" resumed", "already succeeded"):
        costs: dict[int, Cost] = {}
        for size, folder in folders.items():
            costs[size] = run(cli, server, folder, size, stage)
            report(f"{name} {shape.__name__}{suffix}", size, costs)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("cli", help="the path of the approvals program")
    parser.add_argument("baseline", nargs="?", help="another build of it")
    parser.add_argument(
        "--sizes", type=int, nargs="+", default=[1_000, 10_000],
        help="the numbers of jobs behind the approval")
    options = parser.parse_args()
    clis = {"current": options.cli}
    if options.baseline:
        clis["baseline"] = options.baseline
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        server = Server(options.assembly, Sqlite(folder), folder, cleanup)
        status, answer = server.send("PUT", "/api/policies/benchmark", POLICY)
        if status >= 300:
            raise RuntimeError(answer)
        # A cold server would slow the first size, and so lower the ratios.
        for cli in clis.values():
            run(cli, server, write(chain(200), folder), 200, "succeeded")
        for shape in chain, fan:
            for name, cli in clis.items():
                measure(name, cli, shape, options.sizes, server, folder)


if __name__ == "__main__":
    main()
