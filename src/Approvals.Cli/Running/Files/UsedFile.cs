namespace Approvals.Cli.Running.Files;

/// <summary>A file that a command names.</summary>
/// <param name="IsDoubtful">True for code whose path is relative to a directory that the command changes.</param>
internal sealed record UsedFile(string Path, FileRole Role, bool IsDoubtful = false)
{
    /// <summary>True if a script or program loads the file without the command naming it, so that a new file changes what runs.</summary>
    public bool IsImplied { get; init; }

    /// <summary>Why the code cannot be pinned; null if <see cref="Path"/> is a file that exists.</summary>
    public string? UnpinnedReason { get; private init; }

    /// <summary>Code whose path has a variable or substitution whose value is not known yet.</summary>
    public static UsedFile Computed(string path) => Unpinned(path, "its path is computed when the command runs");

    public static UsedFile Unpinned(string name, string reason) =>
        new(name, FileRole.UnshownCode) { UnpinnedReason = $"{reason}. It can change after the approval" };
}
