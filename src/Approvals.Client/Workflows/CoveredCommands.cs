using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>
/// The commands that an approval covers. They are shown in the description, because programs compare the hash of the context with
/// their own.
/// </summary>
internal sealed record CoveredCommands
{
    /// <summary>Leaves most of a request's 256 KiB to its other fields.</summary>
    private const int MaxLength = 40_000;

    private const int MaxStructuredLength = 16_000;

    /// <summary>The server's limit for each list of an <see cref="Contracts.Execution"/>.</summary>
    private const int MaxItems = 100;

    private const int MaxNames = 10;

    private const int MaxNameLength = 150;

    private const int FingerprintBytes = 8;

    private const string FinishedText = "These jobs ran under an earlier approval. They do not run again, even if their files changed:";

    private readonly List<JobCommand> remaining;
    private readonly List<string> entries;
    private readonly List<string> finished;
    private readonly bool hasFiles;

    /// <summary>The hash of the masked commands and the pins. With <see cref="Hash"/>, a reader could test guesses of a secret.</summary>
    private readonly string maskedHash;

    private readonly bool hasUnshownContent;

    /// <param name="jobs">The covered jobs that their handlers describe, in dependency order.</param>
    /// <param name="pins">The files of each handler.</param>
    /// <param name="hasRun">True for a job that has succeeded, and cannot run again.</param>
    /// <param name="mask">Returns the copy of a command that is sent; null if nothing is sent.</param>
    public CoveredCommands(
        List<JobCommand> jobs, Dictionary<string, JobPins> pins, Func<string, bool> hasRun, Func<JobCommand, JobCommand>? mask = null)
    {
        var sent = mask is null ? jobs : [.. jobs.Select(mask)];
        var byState = sent.ToLookup(job => hasRun(job.JobId));
        finished = [.. byState[true].Select(job => job.JobId)];
        remaining = [.. byState[false]];
        entries = [.. EntriesOf(remaining)];
        hasFiles = pins.Values.Any(files => files.Digests.Count > 0);
        var lines = pins.Values.Select(files => files.Coverage).OfType<string>().ToList();
        Coverage = lines.Count == 0 ? null : string.Join(' ', lines);
        hasUnshownContent = pins.Values.Any(files => files.HasUnshownContent) || !sent.SequenceEqual(jobs);
        Hash = HashOf(jobs, pins);
        maskedHash = HashOf(sent, pins);
    }

    /// <summary>Says what is pinned; null if the handlers have nothing to say.</summary>
    public string? Coverage { get; }

    /// <summary>Changes with the commands and their files.</summary>
    public string Hash { get; }

    /// <inheritdoc cref="SubjectRecord.ChangedFiles"/>
    public IReadOnlyList<string> ChangedFiles { get; init; } = [];

    public IReadOnlyList<string> InterruptedJobs { get; init; } = [];

    public bool ContextHasOutputs { get; init; }

    /// <summary>Null if there is nothing to report.</summary>
    public Execution? Execution => remaining.Count + ChangedFiles.Count + InterruptedJobs.Count == 0 ? null : new Execution
    {
        Commands = [.. CommandsThatFit()],
        ChangedFiles = ChangedFiles.Count == 0 ? null : [.. ChangedFiles.Take(MaxNames).Select(NameOf)],
        MoreChangedFiles = ChangedFiles.Count > MaxNames ? ChangedFiles.Count - MaxNames : null,
        ContextHasOutputs = ContextHasOutputs ? true : null,
        InterruptedJobs = InterruptedJobs.Count == 0 ? null : [.. InterruptedJobs.Take(MaxItems).Select(NameOf)],
    };

