#!/usr/bin/env python3
"""Makes a database with a real host, by HTTP alone, and writes down what the host answered about it.

  record.py HOST_DLL FOLDER sqlite|postgres [ROUNDS]

writes FOLDER/sqlite.db or FOLDER/postgres.sql, and the answers beside it as FOLDER/sqlite.jsonl or FOLDER/postgres.jsonl. For postgres, PGHOST, PGPORT
and PGUSER name a server. Each round makes some 40 approvals in every state. The host must know only what the first version knew: what is newer is done
if the host describes it.

From version 0.8.0, it also writes FOLDER/sqlite.key or FOLDER/postgres.key,
which encrypts the keys in the database.
"""
import base64, hashlib, hmac, http.client, http.server, json, os, re, shutil, signal, socket, sqlite3, subprocess, sys, tempfile, threading, time
import urllib.parse, urllib.request
from typing import Any

SIGNING_KEY = "a-signing-key-of-the-tests-32-bytes-and-more"
API_KEY = "ak_of_the_program_that_asks_in_these_tests"
LONG = 9 * 365 * 24 * 3600 * 1000  # No deadline of an approval that stays pending passes while its database is a test.


def part(data):
    return base64.urlsafe_b64encode(data if isinstance(data, bytes) else json.dumps(data).encode()).rstrip(b"=").decode()


class Person:
    def __init__(self, name, roles, groups=()):
        self.name, self.roles, self.groups = name, list(roles), list(groups)
        body = part({"alg": "HS256", "typ": "JWT"}) + "." + part({"sub": name, "roles": self.roles, "groups": self.groups, "exp": int(time.time()) + 36000})
        self.token = body + "." + part(hmac.new(SIGNING_KEY.encode(), body.encode(), hashlib.sha256).digest())

    def described(self):
        return {"name": self.name, "roles": self.roles, "groups": self.groups}


class Service(Person):
    def __init__(self, key):
        self.token = key

    def described(self):
        return {"key": self.token}


class Workload(Person):
    """A GitHub Actions job, with a token from an issuer whose keys are in a file."""

    CLAIMS = {"iss": "https://token.actions.githubusercontent.com", "aud": "https://approvals.example.com", "sub": "repo:shop/checkout:environment:production",
              "repository_id": "123456", "run_id": "4711", "ref": "refs/heads/main", "environment": "production", "event_name": "push", "actor": "ann"}

    def __init__(self, folder):
        key, self.key_set = os.path.join(folder, "issuer.pem"), os.path.join(folder, "jwks.json")
        subprocess.check_call(["openssl", "genrsa", "-out", key, "2048"])
        modulus = subprocess.check_output(["openssl", "rsa", "-in", key, "-noout", "-modulus"], text=True).strip().split("=")[1]
        with open(self.key_set, "w") as file:
            json.dump({"keys": [{"kty": "RSA", "kid": "1", "use": "sig", "alg": "RS256", "n": part(bytes.fromhex(modulus)), "e": "AQAB"}]}, file)
        now = int(time.time())
        body = part({"alg": "RS256", "typ": "JWT", "kid": "1"}) + "." + part({**self.CLAIMS, "iat": now, "nbf": now, "exp": now + 3600})
        self.token = body + "." + part(subprocess.check_output(["openssl", "dgst", "-sha256", "-sign", key], input=body.encode()))

    def settings(self):
        entry = {"Issuer": self.CLAIMS["iss"], "Audience": self.CLAIMS["aud"], "JwksFile": self.key_set, "Service": "shop-deploy",
                 "Claims__repository_id": "123456", "SameRun__0": "run_id", "Initiator": "{actor}@example.com"}
        return {f"Auth__Workloads__0__{name}": value for name, value in entry.items()}

    def described(self):
        return {"claims": self.CLAIMS}


class Endpoint(http.server.BaseHTTPRequestHandler):
    """Accepts at /ok, has no time at /busy, and is gone at /gone."""

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response({"/ok": 204, "/busy": 503, "/gone": 410}[self.path])
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class Host:
    def __init__(self, dll, folder, database):
        self.dll, self.folder = dll, folder
        self.port = free_port()
        receiver = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Endpoint)
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        settings = {
            "ASPNETCORE_ENVIRONMENT": "Production", "Auth__Jwt__SigningKey": SIGNING_KEY, "Cluster__DrainDelay": "0", "RateLimits__PermitsPerMinute": "10000000",
            "Auth__ApiKeys__0__Key": API_KEY, "Auth__ApiKeys__0__Name": "ci", "Auth__ApiKeys__0__Roles__0": "requester",
            "Channels__Webhook__SigningSecret": "whsec_c2VjcmV0LW9mLXRoZS10ZXN0cw==", "Channels__Webhook__AllowPrivateNetworks": "true", "Channels__Retry__Schedule": "10m",
            **{f"Channels__Webhook__Endpoints__{name}__Url": f"http://127.0.0.1:{receiver.server_port}/{name}" for name in ("ok", "busy", "gone")}, **database}
        self.log = open(os.path.join(folder, "host.log"), "w")
        self.process = subprocess.Popen(
            ["dotnet", dll, "--urls", f"http://127.0.0.1:{self.port}"], cwd=folder, env={**os.environ, **settings}, stdout=self.log, stderr=self.log)
        self.connection = None
        until(lambda: self.is_ready(), 120, "the host did not become ready")
        self.is_newer = "/api/keys" in self.send(None, "GET", "/openapi/v1.json")[1]["paths"]
        self.can_revoke = "/api/approvals/{id}/revoke" in self.send(None, "GET", "/openapi/v1.json")[1]["paths"]
        self.has_results = "/api/approvals/{id}/result" in self.send(None, "GET", "/openapi/v1.json")[1]["paths"]
        self.has_lookups = "put" in self.send(None, "GET", "/openapi/v1.json")[1]["paths"].get("/api/policies", {})
        self.has_freezes = "/api/freezes" in self.send(None, "GET", "/openapi/v1.json")[1]["paths"]
        self.has_starts = "/api/approvals/{id}/start" in self.send(None, "GET", "/openapi/v1.json")[1]["paths"]
        self.has_attempts = "/api/freeze-schedules" in self.send(None, "GET", "/openapi/v1.json")[1]["paths"]
        paths = self.send(None, "GET", "/openapi/v1.json")[1]["paths"]
        self.has_deployments = "/api/deployments" in paths

    def is_ready(self):
        if self.process.poll() is not None:
            raise SystemExit(f"The host ended: {self.log.name}")
        try:
            return self.send(None, "GET", "/health/ready")[0] == 200
        except OSError:
            return False

    def send(self, person, method, path, body=None, key=None, more_headers=()):
        headers = {"Authorization": f"Bearer {person.token}"} if person else {}
        headers.update(more_headers)
        if body is not None:
            headers["Content-Type"] = "application/json"
        if key:
            headers["Idempotency-Key"] = key
        self.connection = self.connection or http.client.HTTPConnection("127.0.0.1", self.port, timeout=70)
        try:
            self.connection.request(method, path, None if body is None else json.dumps(body), headers)
            answer = self.connection.getresponse()
            text = answer.read().decode()
        except (OSError, http.client.HTTPException) as broken:
            self.connection = None
            raise OSError(broken)
        is_json = "json" in (answer.getheader("Content-Type") or "")
        return answer.status, json.loads(text) if text and is_json else text or None

    def must(self, person, method, path, body=None, key=None, more_headers=()):
        status, answer = self.send(person, method, path, body, key, more_headers)
        if status not in (200, 201, 202, 204):
            raise SystemExit(f"{method} {path} {json.dumps(body)} was answered {status}: {json.dumps(answer)}")
        return answer

    def restart(self, settings):
        self.process.terminate()
        self.process.wait()
        return Host(self.dll, self.folder, settings)

    def kill(self):
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()


