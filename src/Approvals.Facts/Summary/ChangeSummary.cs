using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Context;
using Approvals.Domain.Participants;
using Approvals.Facts.Suggestions;

namespace Approvals.Facts.Summary;

/// <summary>What an approver asked for when they requested changes.</summary>
public sealed class ChangeSummary
{
    public const string Title = "Changes requested";

    private const int LongestValue = 80;

    private readonly Approval.Decided request;

    private ChangeSummary(Approval.Decided request, Vote vote) => (this.request, Vote) = (request, vote);

    /// <summary>The vote that ended the request. Its voter is the author of the feedback.</summary>
    public Vote Vote { get; }

    /// <summary>If the request was read without its votes' texts, this is the decision's reason, which also states the values.</summary>
    public string? Feedback => Vote.Reason ?? request.Decision.Reason;

    /// <summary>The suggested values, with their secrets masked.</summary>
    public IReadOnlyList<SuggestedValue> Values =>
        field ??= SuggestedValues.Of(request.Request, request.Decision.Suggestion, CancellationToken.None);

    /// <summary>The values as one sentence. Null if there are none, or if <see cref="Feedback"/> states them.</summary>
    internal string? ValuesSentence =>
        Vote.Reason is null || Values.Count == 0 ? null : $"Suggested: {string.Join("; ", Values.Select(Describe))}.";

    /// <returns>Null unless the request ended with a request for changes.</returns>
    public static ChangeSummary? Of(Approval approval)
    {
        if (approval is not Approval.Decided decided || !decided.Decision.RequestsChanges())
            return null;
        var vote = decided.Votes.LastOrDefault(vote => vote.Verdict == Verdict.Reject);
        return vote is null ? null : new ChangeSummary(decided, vote);
    }

    internal static string NameOf(SuggestedValue value) => NoticeText.Line(value.Current.Name, LongestValue);

    /// <summary>Writes content as one short line, in the format of the suggested value's field.</summary>
    internal static string LineOf(SuggestedValue value, JsonElement content) =>
        NoticeText.Line(FieldFormat.TextOf(value.Current.Field, content, isOneLine: true).Text, LongestValue);

    /// <summary>Values that differ only after their shortened part must not look equal.</summary>
    private static string Describe(SuggestedValue value)
    {
        var before = LineOf(value, value.Current.Value);
        var suggested = LineOf(value, value.Value);
        return before == suggested ? $"a new value for {NameOf(value)}" : $"{NameOf(value)} from {before} to {suggested}";
    }
}
