using Approvals.Application.Keys;

namespace Approvals.Application.PersonalData;

/// <summary>A record that needs attention after a person's erasure.</summary>
/// <param name="Kind">The kind of record: <c>policy</c>, <c>request</c> or <c>key</c>.</param>
/// <param name="Name">The name of the record.</param>
/// <param name="Reason">Why the record was not erased.</param>
public sealed record RemainingData(string Kind, string Name, string Reason)
{
    public const string RequestKind = "request";
    public const string KeyKind = "key";
    public const string PolicyKind = "policy";

    public static RemainingData Request(Guid id) => new(
        RequestKind, id.ToString(),
        "The request shows a pseudonym. The hashed entries of its audit log keep the name, and only operators and auditors can read them.");

    public static RemainingData Key(ApiKey key) => new(
        KeyKind, $"{key.Name} ({key.Prefix}…)",
        "The person created this API key, and it still works. Revoke it if they may have a copy.");

    public static RemainingData Policy(string name) => new(
        PolicyKind, name,
        "The person is named in this policy's history, which cannot be changed because it proves which rules applied to each approval. If the current version also names the person, edit the policy.");
}