def until(condition, seconds, what):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise SystemExit(what)
        time.sleep(0.1)


BOTH = ["requester", "approver"]
ANN, BOB, CAROL = Person("ann@example.com", BOTH, ["platform"]), Person("bob@example.com", BOTH, ["platform"]), Person("carol@example.com", BOTH, ["security"])
DAVE, JURGEN, AWAY = Person("dave", ["approver"]), Person("jürgen@example.com", BOTH, ["sicherheit"]), Person("away@example.com", ["approver"])
ALICE = Person("alice", ["auditor"])
OLIVER = Person("oliver", ["operator"])
CI = Service(API_KEY)
AGENT = Person("agent", ["requester"])
LEAVER, HELD = Person("leaver@example.com", BOTH), Person("held@example.com", BOTH)
ACCOUNT = {"name": "local@example.com", "password": "walnut ferry lantern"}
PASSKEY_USER = "passkey@example.com"
DAY = 24 * 3600 * 1000
PEOPLE = [ANN, BOB, CAROL, DAVE, JURGEN, AWAY]


class Round:
    def __init__(self, host, number):
        self.host, self.number, self.made, self.decided_later = host, number, [], []

    def ask(self, title, requester=ANN, key=None, later=False, **more):
        body = {"title": f"{title} {self.number}", "timeoutMs": LONG, "workflowId": "deploy", "approvers": ["user:bob@example.com"], **more}
        approval = self.host.must(requester, "POST", "/api/approvals", body, key)
        self.made.append((approval["id"], requester))
        if later:
            self.decided_later.append(approval["id"])
        return approval["id"]

    def act(self, person, id, action, body=None, method="POST", key=None):
        return self.host.must(person, method, f"/api/approvals/{id}/{action}", body, key)

    def run(self):
        ask, act = self.ask, self.act
        two = {"approvers": ["user:bob@example.com", "user:carol@example.com"], "requireMinApprovers": 2}
        ask("Waits", description="Some *Markdown* — “quoted”\n\n- ä\n- 日本", context={"build": 4711, "costUsd": 12.50, "tiny": 1e-7, "nested": {"z": [1, None, True], "a": "<b>"}},
            tags={"team": "payments", "größe": "10 µm"}, priority="critical", jobId="job-1")
        ask("Waits for ever", timeoutMs=None, requester=CI, approvers=["group:platform", "group:security"], priority="low")
        ask("Anybody", approvers=None)
        act(DAVE, ask("Anybody has approved", approvers=None), "approve", {"comment": "Fine."})
        inputs = [{"name": "ticket", "label": "Change ticket", "type": "string", "pattern": "^CHG-[0-9]+$", "required": True}, {"name": "share", "label": "Share", "type": "number"},
                  {"name": "region", "label": "Region", "type": "choice", "choices": ["eu", "us"]}, {"name": "dry", "label": "Dry run", "type": "boolean"}]
        id = ask("Approved with inputs", inputs=inputs, requireMinApprovers=2, approvers=["group:platform", "group:security"], requester=JURGEN)
        act(BOB, id, "approve", {"comment": "One", "inputs": {"ticket": "CHG-1", "share": 12.50, "dry": False}})
        # From version 0.4.0, the first vote fixes every input that is not a string.
        further = {"share": 12.50, "dry": False} if self.host.has_lookups else {"region": "eu"}
        act(CAROL, id, "approve", {"inputs": {"ticket": "CHG-2", **further}})
        if self.host.is_newer:
            act(ANN, id, "comments", {"text": "After the decision"})
        act(BOB, ask("Rejected"), "reject", {"reason": "Tests are red.", "comment": "See the log"})
        id = ask("One of two rejections", requireMinRejections=2, approvers=["group:platform", "group:security"])
        act(BOB, id, "reject", {"reason": "No"})
        act(CAROL, id, "approve")
        id = ask("Vote taken back", **two)
        act(BOB, id, "approve")
        act(BOB, id, "vote", method="DELETE")
        id = ask("Voted again", **two)
        act(BOB, id, "approve")
        act(BOB, id, "vote", method="DELETE")
        act(BOB, id, "approve", {"comment": "Now I am sure"})
        id = ask("Delegated", **two)
        act(BOB, id, "delegate", {"to": "user:dave", "reason": "On a train"})
        id = ask("Delegate has voted", **two)
        act(BOB, id, "delegate", {"to": "user:dave", "reason": "On a train"})
        act(DAVE, id, "approve", {"comment": "For Bob"})
        id = ask("Delegation ended", **two)
        act(BOB, id, "delegate", {"to": "user:dave"})
        act(BOB, id, "delegate", method="DELETE")
        act(BOB, id, "approve")
        id = ask("Delegated twice", **two)
        act(BOB, id, "delegate", {"to": "user:dave"})
        act(DAVE, id, "delegate", {"to": "user:jürgen@example.com"})
        act(JURGEN, id, "approve")
        id = ask("Discussed")
        for person, text in [(ANN, "Please look"), (BOB, "Why now?\nSecond line"), (ANN, "Because ‘of’ it")]:
            act(person, id, "comments", {"text": text})
        stages = [{"name": "security", "rules": [{"from": ["group:security"], "min": 1}]}, {"name": "release", "rules": [{"from": ["user:bob@example.com"], "min": 1}, {"from": ["group:platform"], "min": 1}]}]
        id = ask("Second stage is open", approvers=None, stages=stages, requester=JURGEN)
        act(CAROL, id, "approve")
        id = ask("Both stages approved", approvers=None, stages=stages, requester=JURGEN)
        act(CAROL, id, "approve")
        act(BOB, id, "approve")
        act(ANN, id, "approve")
        ask("Timed out", timeoutMs=400, later=True)
        ask("Approved by timeout", timeoutMs=400, timeoutAction="approve", later=True)
        ask("Reminded, escalated, timed out", timeoutMs=1200, timeoutAction="escalate", remindBeforeMs=[900], escalation=[{"afterMs": 1100, "to": ["user:carol@example.com"]}], later=True)
        self.escalated = ask("Escalated by time", escalation=[{"afterMs": 300, "to": ["user:carol@example.com"]}, {"afterMs": LONG - 1000, "to": ["group:security"]}])
        act(BOB, ask("Rejected and out of reach", requireMinRejections=2, **two), "reject", {"reason": "No"})
        id = ask("Escalated because out of reach", requireMinRejections=2, escalation=[{"afterMs": LONG - 1000, "to": ["group:security", "user:dave"]}], **two)
        act(BOB, id, "reject", {"reason": "Not by me"})
        act(ANN, ask("Withdrawn"), "cancel", {"reason": "Not needed"})
        act(OLIVER, ask("Stopped by an operator", requester=CI), "cancel", {"reason": "Freeze"})
        act(OLIVER, ask("Overridden"), "override", {"outcome": "approved", "reason": "Incident 7"})
        act(OLIVER, ask("Overridden, no"), "override", {"outcome": "rejected", "reason": "Incident 8"})
        cheap = {"all": [{"path": "/environment", "op": "eq", "value": "staging"}, {"not": {"path": "/costUsd", "op": "ge", "value": 100}}]}
        ask("Approved by condition", autoApprove=cheap, context={"environment": "staging", "costUsd": 99.5})
        ask("Condition does not hold", autoApprove=cheap, context={"environment": "production", "costUsd": 1})
        id = ask("Own request", allowSelfApproval=True, approvers=["user:ann@example.com"], requireComment=True)
        act(ANN, id, "approve", {"comment": "Mine"})
        act(ANN, ask("Somebody was reminded", notifyUsers=["list@example.com"]), "remind")
        ask("Away", approvers=["user:away@example.com"])
        id = ask("Long words", approvers=["group:platform", "group:security"], requireMinApprovers=2, requester=JURGEN)
        act(BOB, id, "approve", {"comment": "Long. " * 600})
        act(CAROL, id, "approve", {"comment": "Länger. " * 450})
        act(BOB, ask("Told a program", callback="ok"), "approve")
        act(BOB, ask("Program is gone", callback="gone"), "approve")
        act(BOB, ask("Program has no time", callback="busy"), "approve")
        id = ask("Repeated", key=f"create-{self.number}", **two)
        act(BOB, id, "approve", {"comment": "Once"}, key=f"vote-{self.number}")
        act(ANN, id, "comments", {"text": "Once"}, key=f"comment-{self.number}")
        self.repeats = [
            (ANN, "/api/approvals", {"title": f"Repeated {self.number}", "timeoutMs": LONG, "workflowId": "deploy", **two}, f"create-{self.number}", id),
            (BOB, f"/api/approvals/{id}/approve", {"comment": "Once"}, f"vote-{self.number}", id),
            (ANN, f"/api/approvals/{id}/comments", {"text": "Once"}, f"comment-{self.number}", id)]
        if self.host.is_newer:
            id = ask("Erased", context={"customer": "Jane"})
            act(BOB, id, "reject", {"reason": "Jane is right"})
            act(OLIVER, id, "erase", {"reason": "Asked for"})
        if self.host.can_revoke:
            self.run_policies()

    def run_policies(self):
        """Records what version 0.2.0 stores: routing, allowances, revocations and the vote of a local account."""
        def ask(title, **context):
            approval = self.host.must(AGENT, "POST", "/api/approvals", {"title": f"{title} {self.number}", "context": context})
            self.made.append((approval["id"], AGENT))
            return approval["id"]

        act, grant, path = self.act, {"allowance": {"uses": 5, "forMs": DAY}}, f"/srv/{self.number}"
        act(BOB, ask("Allowance is active", path=path, size=1), "approve", grant)
        ask("Covered", path=path, size=2)
        act(AGENT, ask("Covered and revoked", path=path, size=3), "revoke", {"reason": "Wrong file"})
        id = ask("Allowance ended by a revocation", path="/etc", size=1)
        act(BOB, id, "approve", grant)
        act(BOB, id, "revoke", {"reason": "Too broad"})
        act(AGENT, id, "comments", {"text": "After the revocation"})
        ask("Rejected by a rule", path="/", size=1)
        act(BOB, ask("Needs the conditional stage", path="/var", size=5000), "approve")
        id = self.ask("Expired", validForMs=1)
        act(BOB, id, "approve")
        id = self.ask("Revoked and erased")
        act(BOB, id, "approve")
        act(ANN, id, "revoke", {"reason": "Jane objected"})
        act(OLIVER, id, "erase", {"reason": "Asked for"})
        id = self.ask("Approved with a local account", approvers=["group:local-team"])
        vote = urllib.request.Request(
            f"http://127.0.0.1:{self.host.port}/api/approvals/{id}/approve", method="POST", headers={"Sec-Fetch-Site": "same-origin"})
        self.host.browser.open(vote).close()

    def run_workloads(self, job):
        """Records what version 0.3.0 stores in a request: workloads, conditions on claims, mandatory stages and results."""
        ask, act = self.ask, self.act
        stages = [{"name": "production", "mandatory": True, "when": {"claim": "/environment", "op": "eq", "value": "production"},
                   "rules": [{"from": ["user:bob@example.com"]}]}]
        ask("Workload waits", requester=job, approvers=None, stages=stages)
        id = ask("Workload succeeded", requester=job, key=f"job-{self.number}")
        act(BOB, id, "approve")
        act(job, id, "collect", key=f"collect-{self.number}")
        act(job, id, "result", {"outcome": "succeeded", "exitCode": 0, "link": "https://ci.example.com/runs/4711"})
        self.repeats.append((job, "/api/approvals", {
            "title": f"Workload succeeded {self.number}", "timeoutMs": LONG, "workflowId": "deploy", "approvers": ["user:bob@example.com"]}, f"job-{self.number}", id))
        id = ask("Failed", requester=CI)
        act(BOB, id, "approve")
        act(CI, id, "result", {"outcome": "failed", "exitCode": 1, "message": "The health check timed out."})
        id = ask("One of two has chosen an amount", approvers=["user:bob@example.com", "user:carol@example.com"], requireMinApprovers=2,
                 inputs=[{"name": "amount", "type": "number", "default": "5000"}])
        act(BOB, id, "approve", {"inputs": {"amount": 200}})

    def run_lookups(self, reporter):
        """Records what version 0.4.0 stores in a request. Returns the IDs of the requests that the test continues."""
        def ask(title, policy, requester=JURGEN, **context):
            body = {"title": f"{title} {self.number}", "policy": policy, "context": context}
            approval = self.host.must(requester, "POST", "/api/approvals", body)
            self.made.append((approval["id"], requester))
            return approval["id"]

        act, ids = self.act, {}
        ids["manager"] = ask("Manager was looked up", "routed", reporter, suffix="form")
        ask("Fallbacks replace both lookups", "routed", CI, suffix="unknown")
        id = ask("One alternative is half met", "routed", reporter, suffix="form")
        act(Person(ACCOUNT["name"], ["approver"]), id, "approve")
        act(ANN, id, "approve")
        id = ask("One approval counts twice", "shared", area="keys")
        act(BOB, id, "approve")
        ask("Conditional rule does not apply", "shared", area="docs")
        ask("Command is allowed", "commands", command="git status -s")
        ask("Command is not allowed", "commands", command="git status; make deploy")
        ask("Command is rejected by a POSIX pattern", "commands", command="sudo make deploy")
        id = self.ask("Overridden with inputs", inputs=[{"name": "amount", "type": "number", "default": "5000"}])
        act(OLIVER, id, "override", {"outcome": "approved", "reason": "Incident 9", "inputs": {"amount": 300}})
        id = self.ask("Collected and revoked")
        act(BOB, id, "approve")
        act(ANN, id, "collect", key=f"started-{self.number}")
        act(BOB, id, "revoke", {"reason": "Too late"})
        ids["collected"] = self.ask("Collected")
        act(BOB, ids["collected"], "approve")
        act(ANN, ids["collected"], "collect")
        act(BOB, self.ask("Lists a person who is erased", approvers=["user:bob@example.com", f"user:{LEAVER.name}"]), "approve")
        act(BOB, self.ask("Requester is erased", requester=LEAVER), "approve")
        # The requester cannot read the request after the erasure.
        self.made[-1] = (self.made[-1][0], ALICE)
        act(BOB, self.ask("Erasure waits for a legal hold", requester=HELD), "approve")
        self.made[-1] = (self.made[-1][0], ALICE)

        # These deadlines are a day away, so they are still pending when a test starts its clock an hour after the recording.
        stages = [{"name": "security", "rules": [{"from": ["user:carol@example.com"]}]},
                  {"name": "release", "rules": [{"from": ["user:bob@example.com"]}]}]
        silent = {"timeoutMs": DAY, "timeoutAction": "approve"}
        ids["timeoutWithOneStage"] = self.ask("Timeout approves one stage", **silent)
        ids["timeoutInFirstStage"] = self.ask("Timeout approves in the first stage", approvers=None, stages=stages, **silent)
        ids["timeoutInLastStage"] = self.ask("Timeout approves in the last stage", approvers=None, stages=stages, **silent)
        act(CAROL, ids["timeoutInLastStage"], "approve")
        ids["stageTimeoutInFirstStage"] = ask("Each stage has its time, and the first is open", "timed")
        ids["stageTimeoutInLastStage"] = ask("Each stage has its time, and the last is open", "timed")
        act(CAROL, ids["stageTimeoutInLastStage"], "approve")
        return ids

    def run_holds(self, passkey_browser):
        """Records what version 0.5.0 stores in a request. Returns the IDs of the requests that the test continues."""
        def ask(title, policy, voter=None, **more):
            id = host.must(JURGEN, "POST", "/api/approvals", {"title": f"{title} {self.number}", "policy": policy, **more})["id"]
            self.made.append((id, JURGEN))
            if voter:
                act(voter, id, "approve")
            return id

        def freeze(reason, **more):
            return host.must(OLIVER, "POST", "/api/freezes", {"reason": reason, "policies": [frozen], **more})["id"]

        def read(id):
            return host.must(ALICE, "GET", f"/api/approvals/{id}")

        host, act, ids, frozen = self.host, self.act, {}, f"frozen-{self.number}"
        host.must(OLIVER, "PUT", f"/api/policies/{frozen}", {"approvers": ["user:bob@example.com"], "timeoutMs": LONG})
        lifted = freeze("Lifted")
        ids["unused"] = ask("Released, and frozen again before its use", frozen, BOB)
        host.must(OLIVER, "DELETE", f"/api/freezes/{lifted}")
        until(lambda: read(ids["unused"])["status"] == "approved", 60, "the lift released nothing")
        replaced = freeze("Replaced")
        ids["ready"] = ask("Ready", frozen, BOB)
        version = read(ids["ready"])["version"]
        freeze("Incident")
        host.must(OLIVER, "DELETE", f"/api/freezes/{replaced}")
        until(lambda: read(ids["ready"])["version"] > version, 60, "the hold did not change")
        freeze("Planned", **{"from": in_days(30), "until": in_days(31)})
        ids["reopened"] = ask("Reopened", frozen, BOB)
        act(BOB, ids["reopened"], "vote", method="DELETE")
        ids["exempt"] = ask("Exempt", frozen)
        act(OLIVER, ids["exempt"], "exempt", {"reason": "Hotfix"})
        act(OLIVER, ask("Overridden during a freeze", frozen), "override", {"outcome": "approved", "reason": "Incident 10"})
        ids["scheduled"] = self.ask("Ready before its start time", notBefore=in_days(2))
        act(BOB, ids["scheduled"], "approve")

        ids["started"] = self.ask("Started by two people", requester=CI, approvers=["group:platform", "group:security"],
                                  initiator="user:ann@example.com", alsoStartedBy=["user:bob-on-github"])
        ask("Expense", "expense", context={"cost": 1249.5, "due": "2027-03-05", "offer": "https://shop.example.com/offers/7"})
        id = ask("Approved with a passkey", "sensitive")
        passkey_browser.open(urllib.request.Request(f"http://localhost:{host.port}/api/approvals/{id}/approve", method="POST")).close()
        ids["silent"] = ask("First stage passed by silence", "silent")
        until(lambda: read(ids["silent"])["version"] > 1, 120, "the first stage did not time out")
        return ids

    def run_starts(self):
        """Records what version 0.6.0 stores in requests and groups. Returns the IDs of the requests that the test continues."""
        def create(title, requester, policy, **more):
            id = host.must(requester, "POST", "/api/approvals", {"title": f"{title} {self.number}", "policy": policy, **more})["id"]
            self.made.append((id, requester))
            return id

        def approved(title, group, requester=CI):
            id = create(title, requester, ordered, concurrency=group)
            act(BOB, id, "approve")
            return id

        def start(id, **body):
            act(CI, id, "start", body, key=f"run-{id}")

        host, act, ids, ordered = self.host, self.act, {}, f"ordered-{self.number}"
        policy = {"approvers": ["user:bob@example.com"], "timeoutMs": LONG}
        host.must(OLIVER, "PUT", f"/api/policies/{ordered}", {**policy, "shareConcurrency": True})
        ids["superseded"] = approved("Superseded by the start of another requester", "shop", JURGEN)
        ids["finished"] = approved("Started and finished", "shop")
        start(ids["finished"], reportsResult=True)
        act(CI, ids["finished"], "result", {"outcome": "succeeded", "exitCode": 0})
        ids["running"] = approved("Holds its group", "search")
        start(ids["running"], reportsResult=True)
        ids["waiting"] = approved("Waits for a run", "search")
        dead = approved("Died while it held its group", "mail")
        start(dead, reportsResult=True)
        ids["released"] = approved("Released its group", "mail")
        act(BOB, ids["released"], "release", {"running": dead, "reason": "The runner was lost."})

        ids["window"] = self.ask("Has a start window", notBefore=in_days(2), validForMs=DAY)
        act(BOB, ids["window"], "approve")
        self.ask("Workflow asks again", execution={
            "commands": [{"jobId": "deploy", "command": "./deploy.sh"}], "changedFiles": ["deploy.sh"], "moreChangedFiles": 2,
            "contextHasOutputs": True, "interruptedJobs": ["migrate"]})
        for title in ("Started under a key", "Follows a started request"):
            body = {"title": f"Step {self.number}", "description": title, **policy}
            id = host.must(CI, "POST", "/api/approvals?untilCollected=true", body, f"step-{self.number}")["id"]
            self.made.append((id, CI))
            act(BOB, id, "approve")
            start(id)
        id = self.ask("Withdrawn by its program")
        host.must(ANN, "POST", f"/api/approvals/{id}/cancel", {"reason": "Interrupted"}, None, {"Approval-Reason-Code": "withdrawn"})
        id = create("Automatic approval is erased", JURGEN, "commands", context={"command": "git status"})
        act(OLIVER, id, "erase", {"reason": "Asked for"})
        id = create("Cannot wait for a freeze", JURGEN, f"frozen-{self.number}", waitsForMs=4000)
        act(BOB, id, "approve")
        self.decided_later.append(id)
        return ids

    def run_attempts(self):
        """Records the sources, attempts and starts of version 0.7.0. Returns the IDs of the requests that the test continues."""
        def approved(title, **more):
            id = self.ask(title, requester=CI, **more)
            act(BOB, id, "approve")
            return id

        def attempt(id, outcome, key=None, **body):
            number = act(CI, id, "start", {"reportsResult": True, **body}, key=key or f"run-{id}")["attempts"]
            if outcome:
                result = {"outcome": outcome, "exitCode": int(outcome == "failed"), "message": f"Attempt {number} has {outcome}."}
                self.host.must(CI, "POST", f"/api/approvals/{id}/result", result, None, {"Approval-Attempt": str(number)})

        def ships(*numbers):
            commits = [{"id": str(n) * 40, "subject": f"Change {n} — größer", "at": f"2026-01-0{n}T09:00:00Z"} for n in numbers]
            source = {"repository": "https://github.com/example/shop", "ref": "main", "commits": commits}
            return {"concurrency": f"checkout-{self.number}", "source": source}

        act, ids = self.act, {}
        attempt(approved("Shipped two commits", **ships(2, 1)), "succeeded")
        ids["ships"] = self.ask("Ships two more commits", requester=CI, **ships(4, 3, 2, 1))
        self.ask("Goes back to an earlier commit", requester=CI, **ships(1))
        id = approved("Succeeded on the third attempt")
        for outcome in ("failed", "failed", "succeeded"):
            attempt(id, outcome)
        ids["failed"] = approved("Failed twice")
        for outcome in ("failed", "failed"):
            attempt(ids["failed"], outcome)
        ids["retrying"] = approved("Second attempt is running", concurrency=f"billing-{self.number}")
        for outcome in ("failed", None):
            attempt(ids["retrying"], outcome)
        ids["unclaimed"] = approved("Started without a claim", concurrency=f"reports-{self.number}")
        act(CI, ids["unclaimed"], "start", {"claim": False})
        ids["replayed"] = approved("A replay took over", concurrency=f"imports-{self.number}")
        attempt(ids["replayed"], None, key=f"first-replay-{self.number}", claim=False)
        attempt(ids["replayed"], "succeeded", key=f"second-replay-{self.number}", claim=False)
        ids["erased"] = approved("Erased after its attempts", **{**ships(5), "concurrency": f"erased-{self.number}"})
        for outcome in ("failed", "succeeded"):
            attempt(ids["erased"], outcome)
        act(OLIVER, ids["erased"], "erase", {"reason": "Asked for"})
        return ids

    def run_feedback(self):
        """Records the votes, comments and freeze schedules of version 0.7.0. Returns the IDs that the test continues."""
        def refund(title, amount=500, **more):
            return self.ask(title, context={"toolCall": {"name": "refund", "arguments": {"amount": amount, "rush": True}}}, **more)

        def schedule(reason):
            # The span is days away, so it holds nothing when a test starts its clock an hour after the recording.
            day = time.strftime("%a", time.gmtime(time.time() + 3 * DAY / 1000)).lower()
            weekly = [{"from": f"{day} 09:00", "until": f"{day} 17:00"}]
            body = {"reason": reason, "timeZone": "Europe/Berlin", "weekly": weekly, "policies": [f"ordered-{self.number}"]}
            return host.must(OLIVER, "POST", "/api/freeze-schedules", body)["id"]

        host, act, ids = self.host, self.act, {}
        two = {"approvers": ["user:bob@example.com", "user:carol@example.com"], "requireMinApprovers": 2}
        changes = {"reason": "Too much.", "changesRequested": True}
        act(BOB, refund("Changes were suggested"), "reject", {**changes, "suggestion": {"/toolCall/arguments/amount": 200}})
        refund("Changes were suggested", amount=200)
        act(BOB, self.ask("Changes were requested"), "reject", changes)
        id = refund("Suggestion is erased")
        act(BOB, id, "reject", {**changes, "suggestion": {"/toolCall/arguments/rush": False}})
        act(OLIVER, id, "erase", {"reason": "Asked for"})

        amount = [{"name": "amount", "type": "number", "default": "100"}]
        ids["fixed"] = refund("Input is fixed to an argument", inputs=amount)
        act(BOB, refund("Approved with a fixed input", inputs=amount), "approve")

        replacement = {"from": "user:bob@example.com", "to": "user:dave"}
        ids["replaced"] = self.ask("Approver was replaced", **two)
        act(OLIVER, ids["replaced"], "replace", replacement)
        id = self.ask("Replacement has approved")
        act(OLIVER, id, "replace", replacement)
        act(DAVE, id, "approve")

        ids["commented"] = self.ask("A comment stops the timeout", timeoutMs=DAY, timeoutAction="approve")
        act(BOB, ids["commented"], "comments", {"text": "Is the migration reversible?"})
        ids["explained"] = self.ask("The requester's comment stops nothing", timeoutMs=DAY, timeoutAction="approve")
        act(ANN, ids["explained"], "comments", {"text": "The migration is reversible."})
        id = self.ask("Timed out after a comment", timeoutMs=5000, timeoutAction="approve", later=True)
        act(BOB, id, "comments", {"text": "Wait for me."})

        host.must(OLIVER, "DELETE", f"/api/freeze-schedules/{schedule('Removed schedule')}")
        ids["schedule"] = schedule("Weekly maintenance")
        return ids


