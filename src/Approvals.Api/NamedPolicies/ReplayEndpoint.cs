using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Approvals.Http.Queries;

namespace Approvals.Api.NamedPolicies;

/// <summary>Runs a draft policy over past requests.</summary>
internal static class ReplayEndpoint
{
    private const char Decided = 'd';
    private const char Pending = 'p';

    public static void MapReplay(this RouteGroupBuilder policies) =>
        policies.MapGroup("").RequireRole(Roles.Auditor | Roles.Operator, "auditor or operator").MapPost("/{name}/replay", Replay).WithName("ReplayPolicy")
            .WithSummary("Lists the policy's past requests that a draft would route or decide differently, one batch per call. Saves nothing. Requires the auditor or operator role.")
            .Accepts<PolicyDocument>(JsonAnswer.ContentType)
            .WithQuery("from", "Excludes requests that were decided before this time.")
            .WithQuery("cursor", "The nextCursor of the previous batch.");

    private static async Task<JsonAnswer<ReplayPage>> Replay(
        HttpContext context, PolicyReplay replay, ICurrentPolicies policies, RequestDefaults defaults, CancellationToken cancellationToken)
    {
        var name = PolicyRequest.NameIn(context);
        var (draft, errors) = PolicyValidator.Validate((await BodyReader.ReadAsync<PolicyDocument>(context)).Value, defaults);
        var query = new QueryReader(context.Request);
        var (from, cursor) = (query.Time("from"), query.Text("cursor"));
        query.ThrowIfInvalid();
        var digest = Cursor.DigestOf("replay", name, from?.UtcTicks);
        var batch = await replay.NextAsync(name, draft ?? throw ProblemException.Invalid(errors), context.GetRequiredCaller(), from, Read(cursor, digest), cancellationToken);
        var current = (await policies.CurrentAsync()).Find(name) is { IsDeleted: false } policy ? policy.Document : null;
        var nextCursor = batch.Next is { } next ? Write(next, digest) : null;
        return JsonAnswer.Of(new ReplayPage(batch.Examined, batch.Skipped, batch.Differences, nextCursor)
        {
            ChangedFields = PolicyComparison.ChangedFields(current, draft),
            NotSimulated = ReplayDifference.NotSimulatedChanges(current, draft),
        });
    }

    /// <summary>A letter for the list, followed by the cursor within that list.</summary>
    private static string Write(ReplayPosition position, byte[] digest) =>
        (position.IsInPending ? Pending : Decided) + (position.After is PageKey after ? Cursor.Write(digest, after) : "");

    private static ReplayPosition Read(string? cursor, byte[] digest) => cursor switch
    {
        null => ReplayPosition.Start,
        [Pending] => new ReplayPosition(IsInPending: true, null),
        [Decided or Pending, .. var rest] => new ReplayPosition(cursor[0] == Pending, Cursor.Read(rest, digest)),
        _ => throw ProblemException.Invalid("cursor", "This cursor is not valid for this replay. Start again without a cursor."),
    };
}
