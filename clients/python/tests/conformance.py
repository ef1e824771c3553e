"""The programs of the conformance suite: conformance.py ask|decorator.

Each creates the file MARKER as its action, or exits with code 10.
"""

import asyncio
import os
import pathlib
import sys

from approvals import NotApproved, gate

MARKER = pathlib.Path(os.environ["MARKER"])


def ask() -> None:
    approval = gate.ask("Deploy")
    if sibling := os.environ["SIBLING"]:
        gate.ask(sibling)
        gate.check(approval.id)
    MARKER.touch()


@gate.approved("Deploy")
async def deploy() -> None:
    MARKER.touch()


if __name__ == "__main__":
    try:
        if sys.argv[1] == "ask":
            ask()
        else:
            asyncio.run(deploy())
    except NotApproved as refusal:
        print(refusal)
        sys.exit(10)
