"""Prints the results of wide.py as Markdown."""
import statistics
from collections.abc import Callable, Iterable
from typing import NamedTuple

from wide_clients import Cost

WORST = 5


class Timing(NamedTuple):
    first: Cost
    usual: Cost


class Column(NamedTuple):
    """The results of one build on one database."""
    build: str
    size: str
    timings: dict[str, Timing]
    resident_mib: float


def timing_of(costs: list[Cost]) -> Timing:
    """The usual cost is the median of the calls after the first, if any."""
    later = costs[1:] or costs
    return Timing(costs[0], Cost(
        statistics.median(cost.wall_ms for cost in later),
        statistics.median(cost.cpu_ms for cost in later)))


def number(value: float) -> str:
    return f"{value:.1f}" if value < 10 else f"{value:,.0f}"


def cells_of(timing: Timing | None) -> list[str]:
    if timing is None:
        return ["–", "–"]
    return [f"{number(wall)} ({number(cpu)})" for wall, cpu in timing]


def print_row(cells: Iterable[str]) -> None:
    print("|", " | ".join(cells), "|")


def print_table(names: list[str], columns: list[Column]) -> None:
    print("Times are in ms: wall time, and in parentheses the server's CPU "
          "time.\n")
    headings = [
        f"{column.build}, {column.size}, {kind}"
        for column in columns for kind in Timing._fields]
    print_row(["Call", *headings])
    print("|---" * (len(headings) + 1) + "|")
    for name in names:
        print_row([f"`{name}`", *(
            cell for column in columns
            for cell in cells_of(column.timings.get(name)))])
    print_row(["Resident memory at the end", *(
        cell for column in columns
        for cell in ("", f"{column.resident_mib:.0f} MiB"))])


def print_worst(title: str, gaps: list[tuple[float, str]]) -> None:
    if gaps:
        print(f"\n{title}:\n")
    for gap, name in sorted(gaps, reverse=True)[:WORST]:
        print(f"- {number(gap)} ms: {name}")


def print_gaps(columns: list[Column]) -> None:
    """Ranks the calls of the last build."""
    own = [column for column in columns if column.build == columns[-1].build]

    def each(value: Callable[[Timing], float]) -> list[tuple[float, str]]:
        return [
            (value(timing), f"`{name}`, {column.size}")
            for column in own for name, timing in column.timings.items()]

    def beyond(column: Column, base: Column) -> list[tuple[float, str]]:
        return [
            (timing.usual.cpu_ms - base.timings[name].usual.cpu_ms,
             f"`{name}`, {column.size}, beside {base.build}, {base.size}")
            for name, timing in column.timings.items() if name in base.timings]

    print_worst("Slowest usual calls", each(lambda t: t.usual.wall_ms))
    print_worst("Longest extra wait of a first call",
                each(lambda t: t.first.wall_ms - t.usual.wall_ms))
    print_worst("Most extra CPU time on the large database",
                [gap for large in own[1:] for gap in beyond(large, own[0])])
    print_worst("Most extra CPU time beside another build", [
        gap for column in own for base in columns
        if base.size == column.size and base.build != column.build
        for gap in beyond(column, base)])
