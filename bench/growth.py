#!/usr/bin/env python3
"""Measures what lists read as the history grows. See bench/README.md."""
import argparse
import contextlib
import datetime
import itertools
import pathlib
import statistics
import tempfile
import time
import urllib.request

from growth_data import (
    BY_PEOPLE, DEVELOPER, ORIGINALS, PERIOD_MS, START_MS, add_copies,
    create_originals)
from upgrade import Postgres, Server, Sqlite, token

MIDDLE = datetime.datetime.fromtimestamp(
    (START_MS + PERIOD_MS // 2) / 1000, datetime.timezone.utc
).strftime("%Y-%m-%dT%H:%M:%SZ")
FILTERS = [
    "", "automatic=false", "automatic=true", "own=true", "cause=votes",
    "cause=timeout", "status=rejected", "status=approved",
    "effectiveStatus=expired", "effectiveStatus=revoked", "priority=critical",
    "workflowId=deploy-1", "policy=deploy",
    "requester=user:author2@example.com",
    "initiator=user:author1@example.com", "approver=user:voter1@example.com",
    "tag=team:team-1", f"to={MIDDLE}", f"createdTo={MIDDLE}", "q=zebra",
    "q=unicorn",
]
PATHS = [
    "/", "/history", "/requests", "/api/approvals/pending",
    "/api/approvals/pending?q=git", "/api/approvals/ids?endsWith=0123abcd",
    *(f"/api/approvals/history?{query}" for query in FILTERS),
]
READERS: dict[str, tuple[str, list[str], list[str]]] = {
    "developer": (DEVELOPER, ["developers"], ["requester", "approver"]),
    "operator": ("ops@example.com", [], ["operator", "auditor"]),
}
LISTS = [
    *itertools.product(READERS, PATHS),
    ("operator", "/statistics"),
    ("operator", "/api/approvals/statistics?automatic=false"),
]
COMMON = [
    *itertools.product(READERS, ["/api/approvals/history?q=git"]),
    ("operator", "/api/approvals/statistics"),
]
WRITES = itertools.count(1)


def get(server: Server, reader: str, path: str) -> float:
    """Returns the duration in milliseconds."""
    started = time.monotonic()
    with urllib.request.urlopen(urllib.request.Request(
            f"http://127.0.0.1:{server.port}{path}",
            headers={"Authorization": f"Bearer {token(*READERS[reader])}"}
    )) as answer:
        answer.read()
    return (time.monotonic() - started) * 1000


def bytes_read(server: Server) -> int:
    counters = pathlib.Path(f"/proc/{server.process.pid}/io").read_text()
    return int(counters.split()[1])


def kilobytes_of(
        server: Server, database: Sqlite | Postgres, reader: str,
        path: str) -> int:
    """PostgreSQL's buffers, or SQLite's reads with an empty cache."""
    if isinstance(database, Sqlite):
        # A write of another connection empties the server's page caches.
        database.column(f"PRAGMA user_version = {next(WRITES)}")
        before = bytes_read(server)
        get(server, reader, path)
        return (bytes_read(server) - before) // 1000
    database.column("SELECT pg_stat_statements_reset()")
    get(server, reader, path)
    return int(database.column("""
        SELECT coalesce(sum(shared_blks_hit + shared_blks_read), 0)
        FROM pg_stat_statements
        WHERE query ~ 'approval_(requests|assignees|search|votes)'
        """)[0]) * 8192 // 1000


def measure_lists(server: Server, database: Sqlite | Postgres) -> list[int]:
    """The lowest of four counts, because background jobs also read."""
    return [
        min(kilobytes_of(server, database, reader, path) for _ in range(4))
        for reader, path in LISTS]


def time_common(server: Server, label: str) -> None:
    for reader, path in COMMON:
        count = 3 if "statistics" in path else 200
        durations = [get(server, reader, path) for _ in range(count)]
        median = statistics.median(durations[count // 2:])
        print(f"{label}: {median:.1f} ms for {path} as {reader}", flush=True)


def open_database(name: str, folder: pathlib.Path) -> Sqlite | Postgres:
    if name == "sqlite":
        return Sqlite(folder)
    database = Postgres(folder)
    database.column(
        "ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statements'")
    database.run("pg_ctl", "-w", "-l", database.data / "log", "restart")
    database.column("CREATE EXTENSION pg_stat_statements")
    return database


def print_table(sizes: list[int], columns: list[list[int]]) -> None:
    print("kB read at", *(f"{size:,}" for size in sizes), "and the ratio")
    for (reader, path), *cells in zip(LISTS, *columns):
        ratio = max(cells) / max(cells[0], 1)
        print(*(f"{cell:7}" for cell in cells), f"{ratio:5.2f}", reader, path)


def measure(
        options: argparse.Namespace, folder: pathlib.Path,
        cleanup: contextlib.ExitStack) -> None:
    database = open_database(options.database, folder)
    cleanup.callback(database.stop)
    server = Server(options.assembly, database, folder, cleanup)
    create_originals(server, database)
    server.stop()
    add_copies(database, BY_PEOPLE - ORIGINALS, automatic=False)
    count = BY_PEOPLE + ORIGINALS
    columns = []
    for size in options.sizes:
        print(f"Growing to {size:,} requests", flush=True)
        add_copies(database, size - count, automatic=True)
        count = size
        is_compared = options.against and size == options.compare_at
        if is_compared:
            server = Server(options.against, database, folder, cleanup)
            time_common(server, "Other server")
            server.stop()
        server = Server(options.assembly, database, folder, cleanup)
        if is_compared:
            time_common(server, "This server")
        columns.append(measure_lists(server, database))
        server.stop()
    print_table(options.sizes, columns)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["sqlite", "postgres"])
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument(
        "--sizes", type=int, nargs="+", default=[20_000, 200_000])
    parser.add_argument(
        "--against", help="another server, for common words and statistics")
    parser.add_argument("--compare-at", type=int, default=200_000)
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = cleanup.enter_context(tempfile.TemporaryDirectory())
        measure(options, pathlib.Path(folder), cleanup)


if __name__ == "__main__":
    main()
