"""Checks the line length of the files named on standard input."""
import re
import sys
from pathlib import Path

BASELINE = Path(__file__).with_name("long-lines.txt")


def read_lines(path: Path) -> list[str]:
    return path.read_text(encoding="utf-8-sig").split("\n")


def read_limit() -> int:
    for line in read_lines(Path(".editorconfig")):
        setting = re.fullmatch(r"max_line_length = (\d+)", line)
        if setting:
            return int(setting[1])
    sys.exit(".editorconfig does not set max_line_length.")


def read_baseline() -> dict[str, int]:
    """Returns the number of long lines in each older file."""
    lines = [line for line in read_lines(BASELINE) if line[:1].isdigit()]
    rows = [line.split(" ", 1) for line in lines]
    return {path: int(count) for count, path in rows}


def errors_in(path: str, limit: int, allowed: int | None) -> list[str]:
    lines = enumerate(read_lines(Path(path)), 1)
    too_long = [number for number, line in lines if len(line) > limit]
    if allowed is None:
        return [f"{path}:{number}: The line is over {limit} columns."
                for number in too_long]
    if len(too_long) > allowed:
        return [f"{path}: The number of lines over {limit} columns "
                f"grew from {allowed} to {len(too_long)}."]
    return []


def main() -> int:
    limit = read_limit()
    baseline = read_baseline()
    errors = []
    for path in sys.stdin.read().splitlines():
        errors += errors_in(path, limit, baseline.get(path))
    for error in errors:
        print(error)
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
