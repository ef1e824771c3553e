using System.Text.Json;

namespace Approvals.Domain.Principals;

/// <summary>The events with which someone without write access can start a run that has the repository's claims.</summary>
/// <param name="Claim">The claim in which the platform names the event.</param>
public sealed record OpenEvents(string Claim, IReadOnlyList<string> Names)
{
    public static OpenEvents OnGitHub { get; } = new(
        "event_name",
        [
            "pull_request", "pull_request_target", "pull_request_review", "pull_request_review_comment", "workflow_run", "issue_comment",
            "issues", "discussion", "discussion_comment", "fork", "watch",
        ]);

    public static OpenEvents OnGitLab { get; } = new("pipeline_source", ["merge_request_event", "external_pull_request_event"]);

    /// <summary>True if outsiders can start the workload's event, even if its entry names the event.</summary>
    internal static bool Include(Workload workload)
    {
        var claims = workload.Claims.Parse();
        return (workload.OutsiderEvent ?? OnGitHub.FindIn(claims) ?? OnGitLab.FindIn(claims)) is not null;
    }

    /// <returns>Null if the claims name any other event.</returns>
    public string? FindIn(JsonElement claims) => claims.TryGetProperty(Claim, out var value) && value.ValueKind == JsonValueKind.String
        ? Names.FirstOrDefault(name => value.ValueEquals(name))
        : null;
}
