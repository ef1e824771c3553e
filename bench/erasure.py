#!/usr/bin/env python3
"""Measures the erasure of an operator. See docs/reference/performance.md."""
import argparse
import concurrent.futures
import contextlib
import os
import pathlib
import tempfile
import time

from upgrade import Postgres, Server, Sqlite

OPERATOR = "root@example.com"


def processor_seconds(server: Server) -> float:
    status = pathlib.Path(f"/proc/{server.process.pid}/stat").read_text()
    user, system = status.rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def write_entry(server: Server, actor: str, durations: list[float]) -> None:
    """A sign-out adds one entry to the administration log."""
    path = "/api/people/someone@example.com/sign-out"
    server.write(path, None, actor, durations)


def measure(server: Server, entries: int) -> None:
    name = f"operator{entries}@example.com"
    for _ in range(entries):
        write_entry(server, name, [])
    durations: list[float] = []
    erasure: list[float] = []
    before = processor_seconds(server)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        erasing = pool.submit(
            server.write, f"/api/people/{name}/erase", {"reason": "Left"},
            OPERATOR, erasure)
        while not durations or not erasing.done():
            write_entry(server, OPERATOR, durations)
            server.create(0, durations)
            time.sleep(0.01)
        erasing.result()
    print(
        f"{entries} entries: erased in {erasure[0]:.2f} s, "
        f"{processor_seconds(server) - before:.2f} s of server CPU, "
        f"slowest of {len(durations)} writes {max(durations):.3f} s")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["sqlite", "postgres"])
    parser.add_argument("assemblies", nargs="+", help="servers to compare")
    parser.add_argument(
        "--entries", type=int, nargs="+", default=[200, 2_000, 20_000],
        help="the numbers of log entries that name the erased operator")
    arguments = parser.parse_args()
    for assembly in arguments.assemblies:
        print(assembly, flush=True)
        with contextlib.ExitStack() as cleanup:
            folder = pathlib.Path(
                cleanup.enter_context(tempfile.TemporaryDirectory()))
            is_sqlite = arguments.database == "sqlite"
            database: Sqlite | Postgres = (
                Sqlite(folder) if is_sqlite else Postgres(folder))
            cleanup.callback(database.stop)
            server = Server(assembly, database, folder, cleanup)
            # The first erasure warms the server up.
            for entries in arguments.entries:
                measure(server, entries)


if __name__ == "__main__":
    main()
