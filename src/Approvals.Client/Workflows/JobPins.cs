namespace Approvals.Client.Workflows;

/// <summary>The state of the files that the jobs of an approval use.</summary>
/// <param name="Coverage">Tells approvers what is pinned, in one line of plain text.</param>
/// <param name="Digest">A text that changes with the files. Approvers do not see it.</param>
internal sealed record JobPins(string Coverage, string Digest);
