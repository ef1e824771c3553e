"""Answers an "Invoke REST API" check or task of Azure Pipelines in callback mode: the stage waits until people have decided.

Azure sends where to answer and a token for it. That token must not be stored, so it stays in this process. Because nobody else
could answer, a process that is told to end withdraws what it asked for, and tells Azure that the checks failed.
"""

import hmac
import json
import os
import signal
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

# In a checkout the package need not be installed.
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../clients/python/src"))
from approvals import ApprovalsException, CreateApproval, ErrorCodes, NotApproved, gate
from approvals.webhooks import call

ORGANIZATION = os.environ["AZURE_URL"].rstrip("/") + "/"
# Azure takes its token for 48 hours.
LONGEST = 47 * 60 * 60
APPROVERS = [name for name in os.environ.get("APPROVERS", "").split(",") if name]
approvals = gate.client
waiting = set()
is_ending = threading.Event()


def withdraw(id, reason="The Azure Pipelines check handler stopped."):
    try:
        approvals.cancel(id, reason)
    except ApprovalsException as error:
        # It may have been decided at this moment. The others are to be withdrawn all the same.
        print("Could not cancel %s: %s" % (id, error), flush=True)


def complete(check):
    try:
        why = gate.check(decide(check)).reason
        result = "succeeded"
    except NotApproved as refusal:
        why = refusal.reason
        result = "failed"
    print("%s: %s: %s" % (check["Title"], result, why), flush=True)
    url = "%(PlanUrl)s%(ProjectId)s/_apis/distributedtask/hubs/%(HubName)s/plans/%(PlanId)s/events?api-version=2.0-preview.1" % check
    body = {"name": "TaskCompleted", "taskId": check["TaskInstanceId"], "jobId": check["JobId"], "result": result}
    call(url, check["AuthToken"], body)


def decide(check):
    """Creates the request, waits until it is no longer pending, and returns its ID."""
    started_by = check.get("StartedBy", "")
    # A stage that is run again is another attempt, and asks again. A repeated call of the same check does not.
    key = "azure-" + "-".join(check.get(name, "") for name in ("PlanId", "JobId", "TaskInstanceId", "StageAttempt"))
    request = CreateApproval(
        title=check["Title"],
        context={"plan": check["PlanId"], "job": check["JobId"]},
        approvers=APPROVERS or None,
        # Azure sends no address when a program started the run, and the name of the variable when it does not know it.
        initiator="user:" + started_by if "@" in started_by else None,
        concurrency=check.get("Concurrency"),
    )
    id = approvals.create(request, key).id
    waiting.add(id)
    if is_ending.is_set():
        withdraw(id)
    try:
        approvals.wait_for_decision(id, check["Ends"] - time.time())
    except TimeoutError:
        withdraw(id, "No decision was made within the Azure Pipelines time limit.")
    except ApprovalsException as error:
        # The wait reports a revocation as expiry. The check distinguishes them.
        if error.code != ErrorCodes.EXPIRED:
            raise
    finally:
        waiting.discard(id)
    return id


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(self.answer(body))
        self.send_header("Content-Length", "0")
        self.end_headers()

    def answer(self, body):
        if not hmac.compare_digest(self.headers.get("X-Check-Secret", "").encode(), os.environ["CHECK_SECRET"].encode()):
            return 401
        check = json.loads(body)
        check["PlanUrl"] = check["PlanUrl"].rstrip("/") + "/"
        # Because the token goes where this address points, it must be that of the organization.
        if not check["PlanUrl"].startswith(ORGANIZATION):
            return 400
        check["Ends"] = time.time() + float(os.environ.get("LONGEST", LONGEST))
        threading.Thread(target=complete, args=[check], daemon=False).start()
        return 200

    def log_message(self, *_):
        pass


signal.signal(signal.SIGTERM, lambda *_: sys.exit())
with ThreadingHTTPServer(("", int(os.environ.get("PORT", "8094"))), Handler) as server:
    print("listening on port %d" % server.server_port, flush=True)
    try:
        server.serve_forever()
    finally:
        is_ending.set()
        # The threads that wait for these tell Azure, and Python waits for the threads.
        for id in list(waiting):
            withdraw(id)