class Deployments:
    """Records the deployments of version 0.8.0 in one round."""

    def __init__(self, round: Round, deployer: Service) -> None:
        self.round = round
        self.host = round.host
        self.deployer = deployer
        # The IDs of the requests that the test continues.
        self.ids: dict[str, str] = {}

    def run(self) -> dict[str, str]:
        self.promote_and_roll_back()
        self.deploy_instances()
        self.freeze()
        self.hide()
        self.change_environment()
        self.name_initiators()
        self.convert_argument()
        return self.ids

    def service(self, name: str) -> str:
        return f"{name}-{self.round.number}"

    def draft(
        self, policy: str, service: str, commit: int, **more: Any
    ) -> dict[str, Any]:
        """A request whose source is compared with the server's baseline."""
        group = {"policy": policy, "service": self.service(service)}
        if "concurrency" in more:
            group["concurrency"] = more["concurrency"]
        path = "/api/baseline?" + urllib.parse.urlencode(group)
        baseline = self.host.must(self.deployer, "GET", path)["commits"]
        source = {
            "repository": f"https://github.com/example/{service}",
            "ref": "main",
            "commits": commits_between(0, commit),
            "comparisons": [compare(commit, int(id[0])) for id in baseline],
            **more.pop("source", {}),
        }
        return {**group, "source": source, **more}

    def ask(self, policy: str, service: str, commit: int, **more: Any) -> str:
        body = self.draft(policy, service, commit, **more)
        created = self.host.must(self.deployer, "POST", "/api/approvals", body)
        self.round.made.append((created["id"], self.deployer))
        return str(created["id"])

    def approve(self, id: str) -> str:
        self.round.act(BOB, id, "approve")
        return id

    def start(self, id: str) -> str:
        body = {"reportsResult": True}
        self.round.act(self.deployer, id, "start", body, key=f"run-{id}")
        return id

    def deploy(self, id: str, outcome: str = "succeeded") -> str:
        self.start(id)
        self.round.act(self.deployer, id, "result", {"outcome": outcome})
        return id

    def promote_and_roll_back(self) -> None:
        """Commit 1 is live in production, because 2 was rolled back."""
        for commit in (1, 2):
            self.deploy(self.ask("staging", "shop", commit))
            self.deploy(self.approve(self.ask("production", "shop", commit)))
        self.deploy(self.ask("rollback", "shop", 1, rollback=True))
        self.deploy(self.ask("staging", "shop", 3))
        self.deploy(self.ask("staging", "shop", 4), "failed")
        self.deploy(
            self.ask("staging", "shop", 5, source={"uncommittedCount": 2})
        )
        for not_promoted in (4, 5, 6):
            self.ask("production", "shop", not_promoted)
        self.ids["promoted"] = self.ask("production", "shop", 3)
        self.ids["oldBuild"] = self.ask("staging", "shop", 3)

    def deploy_instances(self) -> None:
        """One instance was erased, and the other is still deploying."""
        erased = self.deploy(self.ask("staging", "api", 1, concurrency="us"))
        self.round.act(OLIVER, erased, "erase", {"reason": "Asked for"})
        europe = {"concurrency": "eu"}
        first = self.ask(
            "staging", "api", 1, source={"paths": ["api"]}, **europe
        )
        self.ids["running"] = self.start(first)
        self.ids["waiting"] = self.ask("staging", "api", 2, **europe)

    def freeze(self) -> None:
        self.deploy(self.ask("staging", "billing", 1))
        self.ids["frozen"] = self.approve(self.ask("production", "billing", 1))
        scope = {
            "environments": ["production"],
            "services": [self.service("billing")],
        }
        freeze = {"reason": "Payments fail", "except": ["rollback"], **scope}
        self.host.must(OLIVER, "POST", "/api/freezes", freeze)
        # The span is days away, so it holds nothing during a test.
        later = time.gmtime(time.time() + 3 * DAY / 1000)
        day = time.strftime("%a", later).lower()
        schedule = {
            "reason": "Weekly settlement",
            "timeZone": "Europe/Berlin",
            "weekly": [{"from": f"{day} 09:00", "until": f"{day} 17:00"}],
            **scope,
        }
        self.host.must(OLIVER, "POST", "/api/freeze-schedules", schedule)

    def hide(self) -> None:
        self.deploy(self.ask("staging", "retired", 1))
        service = self.service("retired")
        operator = new_browser(("Authorization", f"Bearer {OLIVER.token}"))
        page = f"/deployments?service={service}"
        fields = {"service": service}
        submit(self.host, operator, page, fields, "/deployments/hide")

    def change_environment(self) -> None:
        policy = self.service("moved")
        path = f"/api/policies/{policy}"
        terms = {"approvers": [f"user:{BOB.name}"], "timeoutMs": LONG}
        self.host.must(OLIVER, "PUT", path, {**terms, "environment": "test"})
        self.ids["moved"] = self.approve(self.ask(policy, "docs", 1))
        self.host.must(OLIVER, "PUT", path, {**terms, "environment": "demo"})

    def name_initiators(self) -> None:
        """The run of commit 2 is refused, because nobody knows its starter."""
        self.ids["login"] = self.ask(
            "initiated", "mail", 1, initiator="user:bob-on-github"
        )
        body = self.draft(
            "initiated", "mail", 2, initiator="user:ann@home.example"
        )
        status, _ = self.host.send(
            self.deployer, "POST", "/api/approvals", body
        )
        if status != 403:
            raise SystemExit(f"An unknown initiator got the status {status}.")

    def convert_argument(self) -> None:
        call = {"name": "refund", "arguments": {"amount": 500}}
        self.ids["converted"] = self.round.ask(
            "Untyped input is fixed to an argument",
            context={"toolCall": call},
            inputs=[{"name": "amount"}],
        )


