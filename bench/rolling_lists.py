"""Compares a node's lists with the requests that rolling.py has written."""
import collections
import dataclasses
import random
import time
from collections.abc import Callable, Iterator
from typing import Any

from rolling_data import (
    AUTHORS, GROUP, POLICIES, TEAMS, VOTERS, WORKFLOWS, Request, now_ms,
    timestamp)
from rolling_load import CONNECTION_ERRORS, OPERATOR, WRITERS, Load
from upgrade import Server

WINDOW = 150
LONGEST_DECISION_MS = 600_000
CLOCK_TOLERANCE_MS = 250


@dataclasses.dataclass
class Query:
    """`selects` receives a request and the time of the call."""
    text: str
    selects: Callable[[Request, int], bool]
    reader: str = OPERATOR


class Unavailable(Exception):
    """The node is not ready, or did not answer."""


def has_expired(request: Request, at_ms: int) -> bool:
    return request.expires_ms is not None and request.expires_ms <= at_ms


def having(text: str, field: str, value: object) -> Query:
    return Query(text, lambda r, _: bool(getattr(r, field) == value))


def common_queries() -> list[Query]:
    author = random.choice(AUTHORS)
    workflow = random.choice(WORKFLOWS)
    team = random.choice(TEAMS)
    return [
        *(having(f"policy={name}", "policy", name) for name in POLICIES),
        having(f"initiator=user:{author}", "initiator", author),
        Query("own=true", lambda r, _: r.initiator == author, author),
        having(f"workflowId={workflow}", "workflow", workflow),
        having(f"tag=team:{team}", "team", team),
    ]


def history_queries() -> list[Query]:
    return [
        *common_queries(),
        Query("effectiveStatus=expired", has_expired),
        Query(
            "effectiveStatus=approved",
            lambda r, at: r.status == "approved" and not has_expired(r, at)),
        having("status=rejected", "status", "rejected"),
        having("automatic=true", "is_automatic", True),
        having("automatic=false", "is_automatic", False),
    ]


def pending_queries() -> list[Query]:
    voter = random.choice(VOTERS)
    inbox = Query(
        "mine=true", lambda r, _: bool(r.policy) or r.voter == voter, voter)
    return [*common_queries(), inbox]


