namespace Approvals.Cli.Evidence;

/// <summary>The entry of the administration log that a manifest or a root has signed.</summary>
internal sealed record AdminLogHead(long Position, string Hash);
