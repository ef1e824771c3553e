namespace Approvals.Client.Workflows;

/// <summary>The state of the files that the jobs of an approval use.</summary>
/// <param name="Coverage">Tells approvers what is pinned, in one line of plain text; null if there is nothing to say.</param>
/// <param name="Digests">The digests by path. Approvers do not see them.</param>
internal sealed record JobPins(string? Coverage, Dictionary<string, string> Digests)
{
    /// <summary>False if approvers can read everything that is pinned, in the request or in its commit.</summary>
    public bool HasUnshownContent { get; init; } = Digests.Count > 0;
}
