using System.Text.Json;

namespace Approvals.Cluster.Tests.History;

/// <summary>One version of a named policy in the database.</summary>
internal sealed record StoredPolicy(PolicyVersion Id, JsonElement Document)
{
    /// <summary>The label that the client put into the description.</summary>
    public string? Label => Document.Member("description")?.GetString();
}
