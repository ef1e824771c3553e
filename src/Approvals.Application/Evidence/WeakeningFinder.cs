using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Application.Evidence;

/// <summary>
/// Finds the requests that were made under weaker rules than their requester had shortly before. It compares across policies, because a
/// new policy can take a requester over, and a requester without a policy chooses its own rules.
/// </summary>
/// <param name="histories">Every policy after each of its changes, oldest first. They include what is older than the log.</param>
internal sealed class WeakeningFinder(IEnumerable<IReadOnlyList<NamedPolicy>> histories, LoggedActs acts, Parties parties)
{
    /// <summary>A change by someone who is involved in the request is reported for this long.</summary>
    private static readonly TimeSpan Recent = TimeSpan.FromDays(1);

    /// <summary>A change that is undone within this time is reported, whoever made it.</summary>
    private static readonly TimeSpan Temporary = TimeSpan.FromDays(7);

    private static readonly string[] OwnRules = ["no policy applied"];

    private readonly List<Period> periods = [.. histories.SelectMany(PeriodsOf)];
    private readonly Dictionary<(Principal Requester, string? Policy), List<Period>> byRequester = [];
    private readonly Dictionary<(Period, Period), List<string>> weakened = [];

    public async Task<List<ExceptionFinding>> FindAsync(Approval approval, IReadOnlyList<(Party Party, string Role)> involved)
    {
        if (approval.Request.Administration is not null)
            return [];
        var related = RelatedTo(approval.Request.Requester, approval.Request.Policy?.Name);
        var own = related.Find(period => period.Policy.Reference == approval.Request.Policy);
        var candidates = related.Where(period => period != own && !(approval.CreatedAt - period.End > Temporary));
        foreach (var earlier in candidates.Reverse())
        {
            if (await CompareAsync(approval, own, earlier, related, involved) is { } finding)
                return [finding];
        }

        return [];
    }

    private static IEnumerable<Period> PeriodsOf(IReadOnlyList<NamedPolicy> history) => history.Index()
        .Where(change => !change.Item.IsDeleted)
        .Select(change => new Period(change.Item, history.ElementAtOrDefault(change.Index + 1)));

    /// <summary>The versions that bound the requester by name, and all versions of the request's own policy, oldest first.</summary>
    private List<Period> RelatedTo(Principal requester, string? policy)
    {
        if (byRequester.TryGetValue((requester, policy), out var known))
            return known;
        var caller = new Caller(requester, [], Roles.Requester);
        return byRequester[(requester, policy)] =
            [.. periods.Where(period => period.Policy.Name == policy || period.Policy.Binds(caller)).OrderBy(period => period.Start)];
    }

    /// <param name="own">The version under which the request was made; null if the requester chose the rules.</param>
    /// <param name="earlier">A version that applied to the requester before the request, or at the same time.</param>
    private async Task<ExceptionFinding?> CompareAsync(
        Approval approval, Period? own, Period earlier, List<Period> related, IReadOnlyList<(Party Party, string Role)> involved)
    {
        var isSamePolicy = earlier.Policy.Name == own?.Policy.Name;
        if (isSamePolicy ? earlier.Policy.Version > own!.Policy.Version : earlier.Start > (own?.Start ?? approval.CreatedAt))
            return null;
        var fields = own is null ? [.. OwnRules] : FieldsOf(earlier, own);
        // The request's own version precedes it, even if the clock of the node that saved it was ahead.
        var hasEnded = isSamePolicy || (earlier.End <= approval.CreatedAt && !IsContinued(earlier, related));
        var change = isSamePolicy || own is null ? earlier.Next : own.Policy;
        if (fields.Count == 0 || change is null || (own is null && !hasEnded) || acts.CreationOf(change) is { IsApproved: true })
            return null;
        // A later change made these fields weaker, and is judged by itself.
        var next = related.Find(period => ReferenceEquals(period.Policy, change)) ?? own;
        if (isSamePolicy && !FieldsOf(earlier, next!).Intersect(fields).Any())
            return null;

        var actor = await parties.OfAsync(change.UpdatedBy, change.IsDeleted ? null : acts.CreationOf(change)?.Via);
        var isUndone = (hasEnded && IsRestored(earlier, fields, related, approval.CreatedAt))
            || (!isSamePolicy && own is not null && IsShortLived(own, related));
        var isOwnChange = hasEnded && approval.CreatedAt - change.UpdatedAt <= Recent && Benefits(actor, earlier, fields, involved);
        var details = $"Version {change.Version}{(isSamePolicy ? "" : $" of {change.Name}")} at {UtcJsonConverter.Text(change.UpdatedAt)}"
            + $"{(isSamePolicy || own is null ? "" : $", compared with {earlier.Policy.Name}")}{(isUndone ? ", undone later" : "")}";
        return isUndone || isOwnChange
            ? new("policy-weakened", actor, actor.RelationTo(involved))
            {
                Details = $"{details}: {string.Join(", ", fields)}",
                Position = change.IsDeleted ? null : acts.CreationOf(change)?.Position,
            }
            : null;
    }

    /// <summary>An approver who only adds a colleague gains nothing.</summary>
    private static bool Benefits(Party actor, Period earlier, List<string> fields, IReadOnlyList<(Party Party, string Role)> involved) =>
        actor.RoleAmong(involved) is { } role
        && !(role == "voter" && fields is ["approvers"] && earlier.Policy.Terms().Listed().Any(actor.Names.Contains));

    /// <summary>True if the next version of the policy still applies to the requester.</summary>
    private static bool IsContinued(Period period, List<Period> related) =>
        related.Exists(other => ReferenceEquals(other.Policy, period.Next));

    private static bool IsShortLived(Period own, List<Period> related)
    {
        var versions = related.FindAll(period => period.Policy.Name == own.Policy.Name);
        return versions[^1].End - versions[0].Start <= Temporary;
    }

    private bool IsRestored(Period earlier, List<string> fields, List<Period> related, DateTimeOffset requestedAt) => related.Exists(
        later => later.Policy.Name == earlier.Policy.Name && later.Start >= requestedAt && later.Start - earlier.End <= Temporary
            && (fields.SequenceEqual(OwnRules) || fields.Except(FieldsOf(earlier, later)).Any()));

    /// <summary>The requesters are left out, because they change who may ask, and not what an approval needs.</summary>
    private List<string> FieldsOf(Period before, Period after) => weakened.TryGetValue((before, after), out var known)
        ? known
        : weakened[(before, after)] =
            [.. PolicyWeakening.FieldsOf(before.Policy.Document, after.Policy.Document).Except(PolicyComparison.RequesterFields)];

    /// <summary>The time during which one version of a policy applied.</summary>
    /// <param name="next">The change that ended it; null if it still applies.</param>
    private sealed class Period(NamedPolicy policy, NamedPolicy? next)
    {
        public NamedPolicy Policy => policy;

        public NamedPolicy? Next => next;

        public DateTimeOffset Start => policy.UpdatedAt;

        public DateTimeOffset? End => next?.UpdatedAt;
    }
}
