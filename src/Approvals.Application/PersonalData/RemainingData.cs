namespace Approvals.Application.PersonalData;

/// <summary>A record that still names a person after their erasure.</summary>
/// <param name="Kind">The kind of record: <c>policy</c>.</param>
/// <param name="Name">The name of the record.</param>
/// <param name="Reason">Why the record was not erased.</param>
public sealed record RemainingData(string Kind, string Name, string Reason)
{
    public static RemainingData Policy(string name) => new(
        "policy", name,
        "The person is named in this policy's history, which cannot be changed because it proves which rules applied to each approval. If the current version also names the person, edit the policy.");
}
