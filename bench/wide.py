#!/usr/bin/env python3
"""Measures a lightly used server, one call at a time. See bench/README.md."""
import argparse
import collections
import contextlib
import functools
import json
import os
import pathlib
import re
import shlex
import sys
import tempfile
import time
from collections.abc import Callable

from upgrade import Postgres, Server, Sqlite, token, until
from wide_calls import ASSETS, CALLS, Call
from wide_clients import (
    Client, Cost, NotFound, cost_of, cpu_ms, resident_mib, run_cli)
from wide_coverage import commands_in, matches, pages, routes_in, uncalled
from wide_data import DEPLOYMENTS, Subjects, populate
from wide_report import Column, print_gaps, print_table, timing_of

START = "Start until ready"
LONGEST_REPEATED_MS = 2500
PASSWORD = "seven green lanterns drift north"


class Build:
    """An unpacked server archive."""

    def __init__(self, argument: str, cli: str | None) -> None:
        self.name, folder = argument.split("=", 1)
        self.assembly = os.path.join(folder, "Approvals.Host.dll")
        self.cli = os.path.abspath(
            cli or next(pathlib.Path(folder, "cli").glob("approvals-*")))

    @functools.cached_property
    def commands(self) -> set[str]:
        with tempfile.TemporaryDirectory() as home:
            return set(commands_in(lambda words: run_cli(
                self.cli, words, pathlib.Path(home), dict(os.environ))))


class Installation:
    """One build with its own database."""

    def __init__(self, build: Build, engine: str,
                 cleanup: contextlib.ExitStack) -> None:
        self.build = build
        self.cleanup = cleanup
        self.folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        is_sqlite = engine == "sqlite"
        self.database: Sqlite | Postgres = (
            Sqlite(self.folder) if is_sqlite else Postgres(self.folder))
        cleanup.callback(self.database.stop)
        self.costs: dict[str, list[Cost]] = collections.defaultdict(list)

    def start(self) -> None:
        self.server = Server(
            self.build.assembly, self.database, self.folder, self.cleanup,
            waits=False)
        until(self.server.is_ready, pause=0.02)
        wall_ms = (time.monotonic() - self.server.started) * 1000
        self.costs[START].append(Cost(wall_ms, cpu_ms(self.server)))
        self.subjects = Subjects(self.server, self.folder)

    def install(self, count: int) -> None:
        """Creates the database, and signs the browser in."""
        self.start()
        self.routes = routes_in(self.subjects.send("GET /openapi/v1.json"))
        self.client = Client(self.server)
        link = self.subjects.invite_browser_user()
        self.client.browse(
            link, self.client.form_of(link) | {"password": PASSWORD})
        populate(
            self.subjects, self.database, count, DEPLOYMENTS in self.routes)

    def has(self, call: Call) -> bool:
        """Otherwise, status 404 shows that the build lacks a route."""
        if call.requires and call.requires not in self.routes:
            return False
        if not call.words.startswith("approvals "):
            return True
        return any(matches(call.words, name) for name in self.build.commands)

    def prepare(self, call: Call) -> Callable[[], object]:
        """Does the work that the call's time must not include."""
        client, fill = self.client, self.subjects.fill
        if call is ASSETS:
            assets = client.assets_of("/")
            return lambda: [client.browse(path) for path in assets]
        verb, *words = shlex.split(fill(call.words))
        is_key = call.user.startswith("{")
        credential = fill(call.user) if is_key else token(call.user)
        if verb == "approvals":
            variables = os.environ | {
                "APPROVALS_URL": f"http://127.0.0.1:{self.server.port}",
                "APPROVALS_TOKEN": credential}
            return lambda: run_cli(
                self.build.cli, words, self.folder, variables)
        if words[0].startswith("/api/"):
            body = None if call.body is None else fill(json.dumps(call.body))
            return lambda: client.call_api(verb, words[0], body, credential)
        form = client.form_of("/") if verb == "POST" else None
        return lambda: client.browse(words[0], form)

    def time(self, call: Call) -> None:
        earlier = self.costs.get(call.name, [])
        if earlier and earlier[-1].wall_ms > LONGEST_REPEATED_MS:
            return
        cost = cost_of(self.server, self.prepare(call))
        self.costs[call.name].append(cost)

    def column(self, size: str) -> Column:
        timings = {
            name: timing_of(costs) for name, costs in self.costs.items()}
        return Column(
            self.build.name, size, timings, resident_mib(self.server))


def time_call(call: Call, sites: list[Installation], repeats: int) -> None:
    """Takes turns, so that changes in machine speed affect all builds."""
    *older, current = sites
    able = [site for site in older if site.has(call)]
    for _ in range(1 + repeats):
        for site in able:
            with contextlib.suppress(NotFound):
                site.time(call)
        current.time(call)


def measure(
        sites: list[Installation], count: int, calls: list[Call],
        options: argparse.Namespace) -> list[Column]:
    size = f"{count:,} requests" if count else "empty"
    print(f"Measuring: {size}", file=sys.stderr)
    for site in sites:
        site.install(count)
    for _ in range(options.starts - 1):
        for site in sites:
            site.start()
            site.server.stop()
    for site in sites:
        site.start()
        site.client.connect(site.server)
        time.sleep(options.pause)
    for call in calls:
        time_call(call, sites, options.repeats)
    return [site.column(size) for site in sites]


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "builds", nargs="+", metavar="NAME=FOLDER",
        help="unpacked server archives, with the current one last")
    parser.add_argument(
        "--database", choices=("sqlite", "postgres"), default="sqlite")
    parser.add_argument(
        "--sizes", type=int, nargs="+", default=[0, 100_000],
        help="the numbers of stored requests")
    parser.add_argument(
        "--starts", type=int, default=3, help="restarts of each server")
    parser.add_argument(
        "--pause", type=float, default=3,
        help="seconds between the start and the first call")
    parser.add_argument(
        "--repeats", type=int, default=3, help="calls after the first")
    parser.add_argument(
        "--only", default="", help="a regular expression that selects calls")
    parser.add_argument("--cli", help="the CLI, if the folders have none")
    return parser.parse_args()


def main() -> None:
    options = parse_options()
    builds = [Build(argument, options.cli) for argument in options.builds]
    calls = [call for call in CALLS if re.search(options.only, call.name)]
    columns = []
    for count in options.sizes:
        with contextlib.ExitStack() as cleanup:
            sites = [
                Installation(build, options.database, cleanup)
                for build in builds]
            columns += measure(sites, count, calls, options)
    print_table([START, *(call.name for call in calls)], columns)
    print_gaps(columns)
    if not options.only:
        known = sites[-1].routes | pages() | builds[-1].commands
        missed = uncalled(known, [call.words for call in calls])
        print("\nNot called:", ", ".join(f"`{name}`" for name in missed))


if __name__ == "__main__":
    main()
