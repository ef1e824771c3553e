"""The calls that wide.py times, in the order in which it makes them.

A word in braces is a method of wide_data.Subjects, which prepares the value
before each call. A remark in parentheses distinguishes calls of one route.
"""
from typing import NamedTuple

from overview import source_at
from wide_data import (
    APPROVER, DEPLOYMENTS, OPERATOR, POLICY, REQUEST, REQUESTER, SCHEDULE)


class Call(NamedTuple):
    name: str
    body: object = None
    user: str = OPERATOR
    # The route that only builds with the call's feature have.
    requires: str = ""

    @property
    def words(self) -> str:
        return self.name.partition(" (")[0]


def calls_of(names: str, prefix: str = "", user: str = OPERATOR) -> list[Call]:
    """Reads names that are separated by commas."""
    return [
        Call(prefix + " ".join(name.split()), user=user)
        for name in names.split(",")]


def of_deployments(calls: list[Call]) -> list[Call]:
    return [call._replace(requires=DEPLOYMENTS) for call in calls]


REASON = {"reason": "Not today"}
DEPUTY = "user:deputy@example.com"
PROMOTION = {
    "policy": "production", "service": "service-0", "source": source_at(0)}
ASSETS = Call("Assets of the inbox")

EVERYDAY = [
    Call("GET /"),
    ASSETS,
    Call("POST /api/approvals", REQUEST, REQUESTER),
    Call("POST /api/approvals/{pending}/approve", {}, APPROVER),
    Call("GET /approvals/{open}"),
    Call("POST /approvals/{pending}/approve", {}),
]

PAGES = [
    *calls_of("""
        /waiting, /waiting/alerts, /requests, /history, /history?q=zebra,
        /history.csv?q=zebra, /approvals/{decided} (decided),
        /approvals/{open}/review, /approvals/{open}/context,
        /approvals/{open}/context.json, /approvals/{open}/timeline,
        /approvals/{open}/request-changes, /approvals/new, /notifications,
        /notifications/policy-changes/count, /statistics, /policies,
        /policies/{policy}, /policies/{policy}/edit, /policies/{policy}/delete,
        /new-policy, /suggestions?kind=principals&text=dev&caret=3, /freezes,
        /freezes/new, /freezes/{freeze}/lift, /freezes/schedules/{schedule},
        /freezes/schedules/{schedule}/remove, /allowances, /agents, /keys,
        /keys/new, /people, /people/invite, /people/data,
        /people/account?name={account}, /people/edit?name={account},
        /people/deactivate?name={account},
        /groups, /groups/members?group={group}, /sign-in,
        /deliveries, /audit, /audit/evidence, /cluster, /setup, /settings,
        /settings/password, /settings/passkeys, /device, /sign-in/again,
        /embed/v1.js, /embed/v1.css, /docs/guide, /docs/guide/{guide_page},
        /docs/guide?q=freeze, /docs/errors, /openapi/v1.json, /metrics,
        /health/live, /health/ready, /.well-known/jwks.json,
        /download/install.sh, /download/SHA256SUMS""", "GET "),
    *of_deployments(calls_of("""
        /deployments, /deployments?service=service-0,
        /approvals/{promotion} (promotion)""", "GET ")),
]

READS = [
    *calls_of("""
        approvals/pending, approvals/history, approvals/history?q=zebra,
        approvals/ids?endsWith=0123abcd, approvals/statistics,
        approvals/{open}, approvals/{open}/content,
        approvals/{open}/vote-warning, approvals/{decided}/decision,
        approvals/{decided}/gate, approvals/{decided}/receipt,
        approvals/{decided}/audit, approvals/{decided}/notifications,
        allowances, policies, policies/{policy}, policies/{policy}/audit,
        freezes, freezes/{freeze}/releases, freeze-schedules, preferences,
        deliveries, me, keys, people, groups,
        people/{account}/export, audit/admin, audit/export?from={started_at},
        cluster, deployments, deployments/runs?service=service-0""",
              "GET /api/"),
    *calls_of("notifications, notifications/count", "GET /api/", APPROVER),
    *of_deployments(
        [Call("GET /api/baseline?service=service-0&policy=production")]),
]