def commits_between(older: int, newer: int) -> list[dict[str, str]]:
    """Part of a linear history, newest first. A hash repeats the number."""
    return [
        {
            "id": str(number) * 40,
            "subject": f"Change {number} — größer",
            "at": f"2026-01-0{number}T09:00:00Z",
        }
        for number in range(newer, older, -1)
    ]


def compare(head: int, other: int) -> dict[str, Any]:
    added = commits_between(other, head)
    removed = commits_between(head, other)
    relation = "same"
    if added:
        relation = "ahead"
    if removed:
        relation = "behind"
    return {
        "with": str(other) * 40,
        "relation": relation,
        "added": {"count": len(added), "commits": added},
        "removed": {"count": len(removed), "commits": removed},
    }


def set_up_environments(host: Host, count: int) -> Service:
    """Creates the policies of version 0.8.0, and returns their requester."""
    key = {"name": "deployer", "roles": ["requester"]}
    deployer = Service(host.must(OLIVER, "POST", "/api/keys", key)["key"])
    production = {"environment": "production", "promoteFrom": "staging"}
    services = [
        f"{name}-{number}"
        for name in ("shop", "billing")
        for number in range(1, count + 1)
    ]
    example = {
        "name": "Shop", "service": "shop-1", "expect": {"status": "approved"}
    }
    policies = {
        "staging": {
            "environment": "staging",
            "autoApprove": True,
            "examples": [example],
        },
        "production": {
            **production,
            "services": services,
            "approvers": [f"user:{BOB.name}"],
        },
        "rollback": {**production, "autoApprove": True},
        "initiated": {
            "environment": "production",
            "approvers": ["group:platform", "group:security"],
            "requireInitiator": True,
        },
    }
    for name, policy in policies.items():
        body = {"timeoutMs": LONG, **policy}
        host.must(OLIVER, "PUT", f"/api/policies/{name}", body)
    return deployer


