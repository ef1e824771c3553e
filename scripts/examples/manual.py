"""The pages of the documentation, from the working tree or from a commit."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Manual:
    commit: str | None = None

    def read(self, page: str) -> str:
        if self.commit is None:
            return (ROOT / page).read_text(encoding="utf-8")
        return git("show", f"{self.commit}:{page}")


def git(*arguments: str) -> str:
    return subprocess.check_output(
        ["git", *arguments], cwd=ROOT, encoding="utf-8"
    )
