using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;
using Approvals.Cli.Pins;
using Approvals.Cli.Pins.Files;
using Approvals.Cli.Running.Ci;
using Approvals.Client.Ci;
using Approvals.Client.Pins;
using Approvals.Common.Checkouts;
using Approvals.Common.Json;
using Approvals.Common.Text;

namespace Approvals.Cli.Running;

/// <summary>Everything that <c>approvals run</c> pins for one command.</summary>
internal sealed class RunPins
{
    public const string HowToNarrow = "To pin only a part of the checkout, use --no-pin . --pin DIRECTORY";

    private readonly Session session;
    private readonly FileChoices choices;
    private readonly AutomaticPins automatic;

    public RunPins(Session session, IReadOnlyList<string> command, CommandInput? input, FileChoices choices, Git git)
    {
        this.session = session;
        this.choices = choices;
        automatic = new AutomaticPins(() => CommandScan.Of(command, session.Environment, input?.Path), choices, git)
        {
            HashesPinnedFiles = false,
        };
        Files = new CommandFiles(session.Terminal, choices, Sent);
    }

    /// <summary>The files whose content or digest is in the request.</summary>
    public PinnedFiles Sent { get; } = new();

    public CommandFiles Files { get; }

    public FileChoices Choices => choices;

    public CheckoutReport? Checkout => automatic.Checkouts.Report;

    /// <summary>Pins the files and the checkout.</summary>
    /// <param name="given">The values of <c>--pin</c>.</param>
    /// <returns>The members for the context. A null value reserves a name.</returns>
    public async Task<JsonObject> PinAsync(string[] given, CommandInput? input, string? ciCommit, CancellationToken cancellationToken)
    {
        await session.Terminal.WithProgressAsync(
            "Pinning files", () => Task.Run(() => PinAutomatically(ciCommit, cancellationToken), cancellationToken));
        var digests = new JsonArray();
        foreach (var path in given.Distinct(StringComparer.Ordinal))
        {
            var digest = Directory.Exists(path)
                ? automatic.DigestOfDirectory(path, cancellationToken)
                : await Sent.AddAsync(path, cancellationToken);
            digests.AddNode(new JsonObject { ["name"] = path, ["sha256"] = digest });
        }

        Files.Add(automatic.Files);
        Files.AddPatterns(Checkout is { TrackedOnly: false } ? [] : automatic.Patterns);
        await Files.AddAttachedAsync(automatic.Files, input, cancellationToken);
        return new JsonObject
        {
            [CommandFiles.Member] = Files.Entries.Count == 0 ? null : Files.Entries,
            ["pinnedFiles"] = digests.Count == 0 ? null : digests,
        };
    }

    /// <summary>Adds one line about what is pinned to the terminal's notes, followed by any warnings.</summary>
    public void AddNotes()
    {
        var summary = PinSummary.Of(Checkout, automatic.NamesWith([.. Sent.Names, .. choices.Pinned]), Files.ShownNames);
        // Nobody edits the checkout of a CI job.
        if (Checkout is not null && !CiFacts.IsInCi(session.Environment))
            summary += " An edit during the wait stops the command.";
        foreach (var line in automatic.Checkouts.Warnings.Concat(Files.Notes).Prepend(summary))
            session.Terminal.Note(HiddenCharacters.MarkLine(line));
    }

    /// <summary>The pins that are not in the request, which a resumed run can compare only with a <see cref="PinRecord"/>.</summary>
    public Dictionary<string, string> NotIn(JsonElement context)
    {
        var commit = CheckoutReport.Read(context.Member(CheckoutReport.Member))?.Commit;
        var sent = Sent.Names.Select(PinSet.KeyOf).ToHashSet(StringComparer.Ordinal);
        var unsent = automatic.Digests.Where(pin => pin.Value != commit && !sent.Contains(pin.Key)).ToDictionary(StringComparer.Ordinal);
        if (Files.InputDigest is { } input)
            unsent["standard input"] = input;
        return unsent;
    }

    /// <summary>The path from the root of the checkout to the working directory; null unless exactly that checkout is pinned.</summary>
    public string? DirectoryInCheckout() => Checkout is { Commit: not null, Directory: null, Others: null }
        ? Path.GetRelativePath(automatic.Checkouts.All[0].Root, ".").Replace(Path.DirectorySeparatorChar, '/')
        : null;

    /// <summary>Finds a pin that neither the commit nor the request identifies. Requires a <see cref="DirectoryInCheckout"/>.</summary>
    /// <returns>Null if another machine can check every pin.</returns>
    public string? FindLocalPin(JsonElement context)
    {
        var checkout = automatic.Checkouts.All[0];
        var committed = new Lazy<HashSet<string>>(() => [.. checkout.TrackedFiles().Where(path => !checkout.Files.ContainsKey(path))]);
        var given = choices.Pinned.SelectMany(path => choices.FilesIn(path, CancellationToken.None));
        return NotIn(context).Keys.Except(given, StringComparer.Ordinal)
            .FirstOrDefault(key => choices.IsExempt(key) || !committed.Value.Contains(Path.GetFullPath(key)));
    }

    /// <returns>A sentence about what has changed; null if nothing has.</returns>
    public async Task<string?> FindChangeAsync(CancellationToken cancellationToken) =>
        await Task.Run(() => automatic.FindChange(cancellationToken), cancellationToken) ?? await Sent.FindChangeAsync(cancellationToken);

    private List<string> PinAutomatically(string? ciCommit, CancellationToken cancellationToken)
    {
        try
        {
            return automatic.Pin(withUntracked: !CiFacts.IsInCi(session.Environment), ciCommit, cancellationToken);
        }
        catch (CheckoutException unreadable)
        {
            throw new UsageException(unreadable.Message);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"A directory cannot be pinned: {failure.Message.TrimEnd('.')}.");
        }
    }
}