def in_days(days):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + days * DAY / 1000))


def set_up_facts(host):
    """Adds a login, and creates policies with the facts, form types and sign-in age of version 0.5.0."""
    host.must(OLIVER, "PATCH", f"/api/people/{BOB.name}", {"logins": ["bob-on-github"]})
    policies = {
        "expense": {
            "everyone": True, "approvers": ["group:security"], "timeZone": "Europe/Berlin",
            "form": [
                {"name": "cost", "type": "money", "currency": "EUR"}, {"name": "due", "type": "date"}, {"name": "offer", "type": "link"}],
            "autoApprove": {"all": [
                {"fact": "/time/hour", "op": "ge", "value": 9}, {"fact": "/initiator/groups", "op": "contains", "value": "group:platform"},
                {"path": "/due", "op": "lt", "value": "2027-06-01"}]}},
        "sensitive": {"approvers": [f"user:{PASSKEY_USER}"], "maxSignInAgeMs": 600000},
        "silent": {"timeoutAction": "approve", "stages": [
            {"name": "security", "timeoutMs": 2000, "rules": [{"from": ["user:carol@example.com"]}]},
            {"name": "release", "timeoutMs": DAY, "rules": [{"from": ["user:bob@example.com"]}]}]}}
    for name, policy in policies.items():
        host.must(OLIVER, "PUT", f"/api/policies/{name}", {"timeoutMs": LONG, **policy})


