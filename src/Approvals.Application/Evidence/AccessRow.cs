namespace Approvals.Application.Evidence;

/// <summary>A row of <c>access.csv</c>: a user or an API key, with its roles and groups.</summary>
/// <param name="Source"><c>local</c>, <c>scim</c>, <c>sso</c>, <c>token</c>, <c>key</c> or <c>configuration</c>.</param>
internal sealed record AccessRow(string Principal, string Source, IReadOnlyCollection<string> Roles, IReadOnlyCollection<string> Groups)
{
    public string? KeyId { get; init; }

    /// <summary>True if the user was deactivated or deleted later, which can hide groups.</summary>
    public bool MayLackGroups { get; init; }
}
