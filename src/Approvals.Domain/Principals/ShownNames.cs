using Approvals.Common.Text;

namespace Approvals.Domain.Principals;

/// <summary>
/// The names of people, groups and services that are shown together, on one page or in one message. Each name is as short as possible, but if two
/// look alike, both are shown in full.
/// </summary>
public sealed class ShownNames
{
    private static readonly string[] Kinds = ["user:", "group:", "service:"];
    private static readonly string[] Endings = [" group", "group)", " service", "service)"];

    private readonly Dictionary<string, HashSet<Principal>> byLook = new(StringComparer.Ordinal);
    // A page may show the same name many times, so results are kept. The instance Alone is shared by all threads and keeps nothing.
    private readonly Dictionary<Principal, ShownName>? known;
    private readonly bool whole;

    private readonly IReadOnlyDictionary<Principal, string>? displayNames;

    private ShownNames(IEnumerable<Principal>? together, bool whole, IReadOnlyDictionary<Principal, string>? displayNames = null)
    {
        this.whole = whole;
        this.displayNames = displayNames;
        known = together is null ? null : [];
        foreach (var principal in together ?? [])
        {
            // Both as it is shown if it is short, and in full.
            foreach (var look in LooksOf(principal))
                Add(look, principal);
            Add(Confusables.Skeleton(principal.Text), principal);
        }
    }

    /// <summary>For a place where it is not known what else is shown: each principal has its whole name.</summary>
    public static ShownNames Alone { get; } = new(null, whole: true);

    /// <summary>For pages: without the part of an address after the @, if the names stay different.</summary>
    public static ShownNames Of(IEnumerable<Principal> together) => new(together, whole: false);

    /// <summary>For pages, with the display names from the identity provider or directory. Two users with the same display name are shown in full.</summary>
    public static ShownNames Of(IEnumerable<Principal> together, IReadOnlyDictionary<Principal, string>? displayNames) => new(together, whole: false, displayNames);

    /// <summary>For messages: with the whole address, because people read messages far from the approval that they are about.</summary>
    /// <param name="displayNames">A user who has one is shown as <c>Ann Lee (ann@example.com)</c>.</param>
    public static ShownNames WholeOf(IEnumerable<Principal> together, IReadOnlyDictionary<Principal, string>? displayNames = null) =>
        new(together, whole: true, displayNames);

    /// <summary>Every principal that an approval names.</summary>
    public static IEnumerable<Principal> In(Approval approval)
    {
        var request = approval.Request;
        return request.NamedInRules()
            .Concat(request.Escalation.SelectMany(level => level.To))
            .Concat(request.NotifyUsers.Select(address => Principal.TryParse("user:" + address, out var person) ? person : null).OfType<Principal>())
            .Concat(approval.Votes.SelectMany(vote => vote.OnBehalfOf is { } other ? new[] { vote.By, other } : [vote.By]))
            .Concat(approval.Delegations.SelectMany(delegation => new[] { delegation.From, delegation.To }))
            .Concat(approval.Delegations.Select(delegation => delegation.ReplacedBy).OfType<Principal>())
            .Concat(approval.Comments.Select(comment => comment.By))
            .Concat(approval.RetractedBy)
            .Concat((approval as Approval.Decided)?.Decision.By ?? [])
            .Concat(approval is Approval.Decided { Revocation: { } revocation } ? [revocation.By] : [])
            .Append(request.Requester)
            .Concat(request.Initiator is { } initiator ? [initiator] : [])
            .Distinct();
    }

    /// <summary>The name to show for a principal.</summary>
    /// <remarks>Not safe for several threads. An instance belongs to one page or message, which one thread makes.</remarks>
    public ShownName this[Principal principal]
    {
        get
        {
            if (known is null)
                return Find(principal);
            if (!known.TryGetValue(principal, out var shown))
                known[principal] = shown = Find(principal);
            return shown;
        }
    }

