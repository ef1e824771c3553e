"""Signals a Temporal workflow when its approval is decided.

The workflow, or whoever starts it, creates the approval with its own id as `workflowId` and with `callback: "temporal"`.
This program receives the decision and sends the signal `approval` over Temporal's HTTP API. It keeps no state. The tag
`temporal-run` has the id of the run that asked, so that a later run with the same workflow id gets no old decision.
"""

import os
import sys
import urllib.parse

# In a checkout the package need not be installed.
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../clients/python/src"))
from approvals.webhooks import call, serve

TEMPORAL = os.environ.get("TEMPORAL_URL", "http://localhost:7243")
NAMESPACE = os.environ.get("TEMPORAL_NAMESPACE", "default")
# Who asks for the workflows, such as service:orders, separated by commas.
REQUESTERS = [name.strip().lower() for name in os.environ["REQUESTERS"].split(",")]


def signal(approval):
    # Whoever may ask for approvals can name this webhook, a workflow, and approvers of their own choice.
    if approval.requester not in REQUESTERS:
        print("ignored: %s was requested by %s" % (approval.id, approval.requester), flush=True)
        return
    path = "/api/v1/namespaces/%s/workflows/%s/signal/approval" % (NAMESPACE, urllib.parse.quote(approval.workflow_id, safe=""))
    decision = {"id": approval.id, "outcome": approval.status, "reason": approval.decision.reason, "by": approval.decision.by}
    # The request id makes a repeated delivery one signal.
    body = {"input": [decision], "requestId": approval.id}
    if "temporal-run" in approval.tags:
        body["workflowExecution"] = {"runId": approval.tags["temporal-run"]}
    call(TEMPORAL + path, os.environ.get("TEMPORAL_API_KEY"), body)


serve(int(os.environ.get("PORT", "8092")), os.environ["WEBHOOK_SECRET"], {"approvals.decided.v1": signal})
