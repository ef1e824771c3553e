#!/usr/bin/env python3
"""Measures votes under the largest policies. See bench/README.md."""
import argparse
import contextlib
import pathlib
import tempfile
from typing import Any

from erasure import processor_seconds
from upgrade import Server, Sqlite

STAGES, SETS, RULES, NAMES = 20, 5, 20, 500


def user(number: int) -> str:
    return f"user{number}@example.com"


def named(people: int) -> tuple[dict[str, Any], list[str]]:
    """All stages and sets, with named users. Odd stages share votes."""
    size = max(people // STAGES // SETS, 1)
    stages = [{
        "shareVotes": stage % 2 == 1,
        "anyOf": [[
            {"from": [
                "user:" + user((stage * size + way * 101 + rule) % NAMES)]}
            for rule in range(size)] for way in range(SETS)],
    } for stage in range(STAGES)]
    voters = [user(number) for number in range(STAGES * size)]
    return {"stages": stages}, voters


def crowded(people: int, shares: bool) -> tuple[dict[str, Any], list[str]]:
    """One stage with all sets and rules, which needs everyone's vote."""
    rules = [{"min": people if shares else people // RULES}] * RULES
    stage = {"shareVotes": shares, "anyOf": [rules] * SETS}
    return {"stages": [stage]}, [user(number) for number in range(people)]


def decide(server: Server, name: str, voters: list[str]) -> float:
    """Returns the server's CPU time per vote."""
    body = {"title": "Deploy", "policy": name}
    request = server.write("/api/approvals", body, "ci@example.com", [])
    before = processor_seconds(server)
    for voter in voters:
        path = f"/api/approvals/{request['id']}/approve"
        request = server.write(path, {}, voter, [])
    if request["status"] != "approved":
        raise RuntimeError(f"{name} ended as {request['status']}")
    return (processor_seconds(server) - before) / len(voters)


def measure(server: Server, people: int) -> None:
    policies = {
        "plain": ({"requireMinApprovers": people}, crowded(people, False)[1]),
        "named": named(people),
        "crowded": crowded(people, False),
        "shared": crowded(people, True),
    }
    for name, (policy, voters) in policies.items():
        policy["notifyChannels"] = ["in-app"]
        status, answer = server.send("PUT", f"/api/policies/{name}", policy)
        if status != 201:
            raise RuntimeError(f"{name} returned {status}: {answer}")
        # The first request warms the server up.
        decide(server, name, voters)
        cpu = decide(server, name, voters)
        print(f"{name}: {cpu * 1000:.0f} ms of CPU time per vote", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument(
        "--people", type=int, default=NAMES,
        help=f"the number of approvers, a multiple of {RULES} up to {NAMES}")
    options = parser.parse_args()
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        server = Server(options.assembly, Sqlite(folder), folder, cleanup)
        measure(server, options.people)


if __name__ == "__main__":
    main()
