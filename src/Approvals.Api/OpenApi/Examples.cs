namespace Approvals.Api.OpenApi;

/// <summary>Request bodies for the OpenAPI document, by operation id. Each of them can be sent as it is.</summary>
public static class Examples
{
    public const string Create = """
        {
          "title": "Approve Production Deployment",
          "description": "Review build artifacts (Markdown)",
          "context": { "environment": "production", "build": 4711, "costUsd": 12.5 },
          "workflowId": "production-deployment",
          "jobId": "approval",
          "tags": { "team": "payments" },
          "approvers": ["user:tech-lead@company.com", "group:security"],
          "requireMinApprovers": 2,
          "requireMinRejections": 1,
          "timeoutMs": 1800000,
          "timeoutAction": "escalate",
          "escalation": [{ "afterMs": 900000, "to": ["user:cto@company.com"] }],
          "remindBeforeMs": [300000],
          "autoApprove": { "all": [{ "path": "/environment", "op": "eq", "value": "staging" }, { "path": "/costUsd", "op": "lt", "value": 100 }] },
          "inputs": [{ "name": "ticket", "label": "Change ticket", "type": "string", "pattern": "^CHG-[0-9]+$", "required": true }],
          "highlights": [{ "path": "/costUsd", "label": "Cost", "kind": "money", "currency": "USD" }],
          "link": "https://ci.company.com/runs/4711",
          "priority": "normal",
          "notifyUsers": ["tech-lead@company.com"],
          "notifyChannels": ["email", "in-app"]
        }
        """;

    public const string Start = """{ "reportsResult": false }""";

    public const string Revoke = """{ "reason": "The wrong build was approved." }""";

    public const string Approve = """{ "comment": "Looks good.", "inputs": { "ticket": "CHG-1234" } }""";

    public const string Reject = """{ "reason": "The migration cannot be rolled back." }""";

    public const string Replace = """{ "from": "user:ann@company.com", "to": "user:ben@company.com", "reason": "Ann has left the company." }""";

    public const string Delegate = """{ "to": "user:ben@company.com", "reason": "On leave until Monday." }""";

    public const string Cancel = """{ "reason": "The build was superseded." }""";

    public const string Override = """{ "outcome": "approved", "reason": "Incident 77: approvers unreachable." }""";

    public const string Erase = """{ "reason": "GDPR erasure request, ticket 4711." }""";

    public const string StartFreeze = """{ "reason": "Incident 77: checkout is down." }""";

    public const string CreateFreezeSchedule = """
        { "reason": "Weekend", "timeZone": "Europe/Berlin", "weekly": [{ "from": "fri 16:00", "until": "mon 08:00" }] }
        """;

    public const string Exempt = """{ "reason": "This is the fix for incident 77." }""";

    public const string Release = """{ "running": "0199a0b0-0000-7000-8000-000000000001", "reason": "The runner was shut down." }""";

    public const string Redeem = """{ "audience": "vault" }""";

    public const string ReportResult = """{ "outcome": "failed", "exitCode": 1, "message": "The health check timed out." }""";

    public const string Comment = """{ "text": "When is the maintenance window?" }""";

    public const string CreateKey = """{ "name": "ci", "roles": ["requester"], "groups": ["builders"], "expiresAt": "2031-01-31T09:30:00Z" }""";

    public const string Invite =
        """{ "name": "dana@company.com", "displayName": "Dana Reyes", "roles": ["requester", "approver"], "groups": ["security"] }""";

    public const string ChangePerson =
        """{ "displayName": "Dana Reyes", "roles": ["approver"], "groups": ["security"], "logins": ["dreyes-acme"] }""";

    public const string Batch = """
        {
          "decisions": [
            { "id": "0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b", "verdict": "approve", "comment": "Routine." },
            { "id": "0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5c", "verdict": "reject", "reason": "Outside the window." }
          ]
        }
        """;

    public const string Preferences = """
        {
          "channels": { "requested": ["slack", "email"], "commented": ["in-app"] },
          "timeZone": "Europe/Berlin",
          "quietHours": { "from": "22:00", "to": "07:00", "timeZone": "Europe/Berlin" },
          "outOfOffice": { "from": "2026-12-21T08:00:00Z", "to": "2027-01-04T08:00:00Z", "delegate": "user:ben@company.com" }
        }
        """;

    public const string PutPolicies = """
        {
          "policies": {
            "refunds": { "requesters": ["service:shop"], "approvers": ["group:finance"] },
            "old-refunds": null
          }
        }
        """;

    public const string PutPolicy = """
        {
          "description": "Deployments to production",
          "requesters": ["service:ci"],
          "stages": [{ "rules": [{ "from": ["group:security"], "min": 2 }, { "from": ["group:legal"], "min": 1 }] }],
          "timeoutMs": 1800000,
          "validForMs": 3600000,
          "allowance": { "sameAs": ["/service", "/environment"], "uses": 10, "forMs": 7200000 },
          "audiences": ["vault"]
        }
        """;

    public static string? Of(string? call) => call switch
    {
        "Create" => Create,
        "Start" => Start,
        "RevokeApproval" => Revoke,
        "Approve" => Approve,
        "Reject" => Reject,
        "Delegate" => Delegate,
        "Replace" => Replace,
        "Cancel" => Cancel,
        "Override" => Override,
        "Erase" => Erase,
        "ErasePerson" => Erase,
        "StartFreeze" => StartFreeze,
        "CreateFreezeSchedule" => CreateFreezeSchedule,
        "Exempt" => Exempt,
        "ReleaseRun" => Release,
        "Redeem" => Redeem,
        "ReportResult" => ReportResult,
        "Comment" => Comment,
        "CreateKey" => CreateKey,
        "Invite" => Invite,
        "ChangePerson" => ChangePerson,
        "Batch" => Batch,
        "PutPreferences" => Preferences,
        "PutPolicy" => PutPolicy,
        "PutPolicies" => PutPolicies,
        _ => null,
    };
}
