namespace Approvals.Cli.Running.Files;

/// <summary>The options with which the user decides what is pinned and shown.</summary>
/// <param name="Attached">The files to show and pin. Standard input is <c>-</c>.</param>
/// <param name="Unpinned">The files that may change during the wait.</param>
/// <param name="ShowsCode">False if only attached files are sent.</param>
internal sealed record FileChoices(IReadOnlyList<string> Attached, IReadOnlyList<string> Unpinned, bool ShowsCode)
{
    public bool IsAttached(string path) => Names(Attached, path);

    public bool IsUnpinned(string path) => Names(Unpinned, path);

    private static bool Names(IEnumerable<string> names, string path) =>
        names.Any(name => name == path || (name is not ("" or "-") && path != "-" && RealPathOf(name) == RealPathOf(path)));

    private static string RealPathOf(string path) =>
        (File.Exists(path) ? File.ResolveLinkTarget(Path.GetFullPath(path), returnFinalTarget: true)?.FullName : null)
        ?? Path.GetFullPath(path);
}