class Checker:
    def __init__(self, server: Server, load: Load, copies: list[Request]):
        self.server = server
        self.load = load
        self.copies = copies
        self.pending_copies = [r for r in copies if r.status == "pending"]
        self.rounds = 0

    def report(self, path: str, problem: str) -> None:
        self.load.violations.append(
            f"Port {self.server.port}, {path}: {problem}")

    def get(self, path: str, reader: str = OPERATOR) -> Any:
        if not self.server.is_ready():
            raise Unavailable
        started = time.monotonic()
        try:
            status, answer = self.server.send(
                "GET", path, user=reader, groups=[GROUP])
        except CONNECTION_ERRORS as error:
            self.load.phase.failures.append(f"list: {type(error).__name__}")
            raise Unavailable from error
        if status == 503:
            self.load.phase.failures.append(f"list: 503 {answer['code']}")
            raise Unavailable
        if status != 200:
            raise RuntimeError(f"{path} returned {status}: {answer}")
        self.load.phase.lists.append(time.monotonic() - started)
        return answer

    def listed(self, path: str, reader: str) -> list[str]:
        ids: list[str] = []
        cursor = ""
        for _ in range(1000):
            page = self.get(f"{path}&limit=200{cursor}", reader)
            ids += [item["id"] for item in page["items"]]
            if not page["nextCursor"]:
                return ids
            cursor = f"&cursor={page['nextCursor']}"
        raise RuntimeError(f"{path} has no last page.")

    def check_list(
            self, path: str, query: Query, copies: list[Request],
            is_in_list: Callable[[Request], bool]) -> None:
        """Does not judge a request that changes or expires during the call."""
        path += query.text
        before, _ = self.load.snapshot()
        start = now_ms() - CLOCK_TOLERANCE_MS
        ids = self.listed(path, query.reader)
        end = now_ms() + CLOCK_TOLERANCE_MS
        after, changing = self.load.snapshot()
        stable = [
            old for old, new in zip(before, after)
            if old.status == new.status and old.id not in changing]
        judged = [
            request for request in copies + stable
            if query.selects(request, start) == query.selects(request, end)]
        expected = {
            r.id for r in judged if is_in_list(r) and query.selects(r, end)}
        unjudged = {r.id for r in copies + after} - {r.id for r in judged}
        unexpected = set(ids) - expected - unjudged
        # A create is listed before its writer has the answer.
        newest_copy = self.copies[-1].id
        known = {request.id for request in after}
        unexpected = {i for i in unexpected if i in known or i <= newest_copy}
        missing = expected - set(ids)
        if missing or unexpected or len(ids) != len(set(ids)):
            self.report(
                f"{path} as {query.reader}",
                f"{len(missing)} of {len(expected)} missing "
                f"{sorted(missing)[:3]}, {len(unexpected)} unexpected "
                f"{sorted(unexpected)[:3]}, {len(ids) - len(set(ids))} twice")

    def check_history(self, window: list[Request], are_copies: bool) -> None:
        start = min(request.created_ms for request in window)
        end = max(request.created_ms for request in window) + 1
        path = (
            f"/api/approvals/history?createdFrom={timestamp(start)}"
            f"&createdTo={timestamp(end)}&")
        if are_copies:
            path += f"to={timestamp(end + LONGEST_DECISION_MS)}&"
        for query in history_queries():
            self.check_list(
                path, query, window if are_copies else [],
                lambda r: start <= r.created_ms < end
                and r.status != "pending")

    def check_statistics(self, window: list[Request], unanswered: int) -> None:
        """`unanswered` is how many creates can be in flight in the window."""
        start = min(request.created_ms for request in window)
        end = max(request.created_ms for request in window) + 1
        copies = [] if unanswered else window

        def counts() -> collections.Counter[str | None]:
            return collections.Counter(
                request.policy for request in copies + self.load.snapshot()[0]
                if start <= request.created_ms < end)

        period = f"from={timestamp(start)}&to={timestamp(end)}"
        names: list[str | None] = [None, *POLICIES]
        for policy in names:
            path = f"/api/approvals/statistics?{period}"
            path += f"&policy={policy}" if policy else ""
            least = counts()
            answer = self.get(path)
            most = counts()
            found = {r["policy"]: r["total"] for r in answer["perPolicy"]}
            if policy is None:
                found[None] = answer["total"] - sum(
                    found.get(name, 0) for name in POLICIES)
            for name in names:
                if policy and name != policy:
                    continue
                total = found.get(name, 0)
                if not least[name] <= total <= most[name] + unanswered:
                    self.report(
                        path, f"{total} instead of {least[name]} for {name}")

    def windows(self) -> Iterator[list[Request]]:
        """A fill reaches one of the ends last, so they come first."""
        if self.rounds == 0:
            yield self.copies[-WINDOW:]
            yield self.copies[:WINDOW]
        start = random.randrange(len(self.copies))
        yield self.copies[start:start + WINDOW]

    def check_round(self) -> None:
        for window in self.windows():
            self.check_history(window, are_copies=True)
            self.check_statistics(window, unanswered=0)
        written, _ = self.load.snapshot()
        if self.rounds == 0:
            self.check_statistics(self.copies, unanswered=0)
            self.check_history(written, are_copies=False)
        start = random.randrange(len(written))
        for window in (written[-30:], written[start:start + 30]):
            self.check_history(window, are_copies=False)
            self.check_statistics(window, unanswered=WRITERS)
        for query in pending_queries():
            self.check_list(
                "/api/approvals/pending?", query, self.pending_copies,
                lambda request: request.status == "pending")
        self.rounds += 1
