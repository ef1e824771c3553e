#!/usr/bin/env python3
"""Measures the size of a request in PostgreSQL. See bench/README.md."""
import argparse
import contextlib
import functools
import http.client
import json
import pathlib
import re
import tempfile
import time
import uuid
from collections.abc import Callable

from upgrade import Postgres, Server, until

POLICY = (pathlib.Path(__file__).resolve().parents[1]
          / "samples/policies/coding-agent.json")
COUNTED_CALLS = 100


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


def create_agent(server: Server) -> str:
    """Returns the key of an agent that uses the sample policy."""
    policy = json.loads(POLICY.read_text()) | {"requesters": ["service:agent"]}
    status, answer = server.send("PUT", "/api/policies/coding-agent", policy)
    if status != 201:
        raise RuntimeError(f"The policy returned {status}: {answer}")
    body = {"name": "agent", "roles": ["requester"]}
    return str(server.write("/api/keys", body, "ops@example.com", [])["key"])


def call_hook(server: Server, key: str, number: int) -> None:
    body = {
        "session_id": f"session-{number // 600}",
        "cwd": "/home/ann/src/shop",
        "hook_event_name": "PreToolUse",
        "tool_name": "Bash",
        "tool_input": {
            "command": "git status", "description": "List the changed files"},
        "tool_use_id": uuid.uuid4().hex,
    }
    headers = {
        "Authorization": f"Bearer {key}", "Content-Type": "application/json"}
    connection = http.client.HTTPConnection("127.0.0.1", server.port)
    with contextlib.closing(connection):
        connection.request(
            "POST", "/api/hooks/claude-code?wait=30", json.dumps(body),
            headers)
        answer = json.load(connection.getresponse())["hookSpecificOutput"]
    if answer["permissionDecision"] != "allow":
        raise RuntimeError(answer)


def statements_of(
        database: Postgres, call: Callable[[int], None], count: int) -> float:
    """The SQL statements per call, less those of an idle server."""
    def logged() -> int:
        log = (database.data / "log").read_text()
        return len(re.findall(r"LOG:  (?:execute|statement)", log))

    database.column("ALTER SYSTEM SET log_statement = 'all'")
    database.column("SELECT pg_reload_conf()")
    before = logged()
    started = time.monotonic()
    for number in range(count):
        call(number)
        # An agent's calls are too far apart to share a batch.
        time.sleep(0.2)
    after = logged()
    time.sleep(time.monotonic() - started)
    idle = logged() - after
    return (after - before - idle) / count


def size_of(database: Postgres) -> int:
    until(lambda: not database.column("SELECT 1 FROM approval_intents"))
    return int(database.column("SELECT pg_database_size('postgres')")[0])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("--count", type=int, default=4_000)
    parser.add_argument(
        "--hooks", action="store_true",
        help="measure auto-approved hook calls, and count their statements")
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        database = Postgres(folder)
        cleanup.callback(database.stop)
        server = Server(options.assembly, database, folder, cleanup)
        call = functools.partial(decide, server)
        if options.hooks:
            call = functools.partial(call_hook, server, create_agent(server))
        before = size_of(database)
        for number in range(options.count):
            call(number)
        growth = size_of(database) - before
        print(f"{growth / 1e6:.0f} MB, "
              f"{growth / options.count / 1e3:.1f} kB per request")
        if options.hooks:
            count = min(COUNTED_CALLS, options.count)
            statements = statements_of(database, call, count)
            print(f"{statements:.1f} statements per call")


if __name__ == "__main__":
    main()
