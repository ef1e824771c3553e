namespace Approvals.Samples.Tests.Conformance;

/// <summary>How a consumer ended: its exit code, or 0 if it keeps running, and what it printed or answered.</summary>
internal sealed record Ending(int ExitCode, string Output)
{
    public bool Says(string text) => Output.Contains(text, StringComparison.Ordinal);
}
