"""Lists the ten slowest tests in the given TRX files."""
import sys
from xml.etree import ElementTree

NAMESPACE = "{http://microsoft.com/schemas/VisualStudio/TeamTest/2010}"
SHOWN = 10
NAME_LENGTH = 170


def seconds_of(duration: str) -> float:
    hours, minutes, seconds = duration.split(":")
    return int(hours) * 3600 + int(minutes) * 60 + float(seconds)


def main(files: list[str]) -> None:
    tests = []
    for file in files:
        for result in ElementTree.parse(file).iter(
                f"{NAMESPACE}UnitTestResult"):
            seconds = seconds_of(result.get("duration", "0:0:0"))
            name = result.get("testName", "").removeprefix("Approvals.")
            tests.append((seconds, name[:NAME_LENGTH]))
    print("Slowest tests:")
    for seconds, name in sorted(tests, reverse=True)[:SHOWN]:
        print(f"{seconds:7.1f} s  {name}")


if __name__ == "__main__":
    main(sys.argv[1:])
