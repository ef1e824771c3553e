"""Signals a Temporal workflow when its approval is decided or revoked.

The workflow, or whoever starts it, creates the approval with its own id as `workflowId` and with `callback: "temporal"`.
This program receives the decision and sends the signal `approval` over Temporal's HTTP API. It keeps no state. The tag
`temporal-run` has the id of the run that asked, so that a later run with the same workflow id gets no old decision.
"""

import itertools
import os
import sys
import time
import urllib.error
import urllib.parse
import uuid
from typing import Any, Dict

# In a checkout the package need not be installed.
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../clients/python/src"))
from approvals import Approval, NotApproved, gate
from approvals.webhooks import call, serve

TEMPORAL = os.environ.get("TEMPORAL_URL", "http://localhost:7243").rstrip("/")
NAMESPACE = os.environ.get("TEMPORAL_NAMESPACE", "default")
# Who asks for the workflows, such as service:orders, separated by commas.
REQUESTERS = [name.strip().lower() for name in os.environ["REQUESTERS"].split(",")]
CAN_READ_APPROVALS = bool(os.environ.get("APPROVALS_TOKEN", "").strip() or os.environ.get("APPROVALS_TOKEN_FILE"))
# The server waits 15 seconds for the response to a webhook, and retries after that.
BATCH_SECONDS = 12


def signal(event: Approval) -> None:
    # Whoever may ask for approvals can name this webhook, a workflow, and approvers of their own choice.
    if event.requester not in REQUESTERS:
        print("ignored: %s was requested by %s" % (event.id, event.requester), flush=True)
        return
    if not event.workflow_id:
        print("ignored: %s has no workflowId" % event.id, flush=True)
        return
    # Without an API key, the webhook is the only source.
    approval = read_again(event) if CAN_READ_APPROVALS else event
    execution = {"workflowId": event.workflow_id}
    if "temporal-run" in event.tags:
        execution["runId"] = event.tags["temporal-run"]
    # Temporal decodes and normalizes a URL before routing it, so no encoding puts these IDs into a path.
    fits_in_path = "/" not in event.workflow_id and event.workflow_id not in (".", "..")
    send = send_directly if fits_in_path else send_in_batch
    send(execution, argument_of(approval), request_id_of(approval))
    print("%s: %s" % (approval.id, approval.effective_status), flush=True)


def read_again(event: Approval) -> Approval:
    try:
        return gate.check(event.id)
    except NotApproved as refusal:
        # If the server did not return the approval, or a freeze holds it, the webhook fails and is delivered again.
        if refusal.approval is None or refusal.approval.effective_status in ("pending", "approved"):
            raise
        return refusal.approval


def argument_of(approval: Approval) -> Dict[str, Any]:
    status = approval.effective_status
    argument = {"id": approval.id, "effectiveStatus": status}
    # Workflows that know only the three outcomes must stop too.
    if status == "revoked" and approval.revoked is None:
        # An erased approval counts as revoked, but nobody has revoked it.
        return {**argument, "outcome": "cancelled", "reason": "The approval is not valid anymore.", "by": []}
    if status == "revoked":
        return {**argument, "outcome": "cancelled", "reason": approval.revoked.reason, "by": [approval.revoked.by]}
    if status == "expired":
        return {**argument, "outcome": "cancelled", "reason": "The approval has expired.", "by": []}
    return {**argument, "outcome": status, "reason": approval.decision.reason, "by": approval.decision.by}


def request_id_of(approval: Approval) -> str:
    """Temporal ignores a repeated request ID, so a workflow receives each status once."""
    if approval.effective_status in ("revoked", "expired"):
        return str(uuid.uuid5(uuid.UUID(approval.id), approval.effective_status))
    return approval.id


def send_directly(execution: Dict[str, str], argument: Dict[str, Any], request_id: str) -> None:
    path = "workflows/%s/signal/approval" % urllib.parse.quote(execution["workflowId"], safe="")
    try:
        temporal(path, {"workflowExecution": execution, "input": [argument], "requestId": request_id})
    except urllib.error.HTTPError as error:
        # A revocation often arrives after the workflow has finished, and no retry can deliver it.
        if error.code != 404 or b"already completed" not in error.read():
            raise


def send_in_batch(execution: Dict[str, str], argument: Dict[str, Any], request_id: str) -> None:
    """A batch operation takes the workflow ID in its body."""
    operation = {"signal": "approval", "input": [argument]}
    batch = {"reason": "Approval " + argument["id"], "executions": [execution], "signalOperation": operation}
    deadline = time.monotonic() + BATCH_SECONDS
    # A job ID can be used once. A redelivery therefore finds the earlier job, and starts the next one only if that job failed.
    for number in itertools.count(1):
        if run_batch("batch-operations/approval-%s-%d" % (request_id, number), batch, deadline):
            return


def run_batch(path: str, batch: Dict[str, Any], deadline: float) -> bool:
    """Starts the job unless it exists, waits for its end, and returns whether it succeeded."""
    while time.monotonic() < deadline:
        job = find_or_start_batch(path, batch)
        if job.get("state") in ("BATCH_OPERATION_STATE_COMPLETED", "BATCH_OPERATION_STATE_FAILED"):
            return int(job.get("completeOperationCount", 0)) > 0
        time.sleep(0.2)
    raise TimeoutError("Temporal did not finish %s in time." % path)


def find_or_start_batch(path: str, batch: Dict[str, Any]) -> Dict[str, Any]:
    try:
        return temporal(path)
    except urllib.error.HTTPError as error:
        if error.code != 404:
            raise
    try:
        temporal(path, batch)
    except urllib.error.HTTPError as error:
        # 409: another delivery has started this job. 429: Temporal limits the concurrent jobs of a namespace.
        if error.code not in (409, 429):
            raise
    return {}


def temporal(path: str, body: Any = None) -> Any:
    return call("%s/api/v1/namespaces/%s/%s" % (TEMPORAL, NAMESPACE, path), os.environ.get("TEMPORAL_API_KEY"), body)


handlers = {"approvals.decided.v1": signal, "approvals.revoked.v1": signal}
serve(int(os.environ.get("PORT", "8092")), os.environ["WEBHOOK_SECRET"], handlers)
