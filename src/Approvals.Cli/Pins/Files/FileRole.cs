namespace Approvals.Cli.Pins.Files;

/// <summary>What a file is to a command. A later member takes precedence if a command names a file twice.</summary>
internal enum FileRole
{
    /// <summary>Any other file or directory that the command names. It is pinned, and its name is shown.</summary>
    Data,

    /// <summary>A script or input that may run, but that may also hold secrets. It is pinned, and approvers are warned.</summary>
    UnshownCode,

    /// <summary>The script that runs, or an SQL argument. It is pinned and shown.</summary>
    Code,
}