WRITES = [
    *of_deployments([
        Call("POST /api/approvals (promotion)", PROMOTION, REQUESTER)]),
    Call("POST /api/approvals/preview", REQUEST, REQUESTER),
    Call("POST /api/approvals/{approved}/start", {}, REQUESTER),
    Call("POST /api/approvals/{running}/result", {"outcome": "succeeded"},
         REQUESTER),
    Call("POST /api/approvals/{approved}/collect", {}, REQUESTER),
    Call("POST /api/approvals/{pending}/cancel", {}, REQUESTER),
    Call("POST /api/approvals/{pending}/remind", {}, REQUESTER),
    Call("POST /api/approvals/{pending}/reject", REASON, APPROVER),
    Call("POST /api/approvals/{pending}/comments", {"text": "Why today?"}),
    Call("POST /api/approvals/{pending}/delegate", {"to": DEPUTY}, APPROVER),
    Call("DELETE /api/approvals/{delegated}/delegate", user=APPROVER),
    Call("DELETE /api/approvals/{half_approved}/vote", user=APPROVER),
    Call("POST /api/approvals/batch",
         {"decisions": [{"id": "{pending}", "verdict": "approve"}]}, APPROVER),
    Call("POST /api/approvals/{pending}/override",
         {"outcome": "approved", **REASON}),
    Call("POST /api/approvals/{pending}/replace",
         {"from": f"user:{APPROVER}", "to": DEPUTY, **REASON}),
    Call("POST /api/approvals/{approved}/revoke", REASON),
    Call("POST /api/approvals/{approved}/erase", REASON),
    Call("POST /api/hooks/claude-code?wait=30",
         {"session_id": "{name}", "tool_use_id": "{name}", "cwd": "/src",
          "hook_event_name": "PreToolUse", "tool_name": "Bash",
          "tool_input": {"command": "git status"}}, "{agent_key}"),
    Call("PUT /api/policies/{name}", POLICY),
    Call("PUT /api/policies", {"policies": {"{name}": POLICY}}),
    Call("DELETE /api/policies/{unused_policy}"),
    Call("POST /api/policies/{policy}/replay", POLICY),
    Call("POST /api/freezes",
         {"reason": "Outage", "policies": ["{unused_policy}"]}),
    Call("DELETE /api/freezes/{freeze}"),
    Call("POST /api/approvals/{frozen}/exempt", REASON),
    Call("POST /api/freeze-schedules", SCHEDULE),
    Call("DELETE /api/freeze-schedules/{schedule}"),
    Call("POST /api/notifications/{notification}/read", {}, APPROVER),
    Call("POST /api/notifications/read-all", {}, APPROVER),
    Call("PUT /api/preferences", {}),
    Call("POST /api/templates/preview",
         {"template": "approval-requested", "channel": "email"}),
    Call("POST /api/embed-tokens", {}),
    Call("POST /api/keys", {"name": "{name}", "roles": ["requester"]}),
    Call("DELETE /api/keys/{key}"),
    Call("POST /api/agents/{service}/stop", {}),
    Call("POST /api/invitations",
         {"name": "{name}@example.com", "roles": ["approver"]}),
    Call("PATCH /api/people/{account}", {"displayName": "Ann Lee"}),
    Call("POST /api/people/{account}/unlock", {}),
    Call("POST /api/people/{account}/sign-out", {}),
    Call("POST /api/people/{account}/erase", REASON),
    Call("PUT /api/groups/{name}"),
    Call("DELETE /api/groups/{group}"),
    Call("PUT /api/groups/{group}/members/{account}"),
    Call("DELETE /api/groups/{group}/members/{account}"),
]

COMMANDS = [
    *calls_of("""
        version, whoami, completion bash, status, list, history, stats,
        show {open}, wait {decided}, allowances, deployments,
        deployments --service service-0 --runs, receipt get {decided},
        audit show {decided}, comment {pending} --body Why,
        revoke {approved} --reason Late, policy list, policy show {policy},
        policy apply {policy_file}, policy delete {unused_policy},
        freeze start --reason Outage --policy {unused_policy}, freeze list,
        freeze lift {freeze} --yes, freeze exempt {frozen} --reason Hotfix,
        freeze schedule list, agent stop {service},
        freeze schedule --reason Weekend --policy {unused_policy}
            --from "fri 16:00" --until "mon 08:00" --time-zone UTC,
        freeze schedule remove {schedule} --yes,
        key create {name} --role requester, key list, key revoke {key},
        person list, person invite {name}@example.com --role approver,
        person edit {account} --display-name Ann, person deactivate {account},
        person reactivate {account}, person unlock {account},
        person sign-out {account}, person export {account},
        person erase {account} --reason Left --yes, group list,
        group create {name}, group delete {group}, group add {group} {account},
        group remove {group} {account}, template preview approval-requested,
        cluster status""", "approvals "),
    *calls_of("""
        approve {pending}, reject {pending} --reason Late,
        delegate {pending} --to user:deputy@example.com""",
              "approvals ", APPROVER),
    *calls_of("""
        request --title Deploy, cancel {pending},
        run --policy automatic -- true""", "approvals ", REQUESTER),
    *of_deployments(calls_of(
        "run --policy test --service {name} -- true",
        "approvals ", REQUESTER)),
]

CALLS = [*EVERYDAY, *PAGES, *READS, *WRITES, *COMMANDS]
