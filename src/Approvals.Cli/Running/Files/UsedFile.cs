namespace Approvals.Cli.Running.Files;

/// <summary>An existing file that a command names.</summary>
internal sealed record UsedFile(string Path, FileRole Role);
