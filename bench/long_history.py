#!/usr/bin/env python3
"""Measures the request page of a busy workflow. See bench/README.md."""
import argparse
import contextlib
import pathlib
import statistics
import tempfile
import time
import urllib.request

from erasure import processor_seconds
from upgrade import Postgres, Server, Sqlite, token, until

APPROVER = "ann@example.com"
ORIGINALS = 100


def ask(server: Server, workflow: str, earlier: int) -> str:
    """Decides the earlier requests, and returns the ID of a pending one."""
    for number in range(earlier + 1):
        body = {"title": "Deploy", "workflowId": workflow, "jobId": "gate",
                "approvers": [f"user:{APPROVER}"],
                "context": {"build": number}}
        request = server.write("/api/approvals", body, workflow, [])["id"]
        verdict = "approve" if number % 3 else "reject"
        if number < earlier:
            server.write(f"/api/approvals/{request}/{verdict}",
                         {} if number % 3 else {"reason": "No"}, APPROVER, [])
    return str(request)


def view(server: Server, request: str) -> float:
    started = time.monotonic()
    with urllib.request.urlopen(urllib.request.Request(
            f"http://127.0.0.1:{server.port}/approvals/{request}",
            headers={"Authorization": f"Bearer {token(APPROVER)}"})) as page:
        page.read()
    return time.monotonic() - started


def measure(
        options: argparse.Namespace, folder: pathlib.Path,
        cleanup: contextlib.ExitStack) -> None:
    database: Sqlite | Postgres = (
        Sqlite(folder) if options.database == "sqlite" else Postgres(folder))
    cleanup.callback(database.stop)
    server = Server(options.assembly, database, folder, cleanup)
    originals = min(ORIGINALS, options.count)
    pending = ask(server, "busy", originals)
    server.write(f"/api/approvals/{pending}/cancel", {}, "busy", [])
    until(lambda: not database.column("SELECT 1 FROM approval_intents"))
    server.stop()
    database.multiply("approval_requests", options.count // originals)

    server = Server(options.assembly, database, folder, cleanup)
    requests = {name: ask(server, name, 10) for name in ("quiet", "busy")}
    durations: dict[str, list[float]] = {name: [] for name in requests}
    cpu = dict.fromkeys(requests, 0.0)
    for turn in range(6):
        for name, request in requests.items():
            before = processor_seconds(server)
            views = [view(server, request) for _ in range(options.views)]
            # The first two turns warm the server up.
            if turn > 1:
                durations[name] += views
                cpu[name] += processor_seconds(server) - before
    for name, views in durations.items():
        print(f"{name}: {statistics.median(views) * 1000:.1f} ms, "
              f"{cpu[name] / len(views) * 1000:.1f} ms of CPU time per view")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["sqlite", "postgres"])
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("--count", type=int, default=100_000)
    parser.add_argument(
        "--views", type=int, default=100, help="the page views in each turn")
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = cleanup.enter_context(tempfile.TemporaryDirectory())
        measure(options, pathlib.Path(folder), cleanup)


if __name__ == "__main__":
    main()