    public static string HashOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <summary>Puts the commands first, so that no Markdown in the description can hide them.</summary>
    /// <param name="key">The idempotency key, which salts the fingerprint of the files.</param>
    /// <param name="secret">Keys the hashes if they cover unshown content, so that a reader cannot test guesses of it.</param>
    public string? AddTo(string? description, string key, string? secret)
    {
        if (entries.Count == 0 && finished.Count == 0)
            return description;
        var sentHash = hasUnshownContent && secret is not null ? KeyedHashOf(maskedHash, secret) : maskedHash;
        var length = 0;
        var shown = entries.TakeWhile(entry => (length += entry.Length) <= MaxLength).ToList();
        string?[] parts =
        [
            shown.Count == entries.Count ? null : $"**{entries.Count - shown.Count} of the commands are too long to show** ({sentHash}).",
            shown.Count == 0 ? null : $"This approval runs:\n\n{CodeBlockOf(string.Join('\n', shown))}",
            finished.Count == 0 ? null : $"{FinishedText}\n\n{CodeBlockOf(Visible(NamesOf(finished)))}",
            Coverage is null ? null : string.Concat(Coverage.Select(InMarkdown)),
            // A file that is not shown must change the request too, or its key would replay the approval of the earlier content.
            hasFiles ? $"Fingerprint of the pinned files: {FingerprintOf(key + sentHash)}" : null,
            description,
        ];
        return string.Join("\n\n", parts.OfType<string>());
    }

    private static string HashOf(List<JobCommand> jobs, Dictionary<string, JobPins> pins)
    {
        // Without files, this is the hash of version 0.5.0, whose approvals for handlers in code therefore stay valid.
        var commands = jobs.OrderBy(job => job.JobId, StringComparer.Ordinal).Select(job => $"({job.JobId}, {job.Command}, )");
        var digests = pins.OrderBy(files => files.Key, StringComparer.Ordinal).SelectMany(files =>
            files.Value.Digests.Select(pin => $"{pin.Key}\0{pin.Value}").Order(StringComparer.Ordinal).Prepend(files.Key));
        return HashOf(string.Join('\0', commands.Concat(digests)));
    }

    private static string KeyedHashOf(string text, string secret) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes(text)));

    private static string FingerprintOf(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, FingerprintBytes);

    private IEnumerable<JobCommand> CommandsThatFit()
    {
        var room = MaxStructuredLength;
        foreach (var job in remaining.Take(MaxItems))
        {
            var command = job.Command!.Length <= room ? Visible(job.Command) : null;
            room -= command?.Length ?? 0;
            yield return new JobCommand(NameOf(job.JobId), command);
        }
    }

    /// <summary>Only consecutive jobs share an entry, so that the order stays true.</summary>
    private static IEnumerable<string> EntriesOf(List<JobCommand> jobs)
    {
        for (var index = 0; index < jobs.Count;)
        {
            var command = jobs[index].Command!;
            var names = jobs.Skip(index).TakeWhile(job => job.Command == command).Select(job => job.JobId).ToList();
            index += names.Count;
            yield return Visible($"# {NamesOf(names)}\n{command.TrimEnd('\n')}");
        }
    }

    private static string NameOf(string name)
    {
        var runes = Visible(name).EnumerateRunes().ToList();
        return (runes.Count > MaxNameLength ? "…" : "") + string.Concat(runes.TakeLast(MaxNameLength));
    }

    public static string NamesOf(IReadOnlyList<string> names)
    {
        var others = names.Count > MaxNames ? $" and {names.Count - MaxNames} more" : "";
        return string.Join(", ", names.Take(MaxNames)).ReplaceLineEndings(" ") + others;
    }

    private static string CodeBlockOf(string code)
    {
        var fence = "```";
        while (code.Contains(fence, StringComparison.Ordinal))
            fence += fence;
        return $"{fence}\n{code}\n{fence}";
    }

    private static string InMarkdown(char character) =>
        "\\`*_[]<>&~|".Contains(character, StringComparison.Ordinal) ? $"\\{character}" : Visible(character);

    private static string Visible(string text) => string.Concat(text.Select(Visible));

    /// <summary>The server refuses control characters in a description.</summary>
    private static string Visible(char character) => char.IsControl(character) && character is not ('\n' or '\t')
        ? string.Create(CultureInfo.InvariantCulture, $"<U+{(int)character:X4}>")
        : character.ToString();
}