def add_passkey(host):
    """Creates a local account with a passkey. Returns its browser, and what a test needs to sign in with the passkey."""
    origin, browser = f"http://localhost:{host.port}", new_browser()

    def post(page, action, fields):
        token = re.search(r'name="__RequestVerificationToken"[^>]*value="([^"]+)', browser.open(origin + page).read().decode())[1]
        return browser.open(origin + action, urllib.parse.urlencode({"__RequestVerificationToken": token, **fields}).encode())

    link = urllib.parse.urlparse(host.must(OLIVER, "POST", "/api/invitations", {"name": PASSKEY_USER, "roles": ["approver"]})["url"]).path
    post(link, link, {"password": ACCOUNT["password"]}).close()
    challenge = json.load(post("/settings/passkeys", "/passkeys/challenge", {"ceremony": "Add"}))
    key, id = subprocess.check_output(["openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-outform", "DER"]), os.urandom(32)
    # The CBOR structures are those of Accounts/SoftwareAuthenticator.cs. The DER key ends with its public coordinates.
    public_key = bytes.fromhex("a5010203262001215820") + key[-64:-32] + bytes.fromhex("225820") + key[-32:]
    data = hashlib.sha256(b"localhost").digest() + b"\x45" + bytes(20) + len(id).to_bytes(2, "big") + id + public_key
    response = {
        "clientDataJSON": part({"type": "webauthn.create", "challenge": challenge["options"]["challenge"], "origin": origin}),
        "attestationObject": part(b"\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58" + bytes([len(data)]) + data),
        "transports": ["internal"]}
    credential = {"id": part(id), "rawId": part(id), "type": "public-key", "clientExtensionResults": {}, "response": response}
    post("/settings/passkeys", "/settings/passkeys", {"passkeyChallenge": challenge["id"], "passkey": json.dumps(credential)}).close()
    return browser, {"id": part(id), "key": base64.b64encode(key).decode(), "userHandle": challenge["options"]["user"]["id"]}


def new_browser(*headers):
    browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
    browser.addheaders = [("Sec-Fetch-Site", "same-origin"), *headers]
    return browser


def submit(host, browser, page, fields, action=None):
    """Submits a form of a page, with its antiforgery token and version."""
    root = f"http://127.0.0.1:{host.port}"
    html = browser.open(root + page).read().decode()
    hidden = dict(re.findall(r'name="(__RequestVerificationToken|version)"[^>]*value="([^"]+)', html))
    browser.open(root + (action or page), urllib.parse.urlencode({**hidden, **fields}, doseq=True).encode()).close()


def sign_in_cli(host):
    """Creates a local account that has a manager, and returns it with the token of `approvals login`."""
    name = "reporter@example.com"
    url = host.must(OLIVER, "POST", "/api/invitations", {"name": name, "roles": BOTH})["url"]
    submit(host, new_browser(), urllib.parse.urlparse(url).path, {"password": ACCOUNT["password"]})
    operator = new_browser(("Authorization", f"Bearer {OLIVER.token}"))
    account = {"name": f"user:{name}", "roles": BOTH, "manager": ACCOUNT["name"]}
    submit(host, operator, f"/people/account?name={name}", account, "/people/edit")

    def post(path, form):
        return json.load(new_browser().open(f"http://127.0.0.1:{host.port}/api/device/{path}", urllib.parse.urlencode(form).encode()))

    browser = new_browser()
    submit(host, browser, "/sign-in", {"name": name, "password": ACCOUNT["password"]})
    codes = post("code", {"client_id": "approvals-cli", "host": "laptop"})
    submit(host, browser, "/device", {"code": codes["user_code"], "answer": "confirm"})
    grant = {"grant_type": "urn:ietf:params:oauth:grant-type:device_code", "device_code": codes["device_code"]}
    return Service(post("token", grant)["access_token"])


