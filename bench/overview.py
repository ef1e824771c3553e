#!/usr/bin/env python3
"""Measures the overview of deployments. See bench/README.md."""
import argparse
import concurrent.futures
import contextlib
import http.client
import json
import os
import pathlib
import statistics
import tempfile
import time
from collections.abc import Callable
from typing import Any

from upgrade import Postgres, Server, Sqlite, token

ENVIRONMENTS = ("test", "staging", "canary", "production")
SERVICES = 25
PATHS = ("/deployments", "/api/deployments", "/deployments?service=service-0")
WRITERS = 16


class Connection:
    def __init__(self, server: Server) -> None:
        self.http = http.client.HTTPConnection("127.0.0.1", server.port)
        self.token = token("ci@example.com")

    def send(self, method: str, path: str, body: object = None) -> bytes:
        headers = {"Authorization": f"Bearer {self.token}",
                   "Content-Type": "application/json"}
        text = None if body is None else json.dumps(body).encode()
        self.http.request(method, path, text, headers)
        response = self.http.getresponse()
        content = response.read()
        if response.status >= 300:
            raise RuntimeError(f"{method} {path}: {content!r}")
        return content


def source_at(number: int) -> dict[str, Any]:
    """Clients list the commit and 29 of its ancestors."""
    commits = [
        {"id": f"{commit:040x}"[::-1], "at": "2026-01-01T00:00:00Z",
         "subject": f"Change number {commit} of the benchmark"}
        for commit in range(number + 30, number, -1)]
    return {"repository": "https://example.com/acme/shop", "ref": "main",
            "commits": commits}


def put_policies(server: Server) -> None:
    """Each environment is promoted from the one before it."""
    connection = Connection(server)
    for earlier, environment in zip((None, *ENVIRONMENTS), ENVIRONMENTS):
        policy = {"environment": environment, "promoteFrom": earlier,
                  "autoApprove": True}
        connection.send("PUT", f"/api/policies/{environment}", policy)


def deploy(server: Server, services: range, builds: range) -> None:
    """Deploys each build of each service to every environment."""
    def deploy_service(service: int) -> None:
        connection = Connection(server)
        for build in builds:
            for environment in ENVIRONMENTS:
                body = {"policy": environment, "source": source_at(build),
                        "service": f"service-{service}"}
                created = json.loads(
                    connection.send("POST", "/api/approvals", body))
                path = f"/api/approvals/{created['id']}"
                # Without a claim, each copy of the request is another run.
                connection.send("POST", f"{path}/start",
                                {"reportsResult": True, "claim": False})
                connection.send(
                    "POST", f"{path}/result", {"outcome": "succeeded"})

    with concurrent.futures.ThreadPoolExecutor(WRITERS) as pool:
        list(pool.map(deploy_service, services))


def cpu_time(server: Server) -> float:
    stat = pathlib.Path(f"/proc/{server.process.pid}/stat").read_text()
    user, system = stat.rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def timed(connection: Connection, path: str) -> float:
    started = time.monotonic()
    connection.send("GET", path)
    return (time.monotonic() - started) * 1000


def report(server: Server, database: Sqlite | Postgres, services: int,
           build: int, reads: int) -> None:
    """Then deploys one more build, which changes every cell of the page."""
    runs = database.column("SELECT count(*) FROM approval_requests")[0]
    label = f"{database.name}, {services} services, {int(runs):,} runs"
    connection = Connection(server)
    for path in PATHS:
        for _ in range(reads * 5 // 2):
            connection.send("GET", path)
        before = cpu_time(server)
        median = statistics.median(
            timed(connection, path) for _ in range(reads))
        cpu = (cpu_time(server) - before) / reads * 1000
        print(f"{label}, {path}: {median:.0f} ms, {cpu:.0f} ms of CPU time",
              flush=True)
    deploy(server, range(services), range(build, build + 1))
    first = timed(Connection(server), PATHS[0])
    print(f"{label}, {PATHS[0]} after every cell has changed: {first:.0f} ms",
          flush=True)


def measure(start: Callable[[], Server], database: Sqlite | Postgres,
            options: argparse.Namespace) -> None:
    builds = options.builds
    services = options.services
    first = min(SERVICES, services)
    server = start()
    put_policies(server)
    deploy(server, range(first), range(builds))
    report(server, database, first, builds, options.reads)

    server.stop()
    for table in ("approval_requests", "approval_audit_log"):
        print(f"Copying {table}", flush=True)
        database.multiply(table, options.copies)
    server = start()
    # Unlike real runs, the copies share their time with the newest run.
    deploy(server, range(first), range(builds + 1, builds + 2))
    report(server, database, first, builds + 2, options.reads)

    print(f"Deploying {services} services", flush=True)
    deploy(server, range(services), range(builds + 3, builds + 4))
    report(server, database, services, builds + 4, options.reads)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="Approvals.Host.dll")
    parser.add_argument(
        "--database", choices=("sqlite", "postgres"), default="sqlite")
    parser.add_argument("--copies", type=int, default=90)
    parser.add_argument("--services", type=int, default=500)
    parser.add_argument("--builds", type=int, default=10)
    parser.add_argument("--reads", type=int, default=40)
    arguments = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        is_sqlite = arguments.database == "sqlite"
        database: Sqlite | Postgres = (
            Sqlite(folder) if is_sqlite else Postgres(folder))
        cleanup.callback(database.stop)
        measure(
            lambda: Server(arguments.server, database, folder, cleanup),
            database, arguments)


if __name__ == "__main__":
    main()
