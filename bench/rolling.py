#!/usr/bin/env python3
"""Checks lists during an upgrade and a rollback. See bench/README.md."""
import argparse
import contextlib
import os
import pathlib
import random
import socket
import subprocess
import sys
import tempfile
import threading
import time
import traceback
from collections.abc import Callable, Iterator

from rolling_data import Request, add_copies
from rolling_lists import Checker, Unavailable
from rolling_load import WRITERS, Load, Phase
from rolling_storage import (
    Fill, cpu_seconds, database_cpu_seconds, indexes_of)
from upgrade import Postgres, Server, Sqlite, environment, until

ORIGINALS = 200
OLD_SCHEMA = 56
QUIET_SECONDS = 10


class Violation(Exception):
    """A list was wrong, or a write was lost or refused."""


class Task:
    """Runs until it is stopped. An exception counts as a violation."""

    def __init__(self, load: Load, work: Callable[[threading.Event], None]):
        def run() -> None:
            try:
                work(self.stopping)
            except Exception:
                load.violations.append(traceback.format_exc())

        self.stopping = threading.Event()
        self.thread = threading.Thread(target=run, daemon=True)
        self.thread.start()

    def stop(self) -> None:
        self.stopping.set()
        self.thread.join()


class Scenario:
    def __init__(
            self, options: argparse.Namespace, folder: pathlib.Path,
            cleanup: contextlib.ExitStack) -> None:
        self.options = options
        self.folder = folder
        self.cleanup = cleanup
        is_sqlite = options.database == "sqlite"
        self.database: Sqlite | Postgres = (
            Sqlite(folder) if is_sqlite else Postgres(folder))
        cleanup.callback(self.database.stop)
        self.load = Load()
        self.copies: list[Request] = []
        self.pending: list[Request] = []
        self.checkers: dict[Server, tuple[Checker, Task]] = {}
        self.writers: list[Task] = []
        self.not_shown: list[str] = []

    def wait(self, condition: Callable[[], object]) -> None:
        until(lambda: self.load.violations or condition(), pause=0.05)
        if self.load.violations:
            raise Violation("\n".join(self.load.violations[:20]))

    @contextlib.contextmanager
    def phase(self, name: str) -> Iterator[None]:
        """Ends when every node has passed a whole round of checks."""
        self.load.phase = Phase()
        print(name, flush=True)
        yield
        goals = [(c, c.rounds + 2) for c, _ in self.checkers.values()]
        self.wait(lambda: all(c.rounds >= goal for c, goal in goals))
        print(f"  {self.load.phase}", flush=True)

    def launch(self, assembly: str) -> Server:
        """The checks begin as soon as the node reports that it is ready."""
        server = Server(
            assembly, self.database, self.folder, self.cleanup, waits=False)
        checker = Checker(server, self.load, self.copies)

        def check(stop: threading.Event) -> None:
            pause = 0.0
            while not stop.wait(pause):
                try:
                    checker.check_round()
                    pause = 0.5
                except Unavailable:
                    pause = 0.02

        self.checkers[server] = (checker, Task(self.load, check))
        return server

    def start(self, assembly: str) -> Server:
        server = self.launch(assembly)
        self.wait(server.is_ready)
        self.load.nodes = [*self.load.nodes, server]
        return server

    def stop(self, server: Server) -> None:
        self.load.nodes = [n for n in self.load.nodes if n is not server]
        self.checkers.pop(server)[1].stop()
        server.stop()

    def replace_nodes(self, assembly: str) -> None:
        for server in self.load.nodes:
            self.stop(server)
            self.start(assembly)
            checker, _ = self.checkers[self.load.nodes[-1]]
            self.wait(lambda: checker.rounds)

    def start_writers(self) -> None:
        def writer(pending: list[Request]) -> Task:
            return Task(self.load, lambda stop: self.load.run(pending, stop))

        self.writers = [
            writer(self.pending[n::WRITERS]) for n in range(WRITERS)]

    def stop_all(self) -> None:
        for writer in self.writers:
            writer.stop()
        self.load.check_writes(self.load.nodes[0])
        for server in self.load.nodes:
            self.stop(server)

    def db_migrate(self, *arguments: str) -> str:
        result = subprocess.run(
            ["dotnet", os.path.abspath(self.options.new), "db", "migrate",
             *arguments], cwd=self.folder, env=environment(self.database),
            text=True, capture_output=True, timeout=1800)
        if result.returncode:
            raise Violation(f"db migrate: {result.stdout}{result.stderr}")
        return result.stdout

    def seed(self) -> None:
        started = time.monotonic()
        server = Server(
            self.options.old, self.database, self.folder, self.cleanup)
        self.load.nodes = [server]
        self.load.set_up()
        dice = random.Random(1)
        for _ in range(ORIGINALS):
            self.load.add_request(dice, self.pending)
        until(lambda: not self.database.column(
            "SELECT 1 FROM approval_intents"))
        server.stop()
        self.load.nodes = []
        originals, _ = self.load.snapshot()
        self.copies = add_copies(
            self.database, originals, self.options.count - ORIGINALS)
        self.database.flush()
        print(f"Stored {self.options.count:,} requests on "
              f"{self.database.name} in {time.monotonic() - started:.0f} s")

    def migrate(self) -> None:
        """Kills the new node during the fill, and starts it again."""
        fill = Fill(self.database, self.copies)
        database_cpu = database_cpu_seconds(self.database)
        first = self.launch(self.options.new)
        self.wait(lambda: (
            len(fill.rows()) >= len(fill.sample) // 3 or first.is_ready()))
        was_ready = first.is_ready()
        server_cpu = cpu_seconds(first.process.pid)
        self.checkers.pop(first)[1].stop()
        first.kill()
        killed_after = time.monotonic() - first.started
        at_kill = fill.rows()
        print(f"  Killed after {killed_after:.1f} s", flush=True)

        second = self.start(self.options.new)
        ready_after = time.monotonic() - second.started
        server_cpu += cpu_seconds(second.process.pid)
        database_cpu = database_cpu_seconds(self.database) - database_cpu
        at_end = fill.rows()
        print(f"  Ready {ready_after:.1f} s after the restart. Both starts: "
              f"{killed_after + ready_after:.1f} s, "
              f"{server_cpu:.1f} s of server CPU")
        print(f"  Of {len(fill.sample)} sampled rows, {len(at_kill)} were "
              f"filled at the kill, and {len(at_end)} when the node was ready")
        if isinstance(self.database, Postgres):
            print(f"  {database_cpu:.1f} s of database CPU, including the "
                  f"load; {len(at_kill - at_end)} rows were filled twice")
        for line in second.log.read_text().splitlines():
            if " of " in line and "requests" in line:
                print(f"  Log: {line}")
        if was_ready or not 0 < len(at_kill) < len(at_end):
            self.not_shown.append("a kill during the fill")
        elif not at_kill & at_end:
            raise Violation("The fill started again instead of resuming.")

    def wait_for_indexes(self, original: set[str]) -> None:
        """Waits until no work is pending and the indexes stay the same."""
        def is_finished() -> bool:
            before = indexes_of(self.database)
            time.sleep(QUIET_SECONDS)
            return (before == indexes_of(self.database)
                    and "Nothing to do" in self.db_migrate("--dry-run"))

        self.wait(is_finished)
        current = indexes_of(self.database)
        print(f"  {len(original)} indexes became {len(current)}")
        for label, changed in (("Dropped", original - current),
                               ("Added", current - original)):
            names = sorted(sql.split(" ON ")[0].split()[-1] for sql in changed)
            print(f"  {label}: {', '.join(names) or 'none'}")
        if original <= current:
            self.not_shown.append("dropped indexes")

    def run_on_sqlite(self) -> None:
        with self.phase("Migrate, with a kill"):
            self.migrate()
        with self.phase("Serve with the new version"):
            self.start_writers()
        with self.phase("Stop"):
            self.stop_all()

    def run_on_postgres(self) -> None:
        old, new = self.options.old, self.options.new
        original = indexes_of(self.database)
        with self.phase("Serve with two old nodes"):
            first, second = self.start(old), self.start(old)
            self.start_writers()
        with self.phase("Migrate beside them, with a kill"):
            self.migrate()
        with self.phase("Replace the old nodes"):
            self.stop(first)
            self.start(new)
            self.stop(second)
        with self.phase("Wait for the indexes"):
            self.wait_for_indexes(original)
        with self.phase("Roll back node by node"):
            self.replace_nodes(old)
        with self.phase("Upgrade again"):
            self.replace_nodes(new)
        with self.phase("Wait for the indexes again"):
            self.wait_for_indexes(original)
        with self.phase("Stop, and revert the migrations"):
            self.stop_all()
            started = time.monotonic()
            self.db_migrate("--to", str(OLD_SCHEMA))
            print(f"  Reverted in {time.monotonic() - started:.1f} s")
            difference = original ^ indexes_of(self.database)
            if difference:
                raise Violation(f"These indexes differ: {sorted(difference)}")
            print(f"  All {len(original)} indexes equal the original ones")
        with self.phase("Serve with the old version"):
            self.load.check_writes(self.start(old))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["sqlite", "postgres"])
    parser.add_argument("old", help="Approvals.Host.dll of version 0.6.0")
    parser.add_argument("new", help="Approvals.Host.dll of the new version")
    parser.add_argument("--count", type=int, default=200_000)
    options = parser.parse_args()
    if options.count < 2 * ORIGINALS:
        parser.error(f"--count must be at least {2 * ORIGINALS}")
    socket.setdefaulttimeout(60)
    with contextlib.ExitStack() as cleanup:
        folder = cleanup.enter_context(tempfile.TemporaryDirectory())
        scenario = Scenario(options, pathlib.Path(folder), cleanup)
        scenario.seed()
        try:
            if options.database == "sqlite":
                scenario.run_on_sqlite()
            else:
                scenario.run_on_postgres()
        except Violation as violation:
            print(f"FAILED: {violation}")
            return 1
    print("Every list was complete, and none of the "
          f"{len(scenario.load.requests):,} written requests lost a write.")
    for step in dict.fromkeys(scenario.not_shown):
        print(f"NOT SHOWN: {step}")
    return 2 if scenario.not_shown else 0


if __name__ == "__main__":
    sys.exit(main())
