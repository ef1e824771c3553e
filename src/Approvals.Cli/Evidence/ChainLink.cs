namespace Approvals.Cli.Evidence;

/// <summary>The parts of an audit log entry that its hash chain covers.</summary>
internal sealed record ChainLink(int Version, string? Payload, string Record, string PrevHash, string Hash);
