namespace Approvals.Cli;

/// <summary>A change was not applied, because it lacks its approval.</summary>
internal sealed class NotAppliedException(int exitCode, string message) : Exception(message)
{
    public int ExitCode => exitCode;
}