def set_up_lookups(host):
    """Creates policies with the stage and rule fields, conditions and examples of version 0.4.0."""
    def rule(*principals, **more):
        return {"from": list(principals), **more}

    bob, carol = "user:bob@example.com", "user:carol@example.com"
    policies = {
        "routed": {"stages": [
            {"name": "Manager", "rules": [rule("manager", fallback=[carol])]},
            {"name": "Review", "anyOf": [[rule("user:jürgen@example.com")], [rule("group:plat{/suffix}", min=2, fallback=["group:platform"])]]}]},
        "shared": {"stages": [{"name": "Owners", "shareVotes": True, "rules": [
            rule(bob), rule(bob, carol, when={"path": "/area", "op": "eq", "value": "keys"})]}]},
        "commands": {
            "approvers": [bob], "autoApprove": {"path": "/command", "op": "runsOnly", "value": ["git status"]},
            "autoReject": [{"when": {"path": "/command", "op": "matches", "value": r"\<sudo\>[[:space:]]"}, "reason": "Never as root."}],
            "examples": [{"name": "Status", "context": {"command": "git status"}, "expect": {"status": "approved"}}]},
        "timed": {"timeoutAction": "approve", "stages": [
            {"name": "security", "timeoutMs": DAY, "rules": [rule(carol)]}, {"name": "release", "timeoutMs": 2 * DAY, "rules": [rule(bob)]}]}}
    for name, policy in policies.items():
        host.must(OLIVER, "PUT", f"/api/policies/{name}", {"timeoutMs": LONG, **policy})


def erase(host, person):
    return host.must(OLIVER, "POST", f"/api/people/{person.name}/erase", {"reason": "Asked for"})


def propose_changes(host, made):
    """Leaves one administration request applied, one approved and one pending. Returns the IDs of the last two."""
    def propose(name):
        status, answer = host.send(OLIVER, "PUT", f"/api/policies/{name}", {"approvers": ["user:dave"], "description": f"The {name} change"})
        if status != 403:
            raise SystemExit(f"The change {name} needed no approval: {status} {json.dumps(answer)}")
        made.append((answer["approval"]["id"], OLIVER))
        return answer["approval"]["id"]

    ids = {name: propose(name) for name in ("applied", "approved", "pending")}
    for name in ("applied", "approved"):
        host.must(CAROL, "POST", f"/api/approvals/{ids[name]}/approve")
    host.must(OLIVER, "POST", f"/api/approvals/{ids['applied']}/apply")
    return ids


def leave_policy_notices(host):
    """Changes a policy twice while the mail server is down. Bob reads only the first notice."""
    for minimum in (1, 2, 3):
        host.must(OLIVER, "PUT", "/api/policies/noticed", {"approvers": ["user:bob@example.com"], "timeoutMs": minimum * DAY})
    until(lambda: "noticed:3" in host.must(BOB, "GET", "/notifications"), 60, "no policy notice arrived")
    browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
    browser.addheaders = [("Authorization", f"Bearer {BOB.token}"), ("Sec-Fetch-Site", "same-origin")]
    page = f"http://127.0.0.1:{host.port}/notifications"
    token = re.search(r'name="__RequestVerificationToken"[^>]*value="([^"]+)', browser.open(page).read().decode())[1]
    browser.open(f"{page}/policy-changes/read", urllib.parse.urlencode({"__RequestVerificationToken": token, "changes": "noticed:2"}).encode()).close()


def set_up_policies(host):
    """Creates a policy with two versions, a deleted policy, a local account and an unused invitation."""
    policy = {
        "requesters": ["user:agent"], "timeoutMs": LONG, "allowance": {"sameAs": ["/path"], "uses": 5, "forMs": DAY},
        "stages": [
            {"name": "owner", "rules": [{"from": ["user:bob@example.com"]}]},
            {"name": "large", "when": {"path": "/size", "op": "gt", "value": 1000}, "rules": [{"from": ["group:security"]}]}],
        "autoReject": [{"when": {"path": "/path", "op": "eq", "value": "/"}, "reason": "Never the root folder."}]}
    host.must(OLIVER, "PUT", "/api/policies/files", policy)
    host.must(OLIVER, "PUT", "/api/policies/files", {**policy, "description": "Files that agents write"})
    host.must(OLIVER, "PUT", "/api/policies/access", {"approvers": ["group:security"], "form": [{"name": "system", "type": "string"}]})
    host.must(OLIVER, "PUT", "/api/policies/retired", {"approvers": ["user:dave"]})
    host.must(OLIVER, "DELETE", "/api/policies/retired")

    def invite(name):
        url = host.must(OLIVER, "POST", "/api/invitations", {"name": name, "roles": ["approver"], "groups": ["group:local-team"]})["url"]
        return urllib.parse.urlparse(url).path

    link = f"http://127.0.0.1:{host.port}{invite(ACCOUNT['name'])}"
    host.browser = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())
    token = re.search(r'name="__RequestVerificationToken"[^>]*value="([^"]+)', host.browser.open(link).read().decode())[1]
    form = urllib.parse.urlencode({"__RequestVerificationToken": token, "password": ACCOUNT["password"]}).encode()
    host.browser.open(urllib.request.Request(link, form, {"Sec-Fetch-Site": "same-origin"})).close()
    return {"account": ACCOUNT, "invitation": invite("invited@example.com")}


def record(host, rounds, out):
    def read(person, path):
        status, answer = host.send(person, "GET", path)
        if isinstance(answer, dict):
            answer.pop("traceId", None)
        out({"as": person.described() if person else None, "path": path, "status": status, "answer": answer})

    for one in rounds:
        for id, requester in one.made:
            read(ALICE, f"/api/approvals/{id}")
            read(ALICE, f"/api/approvals/{id}/audit")
            read(ALICE, f"/api/approvals/{id}/notifications")
            read(requester, f"/api/approvals/{id}/gate")
    limit = 10 if len(rounds) == 1 else 200
    for person in PEOPLE:
        # On PostgreSQL the released versions also list what somebody who is away has handed on.
        for path in () if person is AWAY else ("pending?mine=true&sort=deadline", "pending?sort=priority", "pending?sort=created&q=wait"):
            read(person, f"/api/approvals/{path}&limit={limit}")
        read(person, f"/api/notifications?limit={limit}")
        read(person, "/api/notifications/count")
        read(person, "/api/preferences")
    for path in ("status=approved", "status=rejected", "status=cancelled", "approver=user:bob@example.com", "requester=service:ci", "q=out+of+reach", "tag=team:payments"):
        read(ALICE, f"/api/approvals/history?workflowId=deploy&{path}&limit={limit}")
    read(ALICE, "/api/approvals/pending?tag=team:payments&limit=5")
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    read(ALICE, f"/api/approvals/statistics?from=2020-01-01T00:00:00Z&to={now}")
    if host.is_newer:
        read(OLIVER, "/api/keys")
        read(None, "/.well-known/jwks.json")
    if host.can_revoke:
        for path in ("policies", "policies/files?version=1", "policies/files/audit", "policies/retired/audit", "allowances?all=true"):
            read(OLIVER, f"/api/{path}")
    if host.has_results:
        read(ALICE, f"/api/audit/admin?limit=200&to={now}")
    if host.has_freezes:
        read(OLIVER, "/api/freezes")
    if host.has_attempts:
        read(OLIVER, "/api/freeze-schedules")
    if host.has_deployments:
        read(ALICE, "/api/deployments")
        for name in ("staging", "production", "rollback", "initiated"):
            read(OLIVER, f"/api/policies/{name}")
        for service in ("shop-1", "api-1", "retired-1"):
            read(ALICE, f"/api/deployments/runs?service={service}")
        for query in (
            "service=shop-1",
            "environment=production",
            "result=failed",
            "changesRequested=true",
        ):
            page = f"{query}&to={now}&limit={limit}"
            read(ALICE, f"/api/approvals/history?{page}")
    if host.has_starts:
        for automatic in ("true", "false"):
            read(ALICE, f"/api/approvals/history?automatic={automatic}&to={now}&limit={limit}")


