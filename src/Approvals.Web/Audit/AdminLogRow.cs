using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;
using Approvals.Web.Components;
using Approvals.Web.Groups;
using Approvals.Web.NamedPolicies;

namespace Approvals.Web.Audit;

/// <summary>An entry of the administration log, prepared for its page.</summary>
/// <param name="Payload">Null if it is damaged.</param>
public sealed record AdminLogRow(AdminRow Entry, AdminPayload? Payload, Sentence Summary)
{
    /// <summary>Null if this person was erased.</summary>
    public Principal? Actor => AdminRows.PrincipalOf(Entry.Actor);

    /// <summary>The page of the request, policy or group that the entry is about, or null.</summary>
    public string? SubjectPath => Entry.Subject?.Split(':', 2) switch
    {
        ["request", var text] when Guid.TryParse(text, out var id) => $"/approvals/{id}",
        ["policy", var name] => $"/policies/{Uri.EscapeDataString(name)}",
        ["group", _] when AdminRows.PrincipalOf(Entry.Subject) is { } group => GroupText.PathOf(group),
        _ => null,
    };

    /// <summary>Null unless the entry is about a valid policy.</summary>
    public PolicyStates? Policy { get; private init; }

    /// <summary>The fields that differ. The summary of a membership change already names its only field.</summary>
    public IReadOnlyList<AdminFieldChange> Changes { get; private init; } = [];

    public IEnumerable<Principal> Named => Summary.Parts.Select(part => part.Principal).Append(Actor).OfType<Principal>();

    public static AdminLogRow Of(AdminRow entry)
    {
        var payload = entry.ReadPayload();
        var isMembership = entry.Type.StartsWith("group.member-", StringComparison.Ordinal);
        return new AdminLogRow(entry, payload, AdminLogText.Of(entry, payload))
        {
            Policy = PolicyStates.Read(entry.Subject, payload?.Before, payload?.After),
            Changes = isMembership ? [] : AdminFieldChange.Between(payload?.Before, payload?.After),
        };
    }
}
