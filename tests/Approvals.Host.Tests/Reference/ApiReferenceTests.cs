using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.OpenApi;
using Approvals.Host.Tests.Support.Services;
using Approvals.Http.Errors;
using Approvals.Testing;

namespace Approvals.Host.Tests.Reference;

/// <summary>Generates the tables in <c>docs/reference/api.md</c> from the OpenAPI document and the error codes.</summary>
[Collection(WithApiContract.Name)]
public sealed class ApiReferenceTests(SqliteServices services)
{
    private static readonly Dictionary<ErrorKind, string> Remedies = new()
    {
        [ErrorKind.InvalidRequest] = "Correct the fields listed in `errors`.",
        [ErrorKind.Unauthenticated] = "Send a valid API key or token. For an API key, `detail` says whether it is unknown, expired or revoked.",
        [ErrorKind.Forbidden] = "Use credentials that have the required role.",
        [ErrorKind.NotAnApprover] = "Ask one of the request's approvers to vote.",
        [ErrorKind.SelfApproval] = "Ask someone other than the requester or initiator to vote.",
        [ErrorKind.PolicyViolation] = "Change the request to meet the requirement in `detail`.",
        [ErrorKind.ApprovalRequired] =
            "Repeat the call once the request in `approval` is [approved](../govern/two-person-administration.md#use-the-api).",
        [ErrorKind.SignInRequired] = "[Sign in again](../reference/permissions.md#recent-sign-in), and repeat the call.",
        [ErrorKind.NotFound] = "Check the ID, and that the caller has access to the resource.",
        [ErrorKind.MethodNotAllowed] = "Use a method listed in the `Allow` header.",
        [ErrorKind.StartAwaitsDecision] = "Call `start` again with the same key.",
        [ErrorKind.StartAwaitsLift] = "Call `start` again with the same key. `detail` describes the freeze.",
        [ErrorKind.StartRevoked] = "Stop. `approval.revoked` says who revoked it and why.",
        [ErrorKind.AlreadyDecided] = "Read the decision from `approval`.",
        [ErrorKind.AlreadyCollected] = "Another run used this decision. Create a new request.",
        [ErrorKind.NotDecided] = "Wait for the decision.",
        [ErrorKind.StartAwaitsRun] = "Call `start` again. `running` names the request whose run must end first.",
        [ErrorKind.Superseded] = "Do not act. To go back to an older version, create a new request with `rollback`.",
        [ErrorKind.Frozen] = "Wait for the decision again. `approval.hold` describes the freeze.",
        [ErrorKind.NotVerified] = "Contact an operator. The request was modified in the database.",
        [ErrorKind.NotFinal] = "Reject without `changesRequested`, or add a comment.",
        [ErrorKind.AlreadyVoted] = "Retract your vote first.",
        [ErrorKind.TooMany] = "See the [limits per request](#activity-per-request).",
        [ErrorKind.StageNotOpen] = "Vote after your stage opens.",
        [ErrorKind.DelegationRefused] = "Read the reason in `detail` and choose another delegate.",
        [ErrorKind.InFlight] = "Retry after a short delay.",
        [ErrorKind.NotApproved] = "Create a new request. A rejected or cancelled request cannot start, be redeemed or have a result.",
        [ErrorKind.AlreadyRedeemed] = "Create a new request. The token for this audience has expired.",
        [ErrorKind.AlreadyReported] = "Do not retry. Each attempt has one [result](../reference/starting.md#report-a-result).",
        [ErrorKind.NameTaken] = "Choose another name or login, or let the user sign in through the identity provider.",
        [ErrorKind.ChangeRefused] = "Follow the advice in `detail`. Nothing was changed.",
        [ErrorKind.ContextMismatch] = "Request approval for the action that you are about to perform.",
        [ErrorKind.ExpiredByKey] = "Create a new request with a different idempotency key.",
        [ErrorKind.Revoked] = "Stop. Find out why the approval was revoked before you request another.",
        [ErrorKind.Expired] = "Create a new request, unless the approval was [revoked](../reference/starting.md#revoke-an-approval).",
        [ErrorKind.Erased] = "Do not retry. The content and receipt were permanently removed.",
        [ErrorKind.VersionMismatch] = "Fetch the request again and review it before you retry.",
        [ErrorKind.TooLarge] = "Reduce the body to the [size limit](#http).",
        [ErrorKind.UnsupportedMediaType] = "Send uncompressed `application/json`.",
        [ErrorKind.IdempotencyKeyReused] = "Use a new key for a new request. `approval` contains the original request, if available.",
        [ErrorKind.CommentRequired] = "Add a comment.",
        [ErrorKind.EmailFailed] = "Fix the cause in `detail` and invite again, or omit `send` to get the link.",
        [ErrorKind.InputsConflict] = "Approve with the values in `approval.fixedInputs`, or reject the request.",
        [ErrorKind.InvalidInputs] = "Correct the inputs listed in `errors`.",
        [ErrorKind.RateLimited] = "Retry after the delay in `Retry-After`.",
        [ErrorKind.Internal] = "Give the `traceId` to an operator, who can find the cause in the server log.",
        [ErrorKind.Unavailable] = "Retry the same call after the delay in `Retry-After`.",
    };

    [Fact]
    public async Task Page_is_up_to_date()
    {
        ErrorKind.All.Except(Remedies.Keys).ShouldBeEmpty("say in Remedies what a caller should do about these errors");
        var document = JsonNode.Parse(await services.One.Client.GetStringAsync("/openapi/v1.json"))!;
        var whole = JsonSerializer.SerializeToElement(document);
        var endpoints =
            from path in document["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            group RowOf(operation.Key, path.Key, operation.Value!, whole) by (string)operation.Value!["tags"]![0]!;
        string[] headings = ["Endpoint", "Query parameters", "Description"];
        var errors = ErrorKind.All.Select(kind => new[] { kind.Status.ToString(CultureInfo.InvariantCulture), $"`{kind.Code}`", kind.Title, Remedies[kind] });

        ReferencePage.Verify(
            "reference/api.md",
            [
                ("endpoints", string.Join('\n', endpoints.Select(table => $"### {table.Key}\n\n{ReferencePage.Table(headings, table)}"))),
                ("errors", ReferencePage.Table(["Status", "Code", "Meaning", "What to do"], errors)),
            ]);
    }

    private static string[] RowOf(string method, string path, JsonNode operation, JsonElement document)
    {
        var query = OpenApiParameters.Of(JsonSerializer.SerializeToElement(operation), document)
            .Where(parameter => parameter.GetProperty("in").ValueEquals("query"))
            .Select(parameter => parameter.GetProperty("name").GetString()!);
        var summary = ((string?)operation["summary"]).ShouldNotBeNull($"{method} {path} needs a summary");
        return [$"`{method.ToUpperInvariant()} {path}`", ReferencePage.CodeList(query), summary];
    }
}
