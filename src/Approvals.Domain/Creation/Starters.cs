using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Who asks, and who started the program that asks, under all of their names.</summary>
/// <param name="Initiator">Null if only the name is known, and if there is none.</param>
public sealed record Starters(Caller Requester, Person? Initiator)
{
    /// <summary>All names of the users who started the run besides the initiator. They are excluded from deciding, as the initiator is.</summary>
    public IReadOnlyList<Principal> Others { get; init; } = [];

    /// <summary>All names of the agent's owner. A policy with <c>excludeOwner</c> adds them to <see cref="Others"/>.</summary>
    public IReadOnlyList<Principal> Owner { get; init; } = [];

    /// <summary>True if the requester has this name now.</summary>
    public bool IsRequester(Principal initiator) => Requester.Is(initiator);

    /// <summary>The names besides the requester and the initiator that are excluded from deciding; null if there are none.</summary>
    public IReadOnlyList<Principal>? OtherNamesIn(ApprovalRequest request) => Others.Count == 0 ? OwnNamesIn(request) : [.. Others.Union(OwnNamesIn(request) ?? [])];

    private List<Principal>? OwnNamesIn(ApprovalRequest request)
    {
        List<Principal> own = [.. (Requester.Person?.NamesNow ?? []).Concat(Initiator?.NamesNow ?? []).Where(name => name != request.Requester && name != request.Initiator)];
        if (own.Count == 0)
            return null;
        var asked = request.Listed().ToHashSet();
        return own.Where(asked.Contains).ToList() is { Count: > 0 } others ? others : null;
    }
}
