"""Prints the time of each stage of a run, and its ten slowest test classes.

The argument is a folder with TRX files and the file "stages" of timing.sh.
"""
import os
import sys
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

NAMESPACE = "{http://microsoft.com/schemas/VisualStudio/TeamTest/2010}"
SHOWN = 10


class Mark(NamedTuple):
    """The clocks at the start of a stage, in seconds."""

    wall: int
    cpu: int
    stage: str


def read_mark(line: str) -> Mark:
    wall, ticks, stage = line.split(" ", 2)
    return Mark(int(wall), int(ticks) // os.sysconf("SC_CLK_TCK"), stage)


def minutes_of(seconds: int) -> str:
    return f"{seconds // 60}:{seconds % 60:02}"


def seconds_of(duration: str) -> float:
    hours, minutes, seconds = duration.split(":")
    return int(hours) * 3600 + int(minutes) * 60 + float(seconds)


def print_stage(name: str, start: Mark, end: Mark) -> None:
    cpu = minutes_of(end.cpu - start.cpu) if end.cpu else "unknown"
    print(f"{minutes_of(end.wall - start.wall):>9} {cpu:>9}  {name}")


def print_stages(folder: Path) -> None:
    lines = (folder / "stages").read_text().splitlines()
    marks = [read_mark(line) for line in lines]
    print("Wall time  CPU time  Stage")
    for start, end in zip(marks, marks[1:]):
        print_stage(start.stage, start, end)
    print_stage("total", marks[0], marks[-1])


def print_slowest_classes(folder: Path) -> None:
    durations = defaultdict(list)
    for file in folder.glob("*.trx"):
        results = ElementTree.parse(file).iter(f"{NAMESPACE}UnitTestResult")
        for result in results:
            method = result.get("testName", "").partition("(")[0]
            name = method.rpartition(".")[0].removeprefix("Approvals.")
            durations[name].append(seconds_of(result.get("duration", "0:0:0")))
    if not durations:
        return
    print("\nWall time     Tests  Slowest test classes")
    slowest = sorted(durations, key=lambda name: -sum(durations[name]))
    for name in slowest[:SHOWN]:
        time = minutes_of(round(sum(durations[name])))
        print(f"{time:>9} {len(durations[name]):>9}  {name}")


if __name__ == "__main__":
    print_stages(Path(sys.argv[1]))
    print_slowest_classes(Path(sys.argv[1]))
