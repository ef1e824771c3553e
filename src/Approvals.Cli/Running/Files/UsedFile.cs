namespace Approvals.Cli.Running.Files;

/// <summary>An existing file that a command names.</summary>
/// <param name="IsDoubtful">True for code whose path is relative to a directory that the command changes.</param>
internal sealed record UsedFile(string Path, FileRole Role, bool IsDoubtful = false);
