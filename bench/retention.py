#!/usr/bin/env python3
"""Measures the space that retention frees. See bench/README.md."""
import argparse
import collections
import contextlib
import http.client
import os
import pathlib
import subprocess
import tempfile
import time

from storage import call_hook, create_agent, decide
from upgrade import Postgres, Server, Sqlite, token, until

SETTING = "Retention__Approvals__Automatic"
# Each table with its indexes, as name|bytes.
SIZES = {
    "postgres": (
        "SELECT relname || '|' || pg_total_relation_size(relid) "
        "FROM pg_stat_user_tables"),
    "sqlite": (
        "SELECT tbl_name || '|' || sum(pgsize) "
        "FROM dbstat JOIN sqlite_master USING (name) GROUP BY tbl_name"),
}
COMPACT = {"postgres": "VACUUM FULL", "sqlite": "VACUUM"}
TWO_DAYS = {"postgres": "interval '2 days'", "sqlite": "172800000"}

Sizes = collections.Counter[str]


def sizes_of(database: Sqlite | Postgres) -> Sizes:
    rows = (row.split("|") for row in database.column(SIZES[database.name]))
    return Sizes({table: int(size) for table, size in rows})


def compact(database: Sqlite | Postgres) -> Sizes:
    database.column(COMPACT[database.name])
    return sizes_of(database)


def wait_for_deliveries(database: Sqlite | Postgres) -> None:
    until(lambda: not database.column("SELECT 1 FROM approval_intents"))


def backdate(database: Sqlite | Postgres) -> None:
    """The shortest period is a day. An erasure restores this column."""
    database.column(
        "UPDATE approval_requests "
        f"SET decided_at = decided_at - {TWO_DAYS[database.name]} "
        "WHERE cause = 'auto'")


def print_sizes(columns: dict[str, Sizes], count: int) -> None:
    def print_row(name: str, sizes: list[int]) -> None:
        cells = "".join(f"{size / count:12.0f}" for size in sizes)
        print(f"{name:24}{cells}")

    print(f"{'Bytes per call':24}" + "".join(f"{c:>12}" for c in columns))
    for table in sorted(set[str]().union(*columns.values())):
        print_row(table, [sizes[table] for sizes in columns.values()])
    print_row("Total", [sizes.total() for sizes in columns.values()])


def download(server: Server, path: str, file: pathlib.Path) -> None:
    headers = {"Authorization": f"Bearer {token('auditor@example.com')}"}
    connection = http.client.HTTPConnection("127.0.0.1", server.port)
    with contextlib.closing(connection):
        connection.request("GET", path, headers=headers)
        response = connection.getresponse()
        if response.status != 200:
            raise RuntimeError(f"{path} returned {response.status}")
        file.write_bytes(response.read())


def measure(
        options: argparse.Namespace, folder: pathlib.Path,
        cleanup: contextlib.ExitStack) -> None:
    database: Sqlite | Postgres = (
        Sqlite(folder) if options.database == "sqlite" else Postgres(folder))
    cleanup.callback(database.stop)
    server = Server(options.assembly, database, folder, cleanup)
    key = create_agent(server)
    decide(server, 0)
    wait_for_deliveries(database)
    baseline = sizes_of(database)
    for number in range(options.count):
        call_hook(server, key, number)
    wait_for_deliveries(database)
    server.stop()
    written = sizes_of(database) - baseline
    compacted = compact(database) - baseline

    backdate(database)
    os.environ[SETTING] = "1d"
    server = Server(options.assembly, database, folder, cleanup)
    started = time.monotonic()
    summary = f"Retention erased {options.count} approvals"
    until(lambda: summary in server.log.read_text())
    print(f"{summary} in {time.monotonic() - started:.0f} s")
    archive = folder / "evidence.zip"
    keys = folder / "jwks.json"
    download(server, "/api/audit/export", archive)
    download(server, "/.well-known/jwks.json", keys)
    server.stop()
    erased = compact(database) - baseline
    print_sizes(
        {"Written": written, "Compacted": compacted, "Erased": erased},
        options.count)

    settings = os.environ | {
        "Database__Provider": database.name,
        "Database__ConnectionString": database.connection_string,
    }
    host = ["dotnet", os.path.abspath(options.assembly)]
    for command in (
            [*host, "audit", "verify"],
            [*host, "rebuild", "--check"],
            [options.cli, "audit", "verify-export", str(archive),
             "--jwks", str(keys)]):
        print(flush=True)
        subprocess.run(command, env=settings, check=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["sqlite", "postgres"])
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("cli", help="the approvals program")
    parser.add_argument("--count", type=int, default=4_000)
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = cleanup.enter_context(tempfile.TemporaryDirectory())
        measure(options, pathlib.Path(folder), cleanup)


if __name__ == "__main__":
    main()
