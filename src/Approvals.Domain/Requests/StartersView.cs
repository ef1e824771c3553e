using Approvals.Domain.Principals;

namespace Approvals.Domain.Requests;

/// <summary>The people who cannot vote because they started the run, as known when the request was created.</summary>
/// <param name="Excluded">The known people who cannot vote. The list is empty if the request allows self-approval.</param>
/// <param name="Unmatched">The starters that matched no known person.</param>
/// <param name="Summary">Both lists in words, for approvers and logs.</param>
public sealed record StartersView(IReadOnlyList<Principal> Excluded, IReadOnlyList<Principal> Unmatched, string Summary)
{
    private const string NobodyIsExcluded = "No known person is excluded from voting.";

    /// <returns>Null unless a service made the request and named starters, and for a request created before version 0.5.0.</returns>
    public static StartersView? Of(ApprovalRequest request) => request.Requester.IsUser ? null : Describe(request);

    /// <summary>The text for every place with an Approve button. A user's request has one too if it names other starters.</summary>
    public static string? SummaryOf(ApprovalRequest request) => Describe(request)?.Summary;

    private static StartersView? Describe(ApprovalRequest request)
    {
        if (request.StarterMatches is not { } matches)
            return null;

        var people = matches.SelectMany(match => match.People).Prepend(request.Requester).Where(name => name.IsUser);
        List<Principal> excluded = [.. people.Distinct().Where(request.KeepsFromDeciding)];
        List<Principal> unmatched = [.. matches.Where(match => match.People.Count == 0).Select(match => match.Name)];
        var names = ShownNames.WholeOf(excluded.Concat(unmatched));

        var summary = excluded.Count == 0 ? NobodyIsExcluded : $"Excluded from voting: {ListOf(excluded, names)}.";
        if (request.AllowSelfApproval)
            summary += " Self-approval is allowed.";
        if (unmatched.Count > 0)
            summary += $" Starters that matched nobody when the request was created: {ListOf(unmatched, names)}.";
        return new StartersView(excluded, unmatched, summary);
    }

    private static string ListOf(List<Principal> principals, ShownNames names) => string.Join(", ", principals.Select(names.Text));
}
