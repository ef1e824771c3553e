using System.Globalization;
using System.Text.Json.Nodes;
using Approvals.Domain.Audit;

namespace Approvals.Application.AdminLog;

/// <summary>One change to who may do what. It contains no secret, and is the same if the same call is repeated on the same state.</summary>
/// <param name="Type">A noun and a verb, such as <c>policy.updated</c>.</param>
/// <param name="Subject">What was changed: a principal, or a name such as <c>policy:deploy</c>.</param>
public sealed record AdminChange(string Type, string Subject, JsonObject? Before, JsonObject? After)
{
    /// <summary>Generated values, such as an ID. They are logged with <see cref="After"/>, but are not part of what is approved.</summary>
    public JsonObject? Details { get; init; }

    /// <summary>
    /// The holder of the subject's name. An approval is not valid for any other holder. This is not part of the digest, because an erasure
    /// can be repeated after it has left the name without a holder.
    /// </summary>
    public BoundPerson? Person { get; init; }

    /// <summary>Makes writing the entry idempotent. Null if the entry commits with its change.</summary>
    public string? Key { get; init; }

    /// <summary>A <see cref="Key"/> for a change that has an effect every time, so that a retried transaction logs it only once.</summary>
    public static string NewKey() => Guid.NewGuid().ToString("N");

    /// <summary>Identifies the changes of one call, so that an approval applies to nothing else.</summary>
    public static string DigestOf(IEnumerable<AdminChange> changes) => HashChain.Sha256(string.Concat(changes
        .SelectMany(change => new[] { change.Type, change.Subject, change.Before?.ToJsonString(), change.After?.ToJsonString() })
        .Select(part => string.Create(CultureInfo.InvariantCulture, $"{part?.Length}:{part}"))));
}