def main(dll, folder, provider, count):
    os.makedirs(folder, exist_ok=True)
    work = tempfile.mkdtemp(prefix="approvals-record-")
    name = f"recorded_{os.getpid()}"
    if provider == "postgres":
        subprocess.check_call(["createdb", name])
        user, address, port = (os.environ[variable] for variable in ("PGUSER", "PGHOST", "PGPORT"))
        database = {"Database__Provider": "postgres", "Database__ConnectionString": f"Host={address};Port={port};Username={user};Database={name}"}
    else:
        database = {"Database__Provider": "sqlite"}
    host = Host(os.path.abspath(dll), work, database)
    key_file = os.path.join(work, "data", "approvals.db.key")
    try:
        # A server generates its key file only beside a SQLite database.
        if host.has_deployments and provider == "postgres":
            key_file = os.path.join(work, "postgres.key")
            with open(key_file, "w") as file:
                print(part(os.urandom(48)), file=file)
            database["DataProtection__KeyFile"] = "postgres.key"
        if host.has_results:
            # Earlier versions refuse these settings. Only policy notices use email, and nothing listens on that port.
            job = Workload(work)
            email = {"Channels__Default": "in-app", "Channels__Email__Host": "127.0.0.1", "Channels__Email__Port": str(free_port())}
            host = host.restart({**database, **job.settings(), **email})
        host.must(AWAY, "PUT", "/api/preferences", {"outOfOffice": {"from": "2026-01-01T00:00:00Z", "to": "2035-01-01T00:00:00Z", "delegate": "user:dave"}})
        host.must(CAROL, "PUT", "/api/preferences", {
            "channels": {"requested": ["in-app"], "reminder": []}, "quietHours": {"from": "22:00", "to": "07:00", "timeZone": "Europe/Berlin"}})
        for person in PEOPLE:
            host.must(person, "GET", "/api/preferences")
        if host.is_newer:
            made = host.must(OLIVER, "POST", "/api/keys", {"name": "nightly", "roles": ["requester"], "groups": ["group:platform"]})
            host.must(Service(made["key"]), "GET", "/api/approvals/pending")
        local = set_up_policies(host) if host.can_revoke else {}
        # Memberships are written every few seconds, and the node learns who is away as often.
        time.sleep(6)
        rounds = [Round(host, number) for number in range(1, count + 1)]
        for one in rounds:
            one.run()
            if host.has_results:
                one.run_workloads(job)
        if host.has_lookups:
            set_up_lookups(host)
            reporter = sign_in_cli(host)
            local["continued"] = [one.run_lookups(reporter) for one in rounds][0]
            erase(host, LEAVER)
        if host.has_freezes:
            browser, local["passkey"] = add_passkey(host)
            set_up_facts(host)
            local["held"] = [one.run_holds(browser) for one in rounds][0]
        if host.has_starts:
            local["starts"] = [one.run_starts() for one in rounds][0]
        if host.has_attempts:
            local["attempts"] = [one.run_attempts() for one in rounds][0]
            local["feedback"] = [one.run_feedback() for one in rounds][0]
        if host.has_deployments:
            deployer = set_up_environments(host, count)
            ids = [Deployments(one, deployer).run() for one in rounds]
            local["deployments"] = {"key": deployer.token, **ids[0]}
        if host.has_results:
            leave_policy_notices(host)
        for one in rounds:
            for id in one.decided_later:
                until(lambda: host.must(ALICE, "GET", f"/api/approvals/{id}")["status"] != "pending", 60, f"{id} did not time out")
            until(lambda: host.must(ALICE, "GET", f"/api/approvals/{one.escalated}")["escalationLevel"] == 1, 60, "nothing was escalated")
        # What is left then waits for the endpoint that has no time.
        backlog = [None] * 5
        while len(set(backlog[-5:])) > 1 or backlog[-1] is None:
            time.sleep(1)
            backlog.append(host.must(OLIVER, "GET", "/api/cluster")["backlog"])
        first = host.must(BOB, "GET", "/api/notifications")["items"][0]["id"]
        host.must(BOB, "POST", f"/api/notifications/{first}/read")
        host.must(CAROL, "POST", "/api/notifications/read-all")
        if host.is_newer:
            for one in rounds:
                for id, _ in one.made[:5]:
                    status, receipt = host.send(ALICE, "GET", f"/api/approvals/{id}/receipt")
                    if status == 200:
                        open(os.path.join(folder, f"{provider}.jws"), "w").write(receipt)
        hold = {"Retention__Minimum": "365d"} if host.has_lookups else {}
        if hold:
            host = host.restart({**database, **job.settings(), "Channels__Default": "in-app", **hold})
            if not erase(host, HELD)["held"]:
                raise SystemExit("The legal hold did not delay the erasure.")
        if host.has_results:
            administration = {"Approvals__Admin__Approvers__0": "user:carol@example.com"}
            host = host.restart({**database, **job.settings(), "Channels__Default": "in-app", **administration, **hold})
            local["changes"] = propose_changes(host, rounds[0].made)
            # Notifications are planned in the background, and the log is read up to the current second.
            time.sleep(3)
        lines = []
        record(host, rounds, lines.append)
        waiting = [(item["id"], item["event"]) for line in lines if line["path"].endswith("/notifications") for item in line["answer"]["items"] if item["status"] == "pending"]
        # Its deadline passes while nothing runs. It has no workflow, and a requester and an approver of its own, so that it is in no other answer.
        late = host.must(Person("late", ["requester"]), "POST", "/api/approvals", {"title": "Overdue", "approvers": ["user:nobody"], "timeoutMs": 3000})["id"]
    finally:
        host.kill()
    about = {"key": made["key"] if host.is_newer else None, "overdue": late, "waiting": dict(waiting), **local,
             "repeats": [{"as": person.described(), "path": path, "body": body, "key": key, "id": id} for one in rounds for person, path, body, key, id in one.repeats]}
    with open(os.path.join(folder, f"{provider}.jsonl"), "w") as file:
        for line in [about] + lines:
            file.write(json.dumps(line, ensure_ascii=False, separators=(",", ":")) + "\n")
    target = os.path.join(folder, "sqlite.db" if provider == "sqlite" else "postgres.sql")
    if os.path.exists(target):
        os.remove(target)
    if provider == "sqlite":
        with sqlite3.connect(os.path.join(work, "data", "approvals.db")) as file:
            file.execute("VACUUM INTO ?", (target,))
    else:
        dump = subprocess.check_output(["pg_dump", "--inserts", "--no-owner", "--no-privileges", name], text=True)
        with open(target, "w") as file:
            # Without the lines that are only for psql.
            file.writelines(line for line in dump.splitlines(keepends=True) if not re.match(r"\\(un)?restrict ", line))
        subprocess.check_call(["dropdb", name])
    if host.has_deployments:
        shutil.copyfile(key_file, os.path.join(folder, f"{provider}.key"))
    shutil.rmtree(work)
    print(f"{sum(len(one.made) for one in rounds)} approvals, {len(lines)} answers, {len(waiting)} deliveries wait")


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2], sys.argv[3], int(sys.argv[4]) if len(sys.argv) > 4 else 1)
