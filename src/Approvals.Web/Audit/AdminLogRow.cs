using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Audit;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Web.Components;

namespace Approvals.Web.Audit;

/// <summary>An entry of the administration log, prepared for its page.</summary>
/// <param name="Payload">Null if it is damaged.</param>
public sealed record AdminLogRow(AdminRow Entry, AdminPayload? Payload, Sentence Summary)
{
    private const string PolicyPrefix = "policy:";

    /// <summary>Null if this person was erased.</summary>
    public Principal? Actor => AdminRows.PrincipalOf(Entry.Actor);

    /// <summary>The request that an operator overrode, changed or erased.</summary>
    public Guid? RequestId => Entry.Subject?.Split(':') is ["request", var text] && Guid.TryParse(text, out var id) ? id : null;

    /// <summary>Null unless the entry has a valid policy on that side. An erasure can leave an invalid one.</summary>
    public NamedPolicy? PolicyBefore { get; private init; }

    /// <inheritdoc cref="PolicyBefore"/>
    public NamedPolicy? PolicyAfter { get; private init; }

    /// <summary>The fields that differ. The summary of a membership change already names its only field.</summary>
    public IReadOnlyList<AdminFieldChange> Changes { get; private init; } = [];

    public IEnumerable<Principal> Named => Summary.Parts.Select(part => part.Principal).Append(Actor).OfType<Principal>();

    public static AdminLogRow Of(AdminRow entry)
    {
        var payload = entry.ReadPayload();
        var isMembership = entry.Type.StartsWith("group.member-", StringComparison.Ordinal);
        return new AdminLogRow(entry, payload, AdminLogText.Of(entry, payload))
        {
            PolicyBefore = PolicyOf(entry, payload?.Before),
            PolicyAfter = PolicyOf(entry, payload?.After),
            Changes = isMembership ? [] : AdminFieldChange.Between(payload?.Before, payload?.After),
        };
    }

    private static NamedPolicy? PolicyOf(AdminRow entry, JsonObject? value)
    {
        if (value is null || entry.Subject?.StartsWith(PolicyPrefix, StringComparison.Ordinal) != true)
            return null;
        try
        {
            var logged = value.Deserialize(DomainJson.Compact.PolicyDocument)!;
            return PolicyValidator.Validate(logged, new RequestDefaults()).Document is { } document
                ? new NamedPolicy(entry.Subject[PolicyPrefix.Length..], logged.Version ?? 0, document)
                {
                    UpdatedAt = entry.At,
                    UpdatedBy = AdminRows.PrincipalOf(entry.Actor) ?? Principal.Service("unknown"),
                }
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
