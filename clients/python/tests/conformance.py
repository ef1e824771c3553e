"""The programs of the conformance suite: conformance.py ask|decorator.

Each creates the file MARKER as its action, or exits with code 10.
"""

import asyncio
import os
import pathlib
import sys
from typing import Iterator, Mapping

from approvals import NotApproved, gate

MARKER = pathlib.Path(os.environ["MARKER"])


def ask() -> None:
    approval = gate.ask("Deploy")
    if sibling := os.environ["SIBLING"]:
        gate.ask(sibling)
        gate.check(approval.id)
    MARKER.touch()


class Script(Mapping[str, str]):
    """An argument that changes when the file SCRIPT does."""

    def __getitem__(self, key: str) -> str:
        return pathlib.Path(os.environ["SCRIPT"]).read_text()

    def __iter__(self) -> Iterator[str]:
        return iter(["text"])

    def __len__(self) -> int:
        return 1


@gate.approved("Deploy")
async def deploy(script: Mapping[str, str]) -> None:
    MARKER.touch()


if __name__ == "__main__":
    try:
        if sys.argv[1] == "ask":
            ask()
        else:
            asyncio.run(deploy(Script()))
    except NotApproved as refusal:
        print(refusal)
        sys.exit(10)
