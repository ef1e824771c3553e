namespace Approvals.Client.Contracts;

/// <summary>The people whom the starters of a request exclude from voting.</summary>
/// <param name="Excluded">The known people who started the run.</param>
/// <param name="Unmatched">The names that match no known person.</param>
/// <param name="Summary">The sentence that approvers read.</param>
public sealed record Starters(IReadOnlyList<string> Excluded, IReadOnlyList<string> Unmatched, string Summary);
