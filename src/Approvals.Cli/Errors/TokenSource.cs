namespace Approvals.Cli.Errors;

/// <summary>The place that a connection's token came from.</summary>
internal enum TokenSource
{
    None,
    Option,
    Variable,
    File,
    GitHubActions,
    SavedKey,

    /// <summary>The user has just entered the token for <c>approvals login</c>.</summary>
    Entered,
}
