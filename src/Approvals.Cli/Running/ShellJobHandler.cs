using System.Text.Json;
using Approvals.Cli.Pins;
using Approvals.Cli.Pins.Files;
using Approvals.Client.Ci;
using Approvals.Client.Pins;
using Approvals.Client.Workflows;
using Approvals.Common.Checkouts;
using Approvals.Common.Text;

namespace Approvals.Cli.Running;

/// <summary>Runs the shell command of a job.</summary>
/// <param name="commands">The commands by job type, for jobs that have none in <c>config.run</c>.</param>
/// <param name="ciCommit">The commit that the CI platform names, if any.</param>
internal sealed class ShellJobHandler(
    IReadOnlyDictionary<string, string>? commands, JobSignals signals, FileChoices choices, Git git, string? ciCommit)
    : IJobHandler, IFileJobHandler
{
    private const string NoopType = "noop";
    private const string ConfigVariable = "APPROVALS_JOB_CONFIG";

    /// <summary>A shorter type, such as "app", is a part of "approval" but not a misspelling.</summary>
    private const int ShortestMisspelling = 6;

    /// <summary>Receives the lines that a command prints. Unlike the other progress, they may be meant for the CI runner.</summary>
    public required IProgress<JobProgress> Output { get; init; }

    /// <summary>Nobody edits the checkout of a CI job, so every change there is the work of the run.</summary>
    public required bool IsInCi { get; init; }

    /// <summary>Masks with the key of the session, which can be a saved login.</summary>
    public required CapturedValues Values { get; init; }

    public IEnumerable<string> Validate(Job job)
    {
        if (!IsEmpty(job))
        {
            if (UnreadSettingsOf(job) is [_, ..] unread)
            {
                yield return $"nothing reads {string.Join(", ", unread)} in 'config', because neither the command nor its script names "
                    + $"{ConfigVariable}. Write such settings into 'run', as in 'DRY_RUN=1 ./deploy.sh'.";
            }

            yield break;
        }

        var missing = $"no command is defined for the type '{job.Type}'.";
        var remedy = $"Set 'run' in the job's 'config', or pass --command {job.Type}=COMMAND.";
        var forEmptyJob = $"For an empty job, use the type '{NoopType}'.";
        if (ResemblesApproval(job.Type.Trim()))
            yield return $"{missing} Did you mean '{WorkflowCommand.ApprovalType}'? {forEmptyJob}";
        else if (job.Type != NoopType)
            yield return $"{missing} {remedy} {forEmptyJob}";
        // Settings that nothing uses are a mistake.
        else if (CommandOf(job) is null && job.Config.ValueKind == JsonValueKind.Object && job.Config.EnumerateObject().Any())
            yield return $"{missing} {remedy}";
    }

    public bool HasCommand(Job job) => !IsEmpty(job);

    public string? Describe(Job job) => IsEmpty(job) ? null : HeadOf(job) + JobFiles.Describe(CommandOf(job)!, choices);

    /// <remarks>The scripts are not read again, so approvers see the content that the journal records.</remarks>
    public string Mask(Job job, string described, string? key)
    {
        if (IsEmpty(job))
            return described;
        var command = Values.Secrets.MaskCommand(CommandOf(job)!.TrimEnd('\n'));
        var scripts = Values.Secrets.MaskVariables(described[HeadOf(job).Length..], isCode: true);
        return CommandJobHandler.WithConfig(command, Values.Mask(job.Config), except: "run") + scripts;
    }

    public JobPins? Pin(CoveredJobs jobs, CancellationToken cancellationToken)
    {
        if (Read(jobs, cancellationToken) is not var (pins, checkouts))
            return null;
        var lines = checkouts.Concat(pins.ListFiles(choices.Pinned)).Concat(ListUnpinned(pins.Files))
            .Append("The files are checked before the first job and after any wait. Each job's scripts are checked before that job.");
        var hasUnshownContent = VariablesOf(jobs).Count > 0 || pins.HasFileOutsideCommit(file => JobFiles.IsShown(file, choices));
        return new JobPins(HiddenCharacters.MarkLine(string.Join(' ', lines)), pins.Digests) { HasUnshownContent = hasUnshownContent };
    }

    public IEnumerable<string> FindChanges(
        CoveredJobs jobs, IReadOnlyDictionary<string, string> pinned, CancellationToken cancellationToken)
    {
        if (Read(jobs, cancellationToken) is not var (pins, _))
            return [];
        var spent = FilesOf(jobs.Finished).FindAll(IsPinnedData);
        return pins.ChangesSince(pinned, cancellationToken).Where(key => !IsNamedBy(spent, key) || IsStillPinned(key));

        bool IsStillPinned(string key) => pins.Digests.ContainsKey(key) || !Path.Exists(key);

        static bool IsNamedBy(List<UsedFile> files, string key) => files.Exists(file => PinSet.IsIn(file.Path, key));
    }

    public Dictionary<string, string> ReadNamedFiles(Job job, CancellationToken cancellationToken)
    {
        var pins = new AutomaticPins(() => FilesOf([job]), choices with { Unpinned = [.. choices.Unpinned, "."] }, git);
        pins.Pin(withUntracked: false, ciCommit: null, cancellationToken);
        return pins.Digests;
    }

    public string? ReadTree() => new TrackedContent(choices, git).Read(withEdits: !IsInCi);

    public IEnumerable<string> CompareTrees(string earlier, string later) => new TrackedContent(choices, git).Compare(earlier, later);

    public bool HasCheckoutChanged(
        Job next, IEnumerable<Job> started, IReadOnlyDictionary<string, string> pinned, CancellationToken cancellationToken)
    {
        if (IsInCi || Read(new CoveredJobs([next], []), cancellationToken) is not var (pins, _) || pins.Checkouts.All.Count == 0)
            return false;
        var changed = pins.ChangesSince(pinned, cancellationToken);
        if (changed.Count == 0)
            return false;
        var tracked = pins.Checkouts.All.SelectMany(checkout => checkout.TrackedFiles().Concat(checkout.Files.Keys)).Select(PinSet.KeyOf);
        var written = JobWrites.Of([.. started.Select(CommandOf).OfType<string>().Distinct(StringComparer.Ordinal)], CommandOf(next)!);
        return changed.Intersect(tracked, StringComparer.Ordinal).Any(key => !written.Contains(key));
    }

    public IEnumerable<string> ScriptsOf(Job job) => JobFiles.CodeOf(CommandOf(job) ?? "")
        .Where(file => file.UnpinnedReason is null && !choices.IsUnpinned(file.Path))
        .Select(file => file.Path);

    public async Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
    {
        if (CommandOf(run.Job) is not { } text)
        {
            run.Report("no command to run");
            return JobResult.Success();
        }

        // With -e, a later command does not run after an earlier one has failed.
        var shell = OperatingSystem.IsWindows()
            ? new CommandJobHandler("cmd.exe", "/d", "/c", text)
            : new CommandJobHandler("/bin/sh", "-ec", text) { Stop = signals.StopAsync, Settle = signals.SettleAsync };
        return await shell.RunAsync(run with { Output = Output }, cancellationToken);
    }

    private static bool IsPinnedData(UsedFile file) => file is { Role: FileRole.Data, UnpinnedReason: null };

    /// <returns>The pins, and the lines about their checkouts; null if no job has a command.</returns>
    private (AutomaticPins Pins, List<string> Lines)? Read(CoveredJobs jobs, CancellationToken cancellationToken)
    {
        if (jobs.Remaining.Concat(jobs.Finished).All(IsEmpty))
            return null;
        // A finished job may have written the data that it names.
        var files = CommandScan.Merge([.. FilesOf(jobs.Remaining), .. FilesOf(jobs.Finished).Where(file => !IsPinnedData(file))]);
        var pins = new AutomaticPins(() => files, choices, git);
        var lines = pins.Pin(withUntracked: false, ciCommit, cancellationToken);
        // Approvers read the exemptions, so a resumed run cannot add one.
        foreach (var path in choices.Unpinned)
            pins.Digests[$"the option --no-pin {path}"] = "";
        var variables = VariablesOf(jobs);
        foreach (var (name, value) in variables)
            pins.Digests[$"the variable {name}"] = CoveredCommands.HashOf(value);
        if (variables.Count > 0)
            lines.Add($"These variables are pinned, but not shown: {CheckoutReport.List([.. variables.Keys], variables.Count)}.");
        return (pins, lines);
    }

    private SortedDictionary<string, string> VariablesOf(CoveredJobs jobs) =>
        JobVariables.NamedIn(jobs.Remaining.Concat(jobs.Finished).Select(CommandOf).OfType<string>());

    private List<UsedFile> FilesOf(IEnumerable<Job> jobs) =>
        [.. jobs.Select(CommandOf).OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).SelectMany(JobFiles.Of)];

    private IEnumerable<string> ListUnpinned(List<UsedFile> files) => files
        .Where(file => file.Role == FileRole.Data && (file.UnpinnedReason is not null || choices.IsUnpinned(file.Path)))
        .GroupBy(file => file.UnpinnedReason ?? "the requester left it out", file => file.Path, StringComparer.Ordinal)
        .Select(paths => $"Not pinned, because {paths.Key}: {CheckoutReport.List([.. paths], paths.Count())}.");

    private static bool ResemblesApproval(string type) =>
        type.Length >= ShortestMisspelling && Nearest.Of(type, [WorkflowCommand.ApprovalType]) is not null;

    /// <summary>Approvers see the settings beside <c>run</c>, and would assume that one such as <c>env</c> has an effect.</summary>
    private List<string> UnreadSettingsOf(Job job)
    {
        if (job.Config.ValueKind != JsonValueKind.Object || !job.Config.TryGetProperty("run", out _))
            return [];
        var others = job.Config.EnumerateObject().Where(setting => setting.Name != "run").Select(setting => $"'{setting.Name}'").ToList();
        return others.Count == 0 || Describe(job)!.Contains(ConfigVariable, StringComparison.Ordinal) ? [] : others;
    }

    private string HeadOf(Job job) => CommandJobHandler.WithConfig(CommandOf(job)!.TrimEnd('\n'), job.Config, except: "run");

    private bool IsEmpty(Job job) => string.IsNullOrWhiteSpace(CommandOf(job));

    private string? CommandOf(Job job) =>
        job.Config.ValueKind == JsonValueKind.Object && job.Config.TryGetProperty("run", out var own)
            && own.ValueKind == JsonValueKind.String
            ? own.GetString()
            : commands?.GetValueOrDefault(job.Type);
}
