using Approvals.Api.Keys;
using Approvals.Domain.Principals;
using Approvals.Web.Setup;

namespace Approvals.Web.Keys;

/// <param name="Keys">One page of the keys that work or have expired, ordered by service.</param>
public sealed record KeysModel(IReadOnlyList<KeyView> Keys, DateTimeOffset Now)
{
    /// <summary>False for an auditor, who can only read the list.</summary>
    public required bool IsOperator { get; init; }

    /// <summary>The number of keys on all pages.</summary>
    public required int Total { get; init; }

    /// <summary>The creators of each key on this page.</summary>
    public required IReadOnlyDictionary<Guid, Principal?> Creators { get; init; }

    /// <summary>The keys of this page that are refused, because a deactivated person is behind them.</summary>
    public required IReadOnlySet<Guid> Suspended { get; init; }

    /// <summary>A key on another page may belong to an agent.</summary>
    public bool HasAgents => Total > Keys.Count || Keys.Any(key => key.Agent is not null);

    /// <summary>The path of the first page, or null on that page.</summary>
    public required string? First { get; init; }

    /// <summary>The path of the next page, or null on the last page.</summary>
    public required string? Next { get; init; }

    /// <summary>The key that was just created, or null. It has no secret if the form was submitted twice.</summary>
    public CreatedKeyView? Made { get; init; }

    /// <summary>The other valid keys of the new key's service.</summary>
    public IReadOnlyList<string> OtherPrefixes { get; init; } = [];

    /// <summary>Set if the new key completes the first-run checklist, so that the page shows the commands to run.</summary>
    public Pipeline? Pipeline { get; init; }

    /// <summary>Names in the new key that may be misspelled.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Whether a key was just revoked.</summary>
    public bool IsRevoked { get; init; }
}
