#!/usr/bin/env python3
"""Times three cases at two sizes, ten times apart. See bench/README.md."""
import argparse
import contextlib
import functools
import hashlib
import pathlib
import statistics
import tempfile
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from erasure import processor_seconds
from upgrade import Server, Sqlite, until

APPROVER = "ann@example.com"
CLIENTS = 16
DAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
LISTED_COMMITS = 30


def call(
        server: Server, method: str, path: str, body: object = None,
        user: str = "ci@example.com") -> Any:
    status, answer = server.send(method, "/api" + path, body, user)
    if status >= 300:
        raise RuntimeError(f"{path} returned {status}: {answer}")
    return answer


def create(server: Server, **fields: object) -> str:
    body = dict(title="Deploy", approvers=[f"user:{APPROVER}"], **fields)
    return str(call(server, "POST", "/approvals", body)["id"])


def describe(server: Server, calls: list[Callable[[], object]]) -> str:
    """The median duration and the mean CPU time of the calls."""
    durations = []
    before = processor_seconds(server)
    for run in calls:
        started = time.monotonic()
        run()
        durations.append(time.monotonic() - started)
    cpu = (processor_seconds(server) - before) / len(calls)
    return (f"{statistics.median(durations) * 1000:.0f} ms, "
            f"CPU {cpu * 1000:.0f} ms")


def commit(age: int) -> dict[str, str]:
    committed = time.gmtime(1_700_000_000 - 60 * age)
    return {"id": hashlib.sha1(str(age).encode()).hexdigest(),
            "subject": f"Change {age}",
            "at": time.strftime("%Y-%m-%dT%H:%M:%SZ", committed)}


def old_commits(server: Server, database: Sqlite, count: int) -> str:
    """Concurrent jobs ask in one group, with ever older commits."""
    group = uuid.uuid4().hex

    def ask(age: int) -> str:
        commits = [commit(age + n) for n in range(LISTED_COMMITS)]
        return create(server, concurrency=group, source={"commits": commits})

    before = processor_seconds(server)
    with ThreadPoolExecutor(CLIENTS) as clients:
        list(clients.map(ask, range(count)))
    unrelated = create(server)
    created = time.monotonic()
    until(lambda: database.column(
        "SELECT 1 FROM approval_notifications "
        f"WHERE approval_id = '{unrelated}'"), pause=0.01)
    delay = time.monotonic() - created
    until(lambda: not database.column("SELECT 1 FROM approval_intents"))
    pending = database.column(
        "SELECT id FROM approval_requests "
        f"WHERE concurrency = '{group}' AND status = 'pending'")
    return (f"CPU {processor_seconds(server) - before:.1f} s, "
            f"an unrelated notification after {delay * 1000:.0f} ms, "
            f"{len(pending)} still pending")


def freezes(server: Server, count: int, repeats: int) -> str:
    """Lists the freezes of weekly schedules with 14 spans each."""
    weekly = [
        {"from": f"{day} {hour}:00", "until": f"{day} {hour + 1}:00"}
        for day in DAYS for hour in (10, 20)]
    schedules = [
        call(server, "POST", "/freeze-schedules",
             {"reason": f"Window {n}", "timeZone": "UTC", "weekly": weekly})
        for n in range(count)]
    result = describe(
        server, [lambda: call(server, "GET", "/freezes")] * repeats)
    for schedule in schedules:
        call(server, "DELETE", f"/freeze-schedules/{schedule['id']}")
    return result


def changes(server: Server, count: int, repeats: int) -> str:
    """Requests changes to a tool call that has a secret and many values."""
    arguments = {
        "password": "correct-horse-battery-staple", "table": "orders",
        "rows": [[n % 10] for n in range(count)]}
    context = {"toolCall": {"name": "insert", "arguments": arguments}}
    body = {"reason": "Use the other table.", "changesRequested": True,
            "suggestion": {"/toolCall/arguments/table": "drafts"}}
    ids = [create(server, context=context) for _ in range(repeats)]
    return describe(server, [
        functools.partial(
            call, server, "POST", f"/approvals/{id}/reject", body, APPROVER)
        for id in ids])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("--requests", type=int, default=40)
    parser.add_argument("--schedules", type=int, default=5)
    parser.add_argument("--values", type=int, default=3000)
    parser.add_argument("--repeats", type=int, default=9)
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        database = Sqlite(folder)
        server = Server(options.assembly, database, folder, cleanup)
        cases: list[tuple[str, int, Callable[[int], str]]] = [
            ("requests with ever older commits", options.requests,
             lambda size: old_commits(server, database, size)),
            ("values in a request for changes", options.values,
             lambda size: changes(server, size, options.repeats)),
            ("schedules in the list of freezes", options.schedules,
             lambda size: freezes(server, size, options.repeats)),
        ]
        for name, usual, run in cases:
            # The first run includes the compilation of the server's code.
            run(usual)
            for size in (usual, 10 * usual):
                print(f"{size:6,} {name}: {run(size)}", flush=True)


if __name__ == "__main__":
    main()
