#!/usr/bin/env python3
"""Measures the size of a request in PostgreSQL. See bench/README.md."""
import argparse
import contextlib
import pathlib
import tempfile
import uuid

from upgrade import Postgres, Server, until


def decide(server: Server, number: int) -> None:
    voters = [f"approver{(number + n) % 20}@example.com" for n in range(2)]
    body = {
        "title": f"Deploy checkout 2.{number}.0 to production",
        "description": "Fixes the retry of failed card payments.",
        "approvers": [f"user:{voter}" for voter in voters],
        "requireMinApprovers": 2,
        "context": {"commit": uuid.uuid4().hex},
    }
    requester = f"dev{number % 50}@example.com"
    request = server.write("/api/approvals", body, requester, [])
    for voter in voters:
        server.write(f"/api/approvals/{request['id']}/approve", {}, voter, [])


def size_of(database: Postgres) -> int:
    until(lambda: not database.column("SELECT 1 FROM approval_intents"))
    return int(database.column("SELECT pg_database_size('postgres')")[0])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("--count", type=int, default=4_000)
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        database = Postgres(folder)
        cleanup.callback(database.stop)
        server = Server(options.assembly, database, folder, cleanup)
        before = size_of(database)
        for number in range(options.count):
            decide(server, number)
        growth = size_of(database) - before
        print(f"{growth / 1e6:.0f} MB, "
              f"{growth / options.count / 1e3:.1f} kB per request")


if __name__ == "__main__":
    main()
