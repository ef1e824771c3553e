#!/usr/bin/env python3
"""Measures the time from the last vote to the start. See bench/README.md."""
import argparse
import concurrent.futures
import contextlib
import os
import pathlib
import statistics
import tempfile
import time
from collections.abc import Callable
from typing import Any

from upgrade import Postgres, Server, Sqlite

REQUESTER = "ci@example.com"
VOTER = "ann@example.com"
TURN = 20

Client = Callable[[Server, str], float]


def expect(server: Server, method: str, path: str) -> Any:
    status, answer = server.send(method, path, user=REQUESTER)
    if status != 200:
        raise RuntimeError(f"{path} returned {status}: {answer}")
    return answer


def start(server: Server, path: str) -> float:
    """Returns the time at which the action may start."""
    expect(server, "POST", f"{path}/start?wait=30")
    return time.perf_counter()


def wait_and_start(server: Server, path: str) -> float:
    expect(server, "GET", f"{path}/decision?wait=30")
    expect(server, "POST", f"{path}/start")
    return time.perf_counter()


def measure(
        server: Server, client: Client,
        pool: concurrent.futures.Executor) -> float:
    """The milliseconds from sending the vote until the client may act."""
    body = {"title": "Deploy", "approvers": [f"user:{VOTER}"]}
    created = server.write("/api/approvals", body, REQUESTER, [])
    path = f"/api/approvals/{created['id']}"
    waiting = pool.submit(client, server, path)
    # The client must be waiting before the vote is sent.
    time.sleep(0.03)
    sent = time.perf_counter()
    server.write(f"{path}/approve", {}, VOTER, [])
    return (waiting.result() - sent) * 1000


def cpu_milliseconds(server: Server) -> float:
    stat = pathlib.Path(f"/proc/{server.process.pid}/stat").read_text()
    user, system = stat.rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) * 1000 / os.sysconf("SC_CLK_TCK")


def launch(
        assembly: str, engine: str, cleanup: contextlib.ExitStack) -> Server:
    folder = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
    database: Postgres | Sqlite = (
        Postgres(folder) if engine == "postgres" else Sqlite(folder))
    cleanup.callback(database.stop)
    return Server(assembly, database, folder, cleanup)


def compare(cases: dict[str, tuple[Server, Client]], count: int) -> None:
    """The cases take turns. The first half of the turns warms them up."""
    durations: dict[str, list[float]] = {name: [] for name in cases}
    cpu = dict.fromkeys(cases, 0.0)
    turns = count // TURN
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        for turn in range(2 * turns):
            print(f"\rTurn {turn + 1} of {2 * turns}", end="", flush=True)
            for name, (server, client) in cases.items():
                before = cpu_milliseconds(server)
                measured = [measure(server, client, pool) for _ in range(TURN)]
                if turn >= turns:
                    durations[name] += measured
                    cpu[name] += cpu_milliseconds(server) - before

    print()
    baseline = statistics.median(next(iter(durations.values())))
    for name, values in durations.items():
        median = statistics.median(values)
        print(f"{name}: median {median:.1f} ms ({median / baseline:.2f}), "
              f"p95 {statistics.quantiles(values, n=20)[-1]:.1f} ms, "
              f"{cpu[name] / len(values):.1f} ms of server CPU per request")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["postgres", "sqlite"])
    parser.add_argument("assembly", help="Approvals.Host.dll of this version")
    parser.add_argument("--count", type=int, default=200)
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        current = launch(options.assembly, options.database, cleanup)
        compare({
            "start": (current, start),
            "wait, start": (current, wait_and_start),
        }, max(options.count, TURN))


if __name__ == "__main__":
    main()
