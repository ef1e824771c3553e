using System.Text.Json;
using Approvals.Cli.Pins.Files;
using Approvals.Client.Ci;
using Approvals.Client.Pins;
using Approvals.Client.Workflows;

namespace Approvals.Cli.Pins;

/// <summary>
/// Identifies the tracked files of the working directory's checkout for a workflow's journal. The text is the ID of the committed tree,
/// and then the digests of the uncommitted edits. The edits are not recorded in CI, or in a journal from before 0.8.0.
/// </summary>
internal sealed class TrackedContent(FileChoices choices, Git git)
{
    /// <returns>Null if no checkout is pinned.</returns>
    public string? Read(bool withEdits)
    {
        if (choices.IsExempt("."))
            return null;
        var tree = git.TryRead(Environment.CurrentDirectory, "rev-parse", "--verify", "--quiet", "HEAD^{tree}");
        if (tree is null || !withEdits)
            return tree;
        try
        {
            return $"{tree} {JsonSerializer.Serialize(ReadEdits(withUntracked: false), WorkflowJson.Default.DictionaryStringString)}";
        }
        catch (CheckoutException)
        {
            // Pinning the checkout for a request reports the reason.
            return tree;
        }
    }

    /// <summary>Counts the pinned files that differ from the commit.</summary>
    /// <exception cref="CheckoutException">Git has failed, or has taken too long.</exception>
    public int CountEdits(bool withUntracked) => ReadEdits(withUntracked).Count;

    /// <summary>Names the files whose content differs. Committing an edit is no difference.</summary>
    /// <param name="later">The latest result of <see cref="Read"/>.</param>
    public IEnumerable<string> Compare(string earlier, string later)
    {
        var (earlierTree, earlierEdits) = Parse(earlier);
        var (laterTree, laterEdits) = Parse(later);
        var committed = earlierTree == laterTree ? [] : CompareTrees(earlierTree, laterTree);
        if (earlierEdits is null || laterEdits is null)
            return committed;
        var edited = PinSet.Differences(earlierEdits, laterEdits, CancellationToken.None).Where(key => !choices.IsExempt(key));
        return committed.Where(key => !earlierEdits.ContainsKey(key)).Union(edited, StringComparer.Ordinal);
    }

    private static (string Tree, Dictionary<string, string>? Edits) Parse(string text) => text.Split(' ', 2) is [var tree, var edits]
        ? (tree, JsonSerializer.Deserialize(edits, WorkflowJson.Default.DictionaryStringString))
        : (text, null);

    private Dictionary<string, string> ReadEdits(bool withUntracked)
    {
        var checkouts = new CheckoutPins(choices, git);
        checkouts.Pin([], withUntracked, ciCommit: null, CancellationToken.None);
        return checkouts.All.SelectMany(checkout => checkout.Files)
            .Where(file => FileKinds.ExemptionOf(file.Key, option: "") != FileKinds.Database)
            .ToDictionary(file => PinSet.KeyOf(file.Key), file => file.Value, StringComparer.Ordinal);
    }

    private IEnumerable<string> CompareTrees(string earlier, string later)
    {
        var root = Git.FindRoot(Environment.CurrentDirectory) ?? Environment.CurrentDirectory;
        string[] arguments = ["diff-tree", "-r", "-z", "--name-only", "--no-renames", "--end-of-options", earlier, later];
        if (git.TryRead(root, arguments) is not { } names)
            return ["the checkout"];
        var paths = names.Split('\0', StringSplitOptions.RemoveEmptyEntries).Select(name => Path.GetFullPath(name, root));
        return paths.Where(path => !choices.IsExempt(path)).Select(PinSet.KeyOf);
    }
}
