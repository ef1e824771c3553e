using System.Security.Cryptography;
using System.Text;
using Approvals.Cli.Pins.Files;
using Approvals.Client.Ci;
using Approvals.Client.Pins;
using Approvals.Common.Checkouts;
using Approvals.Common.Shell;
using static Approvals.Client.Pins.PinSet;

namespace Approvals.Cli.Pins;

/// <summary>Pins what commands name, the files beside their scripts, and their Git checkouts. The digests stay on this machine.</summary>
internal sealed class AutomaticPins
{
    private const int MostNamed = 10;

    private readonly Func<List<UsedFile>> scan;
    private readonly FileChoices choices;

    /// <summary>Also exempts the databases that the commands name, from their checkout and from named directories.</summary>
    private readonly FileChoices withDatabases;

    /// <param name="scan">Finds the files that the commands name.</param>
    public AutomaticPins(Func<List<UsedFile>> scan, FileChoices choices, Git git)
    {
        this.scan = scan;
        this.choices = choices;
        Files = scan().ConvertAll(file =>
            choices.IsPinned(file.Path) && Path.Exists(file.Path) ? file with { UnpinnedReason = null } : file);
        var databases = Files.Where(file => file.UnpinnedReason == FileKinds.Database).Select(file => file.Path);
        withDatabases = choices with { Written = [.. choices.Written, .. databases.SelectMany(FileKinds.PartsOfDatabase)] };
        Checkouts = new CheckoutPins(withDatabases, git);
    }

    public List<UsedFile> Files { get; }

    public CheckoutPins Checkouts { get; }

    /// <summary>False if the caller hashes the single files that <c>--pin</c> names.</summary>
    public bool HashesPinnedFiles { get; init; } = true;

    /// <summary>The digests by the path from the working directory. A key that ends with a slash has the commit of a checkout.</summary>
    public Dictionary<string, string> Digests { get; private set; } = new(StringComparer.Ordinal);

    /// <summary>The patterns of the pinned files that no command names.</summary>
    public List<string> Patterns { get; private set; } = [];

    /// <returns>A sentence about the files; null if there are none.</returns>
    public static string? Describe(List<string> changed)
    {
        var names = string.Join(", ", changed.Take(MostNamed).Select(ShellQuoting.QuoteOnOneLine));
        var others = changed.Count > MostNamed ? $" and {changed.Count - MostNamed} more" : "";
        return changed.Count == 0 ? null : $"Changed since the request was created: {names}{others}.";
    }

    /// <inheritdoc cref="CheckoutPins.Pin"/>
    public List<string> Pin(bool withUntracked, string? ciCommit, CancellationToken cancellationToken)
    {
        var lines = Checkouts.Pin(Files, withUntracked, ciCommit, cancellationToken);
        Digests = Read(Files, Checkouts.All, Unpin, cancellationToken);
        var named = Files.Select(file => KeyOf(file.Path)).ToHashSet(StringComparer.Ordinal);
        Patterns = [.. PatternsOf(Files).Where(pattern => !Matches(pattern).All(named.Contains))];
        return lines;

        void Unpin(UsedFile directory, string reason) => Files[Files.IndexOf(directory)] = directory with { UnpinnedReason = reason };
    }

    /// <summary>Compares the state that <see cref="Pin"/> has read with an earlier one. It adds what other commits changed.</summary>
    public List<string> ChangesSince(IReadOnlyDictionary<string, string> before, CancellationToken cancellationToken) =>
        Compare(before, Digests, Checkouts.All, cancellationToken);

    /// <returns>A sentence about what has changed since <see cref="Pin"/>; null if nothing has.</returns>
    public string? FindChange(CancellationToken cancellationToken)
    {
        try
        {
            var current = Checkouts.ReadAgain(cancellationToken);
            var unpinned = Files.Where(file => file.UnpinnedReason is not null).Select(file => file.Path).ToHashSet(StringComparer.Ordinal);
            var files = scan().FindAll(file => !unpinned.Contains(file.Path));
            var now = Read(files, current, (directory, reason) => throw new IOException($"{directory.Path}: {reason}"), cancellationToken);
            if (Describe(Compare(Digests, now, current, cancellationToken)) is not { } change)
                return null;
            var moves = Checkouts.All.Zip(current).Where(pair => pair.First.Commit != pair.Second.Commit).Select(pair =>
                $"The request is for commit {ShortCommitOf(pair.First)}, but {ShortCommitOf(pair.Second)} is checked out. ");
            return string.Concat(moves) + change;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"The pinned files cannot be compared with the request: {failure.Message.TrimEnd('.')}.";
        }
    }

    /// <summary>Names the files that are pinned with or without a checkout.</summary>
    /// <param name="others">The files that the caller has pinned.</param>
    /// <returns>Nothing if there are none.</returns>
    public IEnumerable<string> ListFiles(IEnumerable<string> others)
    {
        var names = NamesWith(others);
        var label = Checkouts.Report is null ? "Pinned" : "Also pinned";
        return names.Count == 0 ? [] : [$"{label}: {CheckoutReport.List(names, names.Count)}."];
    }

