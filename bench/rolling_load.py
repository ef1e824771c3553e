"""The writers of rolling.py, and the record of what they observed."""
import collections
import dataclasses
import http.client
import random
import threading
import time
import uuid
from typing import Any

from rolling_data import (
    GROUP, POLICIES, SERVICE, Request, body_of, draw_request, milliseconds)
from upgrade import Server

WRITERS = 3
OPERATOR = "ops@example.com"
CONNECTION_ERRORS = (OSError, http.client.HTTPException)


class Phase:
    def __init__(self) -> None:
        self.started = time.monotonic()
        self.writes: list[float] = []
        self.lists: list[float] = []
        self.failures: list[str] = []

    def __str__(self) -> str:
        failures = collections.Counter(self.failures)
        return (
            f"{time.monotonic() - self.started:.0f} s, "
            f"{len(self.writes)} writes "
            f"(slowest {max(self.writes, default=0):.2f} s), "
            f"{len(self.lists)} lists "
            f"(slowest {max(self.lists, default=0):.2f} s), "
            f"failed calls: {dict(failures) or 'none'}")


class Load:
    """Sends each write to a random node, as a load balancer would."""

    def __init__(self) -> None:
        self.nodes: list[Server] = []
        self.phase = Phase()
        self.violations: list[str] = []
        self.api_key = ""
        self.lock = threading.Lock()
        self.requests: dict[str, Request] = {}
        self.changing: set[str] = set()

    def snapshot(self) -> tuple[list[Request], set[str]]:
        """The acknowledged requests, and the ids with a vote in flight."""
        with self.lock:
            return list(self.requests.values()), set(self.changing)

    def record(self, request: Request) -> Request:
        with self.lock:
            self.requests[request.id] = request
            self.changing.discard(request.id)
        return request

    def write(
            self, path: str, body: object, user: str | None,
            method: str = "POST") -> Any:
        """Retries with the same key. Without a user, the service writes."""
        key = uuid.uuid4().hex
        started = time.monotonic()
        while time.monotonic() - started < 120:
            try:
                status, answer = random.choice(self.nodes).send(
                    method, path, body, user or "", key, [GROUP],
                    api_key="" if user else self.api_key)
            except CONNECTION_ERRORS as error:
                self.phase.failures.append(f"write: {type(error).__name__}")
            else:
                if status < 300:
                    self.phase.writes.append(time.monotonic() - started)
                    return answer
                if status != 503:
                    raise RuntimeError(f"{path} returned {status}: {answer}")
                self.phase.failures.append(f"write: 503 {answer['code']}")
            time.sleep(0.05)
        raise TimeoutError(f"No node accepted {path}.")

    def set_up(self) -> None:
        for name, policy in POLICIES.items():
            self.write(f"/api/policies/{name}", policy, OPERATOR, "PUT")
        body = {"name": SERVICE, "roles": ["requester"]}
        self.api_key = self.write("/api/keys", body, OPERATOR)["key"]

    def create(self, dice: random.Random) -> Request:
        request = draw_request(dice)
        user = None if request.is_from_service else request.initiator
        answer = self.write("/api/approvals", body_of(request, dice), user)
        request = dataclasses.replace(
            request, id=answer["id"],
            created_ms=milliseconds(answer["createdAt"]))
        if request.is_automatic:
            request = request.decided("approved", answer)
        return self.record(request)

    def vote(self, request: Request, dice: random.Random) -> Request:
        with self.lock:
            self.changing.add(request.id)
        action, body, status = dice.choice(
            4 * [("approve", {}, "approved")]
            + [("reject", {"reason": "Not today"}, "rejected")])
        answer = self.write(
            f"/api/approvals/{request.id}/{action}", body, request.voter)
        return self.record(request.decided(status, answer))

    def add_request(self, dice: random.Random, pending: list[Request]) -> None:
        """Some votes wait in `pending`, so that they come in a later phase."""
        request = self.create(dice)
        if request.status == "pending" and dice.random() < 0.15:
            pending.append(request)
            if dice.random() < 0.5:
                return
            request = pending.pop(dice.randrange(len(pending)))
        if request.status == "pending":
            request = self.vote(request, dice)
        if dice.random() < 0.1:
            self.write(
                f"/api/approvals/{request.id}/erase", {"reason": "Asked"},
                OPERATOR)
            self.record(dataclasses.replace(request, is_erased=True))

    def run(self, pending: list[Request], stop: threading.Event) -> None:
        dice = random.Random()
        while not stop.wait(0.1):
            self.add_request(dice, pending)

    def check_writes(self, server: Server) -> None:
        for request in self.requests.values():
            status, found = server.send(
                "GET", f"/api/approvals/{request.id}", user=OPERATOR)
            is_stored = (
                status == 200 and found["status"] == request.status
                and ("checkout" in found["title"]) != request.is_erased)
            if not is_stored:
                self.violations.append(
                    f"Lost write: {request}: {status} {str(found)[:300]}")
