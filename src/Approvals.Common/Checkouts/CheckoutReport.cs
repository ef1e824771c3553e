using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Common.Shell;
using Approvals.Common.Text;

namespace Approvals.Common.Checkouts;

/// <summary>What the CLI reports about the Git checkout that it has pinned. The server cannot verify any of it.</summary>
/// <param name="Commit">Null if the repository has no commits.</param>
/// <param name="Uncommitted">The first of the pinned files that differ from the commit.</param>
/// <param name="Exempt">The files and directories that are not pinned.</param>
public sealed record CheckoutReport(string? Commit, IReadOnlyList<string> Uncommitted, int UncommittedCount, IReadOnlyList<string> Exempt)
{
    public const string Member = "checkout";

    public const string NotPinned = "Only the listed files are checked.";

    private const int MostNames = 5;
    private const int LongestName = 60;
    private const int ShortCommit = 7;

    /// <summary>True if untracked files are not pinned.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TrackedOnly { get; init; }

    /// <summary>The commit that the CI platform names, if another one is checked out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? CiCommit { get; init; }

    /// <summary>The root of the checkout; null for the checkout of the working directory.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Directory { get; init; }

    /// <summary>The checkouts of scripts that are outside this one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<CheckoutReport>? Others { get; init; }

    [JsonIgnore]
    public string? Warning => CiCommit is null
        ? null
        : $"The checkout differs from the CI run: the run is for commit {Short(CiCommit)}, but {Short(Commit ?? "none")} is checked out";

    /// <summary>A pipeline pins only tracked files, and its own steps made its changes. Anywhere else, a person made them.</summary>
    [JsonIgnore]
    public bool HasLocalEdits => UncommittedCount > 0 && !TrackedOnly;

    private string UnpinnedFiles => TrackedOnly ? "Untracked files, ignored files" : "Ignored files";

    /// <returns>Null unless the value has exactly the members of a report.</returns>
    public static CheckoutReport? Read(JsonElement value)
    {
        try
        {
            var report = value.ValueKind == JsonValueKind.Object ? value.Deserialize(CheckoutJson.Default.CheckoutReport) : null;
            return report?.IsValid() == true ? report : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public static string Short(string commit) => commit[..Math.Min(commit.Length, ShortCommit)];

    /// <summary>The first names, followed by the number of the others.</summary>
    public static string List(IReadOnlyList<string> names, int count)
    {
        var listed = string.Join(", ", names.Take(MostNames).Select(NameOf));
        var others = count - Math.Min(names.Count, MostNames);
        return others > 0 ? $"{listed} and {others} more" : listed;
    }

    /// <summary>Says what the approval covers, in a text that the requester writes.</summary>
    /// <remarks>A workflow puts this text into its description, which must be the same when another version resumes the run.</remarks>
    /// <param name="requester">The name of the requester; null to leave it out.</param>
    public string Describe(string? requester) => Describe(State(null), requester, $"{UnpinnedFiles} and installed programs");

    /// <summary>Tells approvers what the approval of a command covers.</summary>
    /// <param name="commit">The words for the commit, such as <c>commit 1701c0c</c>; null if the repository has no commits.</param>
    public string DescribeCoverage(string requester, string? commit) =>
        Describe(State(commit), requester, $"{UnpinnedFiles}, installed programs and environment variables");

    private string Describe(string state, string? requester, string notChecked)
    {
        var source = requester is null ? "" : $", according to {requester}";
        List<string> sentences = [$"Runs {state}{source}.", $"{notChecked} are not checked."];
        if (Uncommitted.Count > 0)
            sentences.Add($"Uncommitted: {List(Uncommitted, UncommittedCount)}.");
        if (Exempt.Count > 0)
            sentences.Add($"Also not checked: {List(Exempt, Exempt.Count)}.");
        sentences.AddRange((Others ?? []).Select(other => other.Describe(requester: null)));
        return string.Join(' ', sentences);
    }

    private static string NameOf(string path)
    {
        var start = Math.Max(0, path.Length - LongestName);
        if (start > 0 && char.IsLowSurrogate(path[start]))
            start++;
        return (start > 0 ? "…" : "") + ShellQuoting.QuoteOnOneLine(path[start..]);
    }

    private static bool IsCommit(string? text) => text is null || text.Length >= ShortCommit && text.All(char.IsAsciiHexDigit);

    private string State(string? commitName)
    {
        var place = Directory is null ? "" : $"code from {NameOf(Directory)} ";
        if (Commit is not null)
            commitName ??= $"commit {Short(Commit)}";
        var commit = commitName is null ? "before the first commit" : $"at {commitName}";
        var changes = UncommittedCount == 0 ? "" : $" with {Quantity.Of(UncommittedCount, "uncommitted file")}";
        return place + commit + changes;
    }

    private bool IsValid() => IsCommit(Commit)
        && IsCommit(CiCommit)
        && UncommittedCount >= Uncommitted.Count
        && Uncommitted.Concat(Exempt).All(path => path is not null)
        && (Others ?? []).All(other => other is { Others: null, Directory: not null } && other.IsValid());
}
