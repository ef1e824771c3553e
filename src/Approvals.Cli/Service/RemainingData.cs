namespace Approvals.Cli.Service;

/// <summary>A record that still names a person after their erasure, and the reason.</summary>
internal sealed record RemainingData(string Kind, string Name, string Reason);
