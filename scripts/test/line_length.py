"""Checks the files named on standard input against the line length in .editorconfig."""
import re
import sys
from pathlib import Path

BASELINE = Path(__file__).with_name("long-lines.txt")


def read_limit() -> int:
    setting = re.search(r"^max_line_length = (\d+)$", Path(".editorconfig").read_text(encoding="utf-8"), re.MULTILINE)
    if setting is None:
        sys.exit(".editorconfig does not set max_line_length.")
    return int(setting[1])


def read_baseline() -> dict[str, int]:
    """Returns the number of long lines in each file that predates this check."""
    rows = [line.split(" ", 1) for line in BASELINE.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    return {path: int(count) for count, path in rows}


def main() -> int:
    limit = read_limit()
    baseline = read_baseline()
    errors = []
    for path in sys.stdin.read().splitlines():
        lines = Path(path).read_text(encoding="utf-8-sig").split("\n")
        long_lines = [(number, len(line)) for number, line in enumerate(lines, 1) if len(line) > limit]
        if path not in baseline:
            errors += [f"{path}:{number}: The line has {length} columns. The limit is {limit}." for number, length in long_lines]
        elif len(long_lines) > baseline[path]:
            errors.append(f"{path}: The number of lines over {limit} columns grew from {baseline[path]} to {len(long_lines)}.")
    for error in errors:
        print(error)
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
