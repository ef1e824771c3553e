#!/usr/bin/env python3
"""Compares the latency tests' durations with targets. See bench/README.md."""
import argparse
import pathlib
import re
import sys

# The percentile and its limit in milliseconds. A target applies to every
# variant, which a test names in parentheses.
TARGETS = {
    "request after a kill": ("p99", 2000),
    "gap between successful requests": ("max", 2000),
    "vote across a partition": ("p99", 2000),
    "deadline of a killed node": ("max", 10_000),
    "deadline": ("p99", 1000),
    "comment beside a locked row": ("p99", 3000),
    "read while the database hangs": ("p90", 300),
    "recovery after the hang": ("max", 15_000),
    "decision from an unconnected node": ("p99", 2000),
    "decision webhook": ("p95", 1000),
    "superseded request": ("p95", 1000),
    "refusal of a revoked key": ("p99", 2000),
    "closing of its stream": ("p99", 5000),
    "group change": ("p99", 2000),
    "deactivation": ("p99", 2000),
    "sign-out": ("p99", 2000),
    "revocation after a failover that lost commits": ("max", 2000),
    "in-app notification": ("p99", 2000),
    "oversized policy with status 401": ("p95", 50),
    "oversized policy with status 400": ("p95", 100),
    "largest policy": ("p90", 200),
    "guide search": ("p90", 5),
    "votes during a flood": ("p50", 20),
    "closing of a slow connection with a 5 s limit": ("max", 10_000),
    "closing of a slow connection with a 15 s limit": ("max", 20_000),
    "start of the image": ("p50", 3000),
    "Back or Forward": ("p95", 1000),
    "batch of 50 decisions shown": ("p90", 1000),
    "vote shown on another node": ("p90", 300),
}
# These may take twice as long as their baseline, if that exceeds the limit.
BASELINES = {"votes during a flood": "votes before a flood"}
LINE = re.compile(r"Latency of (.+?)( \(.*\))?: \d+ samples, (.*)")
PERCENTILE = re.compile(r"(\w+) (-?[\d.]+) ms")

Measurements = dict[str, dict[str, dict[str, float]]]


def read(logs: list[pathlib.Path]) -> Measurements:
    """Returns the milliseconds by name, variant and percentile."""
    measured: Measurements = {}
    for log in logs:
        for name, variant, values in LINE.findall(log.read_text()):
            measured.setdefault(name, {})[variant] = {
                percentile: float(value)
                for percentile, value in PERCENTILE.findall(values)}
    return measured


def compare(measured: Measurements, name: str, variant: str) -> str:
    limit: float
    percentile, limit = TARGETS[name]
    if name in BASELINES:
        limit = max(limit, 2 * measured[BASELINES[name]][variant][percentile])
    value = measured[name][variant][percentile]
    verdict = "met" if value < limit else "MISSED"
    return (f"{verdict:6} {name}{variant}: {percentile} {value:.1f} ms, "
            f"target < {limit:.0f} ms")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "logs", nargs="+", type=pathlib.Path, help="TestResults/release-*.trx")
    measured = read(parser.parse_args().logs)
    for name in TARGETS:
        for variant in measured.get(name, {}):
            print(compare(measured, name, variant))
    known = [*TARGETS, *BASELINES.values()]
    errors = [
        *(f"Not measured: {name}" for name in known if name not in measured),
        *(f"No target: {name}" for name in measured if name not in known)]
    if errors:
        sys.exit("\n".join(errors))


if __name__ == "__main__":
    main()
