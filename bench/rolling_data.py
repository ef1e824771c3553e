"""The requests of rolling.py, and what the script knows about them."""
import dataclasses
import datetime
import random
import time
from typing import Any

from growth_data import PERIOD_MS, START_MS, copy_requests
from upgrade import Postgres, Sqlite

DAY_MS = 24 * 3600 * 1000
SERVICE = "ci"
GROUP = "developers"
AUTHORS = [f"author{n}@example.com" for n in range(3)]
VOTERS = [f"voter{n}@example.com" for n in range(2)]
WORKFLOWS = [f"deploy-{n}" for n in range(3)]
TEAMS = [f"team-{n}" for n in range(3)]
RULES = {"approvers": [f"group:{GROUP}"], "timeoutMs": 30 * DAY_MS}
POLICIES = {
    "deploy": RULES | {"validForMs": 30 * DAY_MS},
    "agent": RULES | {
        "autoApprove": {"path": "/risk", "op": "eq", "value": "low"}},
}


@dataclasses.dataclass(frozen=True, slots=True)
class Request:
    """The server chooses only the id and the times."""
    policy: str | None
    initiator: str | None
    is_from_service: bool
    workflow: str | None
    team: str | None
    voter: str
    valid_for_ms: int | None
    is_automatic: bool
    id: str = ""
    created_ms: int = 0
    status: str = "pending"
    expires_ms: int | None = None
    is_erased: bool = False

    def decided(self, status: str, answer: Any) -> "Request":
        expires_ms = None
        if status == "approved" and self.valid_for_ms:
            decided_ms = milliseconds(answer["decision"]["at"])
            expires_ms = decided_ms + self.valid_for_ms
        return dataclasses.replace(self, status=status, expires_ms=expires_ms)


def now_ms() -> int:
    return int(time.time() * 1000)


def milliseconds(text: str) -> int:
    return round(datetime.datetime.fromisoformat(text).timestamp() * 1000)


def timestamp(at_ms: int) -> str:
    seconds = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(at_ms // 1000))
    return f"{seconds}.{at_ms % 1000:03}Z"


def draw_request(dice: random.Random) -> Request:
    policy = dice.choice([*POLICIES, None])
    initiator = dice.choice([*AUTHORS, None])
    return Request(
        policy=policy, initiator=initiator,
        is_from_service=initiator is None or dice.random() < 0.6,
        workflow=dice.choice([*WORKFLOWS, None]),
        team=dice.choice([*TEAMS, None]), voter=dice.choice(VOTERS),
        valid_for_ms=dice.choice([1000, 30 * DAY_MS, None]),
        is_automatic=policy == "agent" and dice.random() < 0.8)


def body_of(request: Request, dice: random.Random) -> dict[str, object]:
    """Each concurrency group has one request, so none is superseded."""
    build = dice.getrandbits(48)
    context: dict[str, object] = {
        "build": build, "risk": "low" if request.is_automatic else "high"}
    body: dict[str, object] = {
        "title": f"Deploy checkout {build} to production",
        "description": "Fixes the retry of failed card payments.",
        "policy": request.policy, "workflowId": request.workflow,
        "validForMs": request.valid_for_ms, "context": context,
    }
    if request.policy is None:
        body |= RULES | {"approvers": [f"user:{request.voter}"]}
    if request.is_from_service and request.initiator:
        body["initiator"] = f"user:{request.initiator}"
    if request.team:
        body["tags"] = {"team": request.team}
    if request.workflow:
        body["jobId"] = dice.choice(["build", "release"])
    if dice.random() < 0.3:
        body["concurrency"] = f"shop-{build}"
    if dice.random() < 0.3:
        context["command"] = "./deploy.sh"
        context["commandFiles"] = [
            {"name": "deploy.sh", "content": f"ship {build}"}]
    if dice.random() < 0.1:
        # A query that matches the JSON text would mistake these for fields.
        context |= {"policy": {"name": "deploy"}, "validForMs": 1}
    return {name: value for name, value in body.items() if value is not None}


def add_copies(
        database: Sqlite | Postgres, originals: list[Request],
        count: int) -> list[Request]:
    """Returns the copies, oldest first. Only their ids are read back."""
    copy_requests(database, count, "true", len(originals))
    known = {request.id for request in originals}
    stored = database.column("SELECT id FROM approval_requests ORDER BY id")
    ids = [each for each in stored if each not in known]
    if len(ids) != count:
        raise RuntimeError(f"Only {len(ids)} of {count} copies exist.")
    cycle = sorted(originals, key=lambda request: request.id)
    return [
        dataclasses.replace(
            cycle[number % len(cycle)], id=new_id,
            created_ms=START_MS + number * PERIOD_MS // count)
        for number, new_id in enumerate(ids)]
