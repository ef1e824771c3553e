"""The databases of wide.py, and the values that its calls need."""
import datetime
import json
import pathlib
import re
import uuid
from typing import Any

from growth_data import add_copies, copy_requests, create_originals
from overview import ENVIRONMENTS, SERVICES, deploy, put_policies
from storage import create_agent
from upgrade import ALL_ROLES, Postgres, Server, Sqlite, until

OPERATOR = "ops@example.com"
BROWSER_USER = "olivia@example.com"
APPROVER = "ann@example.com"
REQUESTER = "ci@example.com"
DEPLOYMENTS = "GET /api/deployments"
PLACEHOLDER = re.compile(r"\{(\w+)\}")
INBOX_SIZE = 60
REQUEST = {
    "title": "Deploy checkout 2.4.0 to production",
    "description": "Fixes the **retry** of failed card payments.",
    "approvers": [f"user:{APPROVER}", f"user:{BROWSER_USER}"],
    "tags": {"team": "payments"},
    "context": {"build": 4711, "replicas": 3},
}
POLICY: dict[str, object] = {"approvers": [f"user:{APPROVER}"]}
SCHEDULE = {
    "reason": "Weekend", "policies": ["{unused_policy}"], "timeZone": "UTC",
    "weekly": [{"from": "Fri 16:00", "until": "Mon 08:00"}],
}


class Subjects:
    """Creates, through the API, whatever a call acts on."""

    def __init__(self, server: Server, folder: pathlib.Path) -> None:
        self.server = server
        self.folder = folder
        self.since = datetime.datetime.now(datetime.UTC)
        self.kept: dict[str, str] = {}

    def fill(self, text: str) -> str:
        """Replaces each word in braces with the result of that method."""
        return PLACEHOLDER.sub(
            lambda word: str(getattr(self, word[1])()), text)

    def send(self, route: str, body: object = None,
             user: str = OPERATOR) -> Any:
        method, path = route.split()
        filled = json.loads(self.fill(json.dumps(body)))
        status, answer = self.server.send(method, path, filled, user)
        if status >= 300:
            raise RuntimeError(f"{route} returned {status}: {answer}")
        return answer

    def advance(self, request: str, action: str, body: object,
                user: str) -> str:
        self.send(f"POST /api/approvals/{request}/{action}", body, user)
        return request

    def pending(self, body: object = REQUEST) -> str:
        return str(self.send("POST /api/approvals", body, REQUESTER)["id"])

    def approved(self) -> str:
        return self.advance(self.pending(), "approve", {}, APPROVER)

    def half_approved(self) -> str:
        request = self.pending(REQUEST | {"requireMinApprovers": 2})
        return self.advance(request, "approve", {}, APPROVER)

    def delegated(self) -> str:
        body = {"to": "user:deputy@example.com"}
        return self.advance(self.pending(), "delegate", body, APPROVER)

    def running(self) -> str:
        body = {"reportsResult": True}
        return self.advance(self.approved(), "start", body, REQUESTER)

    def open(self) -> str:
        """A pending request that no call changes."""
        if "open" not in self.kept:
            self.kept["open"] = self.pending()
        return self.kept["open"]

    def decided(self) -> str:
        """An approved request that no call changes."""
        if "decided" not in self.kept:
            self.kept["decided"] = self.approved()
        return self.kept["decided"]

    def promotion(self) -> str:
        page = self.send("GET /api/approvals/history?policy=production")
        return str(page["items"][0]["id"])

    def notification(self) -> str:
        page = self.send("GET /api/notifications", user=APPROVER)
        return str(page["items"][0]["id"])

    def name(self) -> str:
        return f"name-{uuid.uuid4().hex[:12]}"

    def started_at(self) -> str:
        return self.since.strftime("%Y-%m-%dT%H:%M:%SZ")

    def guide_page(self) -> str:
        return "user-guide"

    def policy(self) -> str:
        return "automatic"

    def unused_policy(self) -> str:
        name = self.name()
        self.send(f"PUT /api/policies/{name}", POLICY)
        return name

    def policy_file(self) -> str:
        file = self.folder / f"{self.name()}.json"
        file.write_text(json.dumps(POLICY))
        return str(file)

    def freeze(self) -> str:
        body = {"reason": "Outage", "policies": ["{unused_policy}"]}
        return str(self.send("POST /api/freezes", body)["id"])

    def frozen(self) -> str:
        policy = self.unused_policy()
        body = {"reason": "Outage", "policies": [policy]}
        self.send("POST /api/freezes", body)
        return self.pending({"title": "Deploy", "policy": policy})

    def schedule(self) -> str:
        return str(self.send("POST /api/freeze-schedules", SCHEDULE)["id"])

    def key(self) -> str:
        body = {"name": "{name}", "roles": ["requester"]}
        return str(self.send("POST /api/keys", body)["id"])

    def service(self) -> str:
        name = self.name()
        self.send("POST /api/keys", {"name": name, "roles": ["requester"]})
        return name

    def agent_key(self) -> str:
        body = {"name": "agent", "roles": ["requester"]}
        return str(self.send("POST /api/keys", body)["key"])

    def account(self) -> str:
        name = f"{self.name()}@example.com"
        body = {"name": name, "roles": ["approver"]}
        self.send("POST /api/invitations", body)
        return f"user:{name}"

    def group(self) -> str:
        name = self.name()
        self.send(f"PUT /api/groups/{name}")
        return name

    def invite_browser_user(self) -> str:
        """Returns the path of the page that sets the password."""
        body = {"name": BROWSER_USER, "roles": ALL_ROLES, "groups": ["staff"]}
        link = self.send("POST /api/invitations", body)
        return "/invite/" + str(link["url"]).rpartition("/")[2]


def populate(
        subjects: Subjects, database: Sqlite | Postgres, count: int,
        has_deployments: bool) -> None:
    """Stops the server, and leaves about that many requests.

    People decided a tenth of the requests. Half are deployments, or hook
    calls like the rest if the build has no deployments.
    """
    server = subjects.server
    subjects.send("PUT /api/policies/automatic", {"autoApprove": True})
    services = SERVICES if count else 1
    if count:
        create_originals(server, database)
    else:
        create_agent(server)
    if has_deployments:
        put_policies(server)
        deploy(server, range(services), range(1))
    for _ in range(INBOX_SIZE if count else 0):
        subjects.pending()
    until(lambda: not database.column("SELECT 1 FROM approval_intents"))
    server.stop()
    if not count:
        return
    runs = count // 2 if has_deployments else 0
    add_copies(database, count // 10, automatic=False)
    add_copies(database, count - count // 10 - runs, automatic=True)
    if runs:
        copy_requests(database, runs, "service IS NOT NULL",
                      services * len(ENVIRONMENTS))
    database.flush()