    /// <summary>The names and patterns of the files that are pinned with or without a checkout.</summary>
    /// <param name="others">The files that the caller has pinned.</param>
    public List<string> NamesWith(IEnumerable<string> others)
    {
        var paths = Named(Files).Select(file => file.Path).Concat(others);
        return [.. paths.Select(KeyOf).Concat(Patterns).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>True if a pinned file has content that no pinned commit has.</summary>
    /// <param name="isShown">Leaves out a file that a command names.</param>
    public bool HasFileOutsideCommit(Func<UsedFile, bool> isShown)
    {
        var shown = Files.Where(isShown).Select(file => KeyOf(file.Path));
        var unshown = Digests.Keys.Except(shown, StringComparer.Ordinal).Where(File.Exists).ToList();
        var committed = Checkouts.All.SelectMany(checkout => checkout.TrackedFiles().Where(path => !checkout.Files.ContainsKey(path)));
        return unshown.Count > 0 && unshown.Select(Path.GetFullPath).Except(committed, StringComparer.Ordinal).Any();
    }

    public string DigestOfDirectory(string directory, CancellationToken cancellationToken)
    {
        var lines = choices.FilesIn(directory, cancellationToken).Select(key => $"{key}\0{Digests.GetValueOrDefault(key)}\0");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(lines))));
    }

    private static string ShortCommitOf(Checkout checkout) => CheckoutReport.Short(checkout.Commit ?? "none");

    private static string RootKeyOf(Checkout checkout) => KeyOf(checkout.Root) + "/";

    private static List<string> Compare(
        IReadOnlyDictionary<string, string> before, Dictionary<string, string> now, IEnumerable<Checkout> checkouts,
        CancellationToken cancellationToken)
    {
        foreach (var checkout in checkouts)
        {
            var root = RootKeyOf(checkout);
            if (before.TryGetValue(root, out var earlier) && earlier != now[root] && checkout.TryAddChangesSince(earlier))
                AddCheckout(now, checkout, earlier);
        }

        var changed = Differences(before, now, cancellationToken);
        // The next program of a pipeline may have opened its file after the files were pinned.
        return changed.Count == 0 ? changed : [.. changed.Except(OwnOutput.Find().Select(KeyOf), StringComparer.Ordinal)];
    }

    private static void AddCheckout(Dictionary<string, string> digests, Checkout checkout, string commit)
    {
        digests[RootKeyOf(checkout)] = commit;
        foreach (var (path, digest) in checkout.Files)
            digests[KeyOf(path)] = digest;
    }

    private List<UsedFile> Named(List<UsedFile> files) =>
        files.FindAll(file => file.UnpinnedReason is null && !choices.IsUnpinned(file.Path));

    private IEnumerable<string> PatternsOf(List<UsedFile> files) => files
        .Where(file => file.IsScript && file.UnpinnedReason is null && Path.HasExtension(file.Path) && !choices.IsExempt("."))
        .Select(file => KeyOf(Path.Combine(Path.GetDirectoryName(file.Path)!, "*" + Path.GetExtension(file.Path))))
        .Concat([".env", "*.tf", "*.tfvars"])
        .Distinct(StringComparer.Ordinal);

    private IEnumerable<string> Matches(string pattern) =>
        ArgumentPaths.Expand(pattern).Where(path => !choices.IsExempt(path) && RegularFile.Exists(path)).Select(KeyOf);

    /// <param name="onUnlisted">Receives each named directory that cannot be listed, with the reason.</param>
    private Dictionary<string, string> Read(
        List<UsedFile> files, IEnumerable<Checkout> checkouts, Action<UsedFile, string> onUnlisted, CancellationToken cancellationToken)
    {
        var digests = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var checkout in checkouts)
            AddCheckout(digests, checkout, checkout.Commit ?? "none");
        var pinned = choices.Pinned.Where(path => HashesPinnedFiles || Directory.Exists(path))
            .SelectMany(path => choices.FilesIn(path, cancellationToken));
        foreach (var key in PatternsOf(files).SelectMany(Matches).Concat(pinned))
            digests[key] = FileDigest.Of(key, cancellationToken);
        var named = Named(files).Where(file => !choices.IsPinned(file.Path) || IsMissedByPin(file)).ToLookup(file => file.IsDirectory);
        foreach (var file in named[false])
            digests[KeyOf(file.Path)] = FileDigest.OfNamed(file.Path, cancellationToken);
        foreach (var directory in named[true])
        {
            if (TryAddDirectory(digests, directory.Path, withDatabases.Exempt, cancellationToken) is { } reason)
                onUnlisted(directory, reason);
        }

        return digests;

        // The listing of a pinned directory does not follow links to other directories.
        bool IsMissedByPin(UsedFile file) =>
            !digests.ContainsKey(KeyOf(file.Path)) && !choices.Pinned.Any(path => path != "" && KeyOf(path) == KeyOf(file.Path));
    }
}