    /// <summary>The name as text: <c>ann</c>, <c>security (group)</c>.</summary>
    public string Text(Principal principal) => this[principal].ToString();

    private void Add(string look, Principal principal)
    {
        if (!byLook.TryGetValue(look, out var alike))
            byLook[look] = alike = [];
        alike.Add(principal);
    }

    private bool IsAlone(string look, Principal principal) => !byLook.TryGetValue(look, out var alike) || alike.All(other => other == principal);

    private ShownName Find(Principal principal)
    {
        var confusables = IsAlone(Confusables.Skeleton(principal.Text), principal) ? Confusables.In(principal.Name) : Confusables.AllIn(principal.Name);
        var basis = BasisOf(principal);
        var isUnique = Array.TrueForAll(LooksOf(principal), look => IsAlone(look, principal));
        return isUnique && confusables.Count == 0 && !LooksLikeAnother(Confusables.Skeleton(basis), basis, principal.IsUser)
            ? new ShownName(Quoted(basis), principal.Kind, IsFull: false, [])
            : new ShownName(Quoted(principal.Text), principal.Kind, IsFull: true, confusables);
    }

    private string BasisOf(Principal principal) => DisplayNameOf(principal) is { } name
        ? whole ? $"{name} ({principal.Name})" : name
        : whole ? principal.Name : ShortOf(principal);

    private string? DisplayNameOf(Principal principal) =>
        displayNames?.GetValueOrDefault(principal)?.Trim() is { Length: > 0 } name && FullNames.FindError(name) is null ? name : null;

    /// <summary>
    /// Where a display name and an address are shown together, each of them must be unique too. Letter case alone does not tell two users
    /// apart.
    /// </summary>
    private string[] LooksOf(Principal principal)
    {
        var basis = BasisOf(principal);
        if (DisplayNameOf(principal) is not { } name)
            return [Confusables.Skeleton(basis)];
        string[] shown = whole ? [basis, name, principal.Name] : [basis];
        return [.. shown.Concat(shown.Select(text => text.ToLowerInvariant())).Select(Confusables.Skeleton)];
    }

    /// <summary>The part of an address before the @, and the first value of a group's distinguished name (LDAP).</summary>
    private static string ShortOf(Principal principal)
    {
        var name = principal.Name;
        if (principal.Kind == PrincipalKind.Group && name.StartsWith("cn=", StringComparison.Ordinal) && name.IndexOf(',', StringComparison.Ordinal) is var comma and > 4
            && name[comma - 1] != '\\' && name.IndexOf('=', comma) > 0)
            return name[3..comma].Trim();
        var at = name.IndexOf('@', StringComparison.Ordinal);
        return at > 0 ? name[..at].TrimEnd() : name;
    }

    /// <summary>
    /// True if the name could be read as a whole principal, as a name with the mark of a group or service, as the end of a shortened list, such as
    /// <c>5 more</c>, or as the words that stand where there is no name.
    /// </summary>
    /// <param name="look">The skeleton of the name.</param>
    /// <param name="name">Never empty, because no principal has an empty name, and none is shortened to nothing.</param>
    private static bool LooksLikeAnother(string look, string name, bool isUser) =>
        Kinds.Any(kind => look.Contains(kind, StringComparison.Ordinal)) || isUser && Endings.Any(end => look.EndsWith(end, StringComparison.Ordinal))
        || char.IsDigit(name[0]) && (look.EndsWith(" more", StringComparison.Ordinal) || look.EndsWith(" others", StringComparison.Ordinal))
        || look is "any approver" or "nobody";

    /// <summary>In a list, a name with a comma or an "and" would look like two names, so it is quoted.</summary>
    private static string Quoted(string shown)
    {
        var look = Confusables.Skeleton(shown);
        return look.Contains(',', StringComparison.Ordinal) || look.Contains(" and ", StringComparison.Ordinal) ? $"“{shown}”" : shown;
    }
}
