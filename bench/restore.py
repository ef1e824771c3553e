#!/usr/bin/env python3
"""Measures a complete and an incomplete restore.

See docs/reference/performance.md.
"""
import argparse
import contextlib
import os
import pathlib
import re
import subprocess
import tempfile
import time

from upgrade import ORIGINALS, TABLES, Postgres, Server, Sqlite, until

LOST_REVOCATIONS = 500
OPERATOR = "root@example.com"


def run(assembly: str, database: str, text: str, *arguments: str) -> None:
    """Runs a server command, and prints what it has cost."""
    settings = {
        "Database__Provider": database, "Database__ConnectionString": text}
    started = time.monotonic()
    process = subprocess.Popen(
        ["dotnet", assembly, *arguments], env=os.environ | settings,
        stdout=subprocess.PIPE, text=True)
    # The peak in rusage would include the memory of this process.
    peak = 0
    while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
        state = pathlib.Path(f"/proc/{process.pid}/status").read_text()
        if found := re.search(r"VmHWM:\s*(\d+)", state):
            peak = int(found[1])
        time.sleep(0.05)
    _, status, usage = ended
    output = process.stdout.read() if process.stdout else ""
    if status:
        raise RuntimeError(output)
    for line in output.splitlines():
        if line.startswith("  "):
            print(line)
    print(f"{' '.join(arguments[:2])}: {time.monotonic() - started:.1f} s, "
          f"{usage.ru_utime + usage.ru_stime:.1f} s of CPU time, "
          f"{peak / 1024:.0f} MiB")


def approved(database: Sqlite | Postgres, limit: int) -> list[str]:
    return database.column(
        "SELECT id FROM approval_requests WHERE status = 'approved' "
        f"LIMIT {limit}")


def measure(
        options: argparse.Namespace, folder: pathlib.Path,
        cleanup: contextlib.ExitStack) -> None:
    assembly = os.path.abspath(options.assembly)
    database: Sqlite | Postgres = (
        Sqlite(folder) if options.database == "sqlite" else Postgres(folder))
    cleanup.callback(database.stop)
    current = database.connection_string

    server = Server(assembly, database, folder, cleanup)
    originals = min(ORIGINALS, options.count // 2)
    for number in range(originals):
        server.create(number, [])
    for request in approved(database, originals):
        path = f"/api/approvals/{request}"
        requester = server.send("GET", path)[1]["requester"]
        server.write(
            path + "/collect", None, requester.removeprefix("user:"), [])
    until(lambda: not database.column("SELECT 1 FROM approval_intents"))
    server.stop()
    for table in [*TABLES, "collected_decisions"]:
        database.multiply(table, options.count // originals - 1)

    backup = str(folder / "backup.db")
    if isinstance(database, Sqlite):
        run(assembly, "sqlite", current, "db", "backup", backup)
    else:
        for name in ("restored", "incomplete"):
            database.column(f"CREATE DATABASE {name} TEMPLATE postgres "
                            "STRATEGY FILE_COPY")

    server = Server(assembly, database, folder, cleanup)
    for request in approved(database, LOST_REVOCATIONS):
        path = f"/api/approvals/{request}/revoke"
        server.write(path, {"reason": "Wrong build"}, OPERATOR, [])
    server.stop()

    if isinstance(database, Sqlite):
        run(assembly, "sqlite", current, "db", "restore", backup)
        print("Without the previous database:")
        run(assembly, "sqlite", str(folder / "new.db"),
            "db", "restore", backup)
    else:
        run(assembly, "postgres", current + ";Database=restored",
            "db", "carry-over", "--from", current)
        print("Without the previous database:")
        run(assembly, "postgres", current + ";Database=incomplete",
            "db", "carry-over", "--none")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["sqlite", "postgres"])
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("--count", type=int, default=200_000)
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = cleanup.enter_context(tempfile.TemporaryDirectory())
        measure(options, pathlib.Path(folder), cleanup)


if __name__ == "__main__":
    main()
