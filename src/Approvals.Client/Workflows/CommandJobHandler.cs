using System.Diagnostics;
using System.Text.Json;
using Approvals.Client.Gating;
using Approvals.Client.Pins;
using Approvals.Client.Secrets;
using Approvals.Client.Transport;

namespace Approvals.Client.Workflows;

/// <summary>
/// Runs a program. The job succeeds when the program ends with 0. The lines that it writes are reported as progress. When the run is cancelled, the program
/// and the processes that it started get SIGTERM, and are killed 30 seconds later.
/// </summary>
/// <remarks>
/// The program finds its job in the environment: <c>APPROVALS_RUN_ID</c>, <c>APPROVALS_JOB_ID</c>, <c>APPROVALS_JOB_CONFIG</c> (<see cref="Job.Config"/> as
/// JSON), and <c>APPROVALS_JOB_INPUTS</c>, a JSON object with the <see cref="JobResult.Output"/> of each job that this one depends on.
/// <c>APPROVALS_JOB_KEY</c> is the same for every attempt of this job in this run.
/// <c>APPROVALS_JOB_OUTPUT</c> names a file. The <c>name=value</c> lines or the JSON object in it become the job's output.
/// </remarks>
/// <param name="program">The name of the program, or its path.</param>
/// <param name="arguments">Its arguments. They are passed on as they are, without a shell.</param>
public sealed class CommandJobHandler(string program, params string[] arguments) : IJobHandler, IFileJobHandler
{
    private static readonly TimeSpan RestTimeout = TimeSpan.FromSeconds(5);

    private readonly ProgramPins pins = new(program, arguments);

    /// <summary>Stops the processes of a cancelled job.</summary>
    internal Func<ProcessTree, Task> Stop { get; init; } = tree =>
    {
        tree.Terminate();
        return tree.StopAsync(lastWarning: null);
    };

    /// <summary>Runs after the program has ended. It waits for the cancellation if the same signal has reached the program.</summary>
    internal Func<CancellationToken, Task> Settle { get; init; } = _ => Task.CompletedTask;

    /// <summary>Returns the command line, and the settings that the program gets.</summary>
    /// <param name="job">The job.</param>
    public string Describe(Job job) => WithConfig(string.Join(' ', arguments.Prepend(program).Select(Quote)), job.Config);

    string IFileJobHandler.Mask(Job job, string described, string? key)
    {
        var values = new CapturedValues(new CapturedSecrets(DigestKey.Of(key), ProcessVariables.Read()));
        string[] words = [program, .. arguments];
        var isJoined = words.Any(CapturedValues.JoinsArguments);
        var masked = arguments.Select((word, at) => values.MaskArgument(word, words[at], isJoined));
        return WithConfig(string.Join(' ', masked.Prepend(program).Select(Quote)), values.Mask(job.Config));
    }

    JobPins? IFileJobHandler.Pin(CoveredJobs jobs, CancellationToken cancellationToken)
    {
        var files = jobs.Remaining.Count == 0 ? null : pins.Read(cancellationToken);
        return files?.Coverage is null ? files : files with { Coverage = $"{files.Coverage} Files that are not listed are not checked." };
    }

    IEnumerable<string> IFileJobHandler.FindChanges(
        CoveredJobs jobs, IReadOnlyDictionary<string, string> pinned, CancellationToken cancellationToken) =>
        jobs.Remaining.Count == 0 ? [] : PinSet.Differences(pinned, pins.Read(cancellationToken).Digests, cancellationToken);

    IEnumerable<string> IFileJobHandler.ScriptsOf(Job job) => pins.Scripts();

    /// <summary>Adds the settings of a job to the description of its command, because the command can act on them.</summary>
    /// <param name="except">A setting that the description already shows.</param>
    internal static string WithConfig(string command, JsonElement config, string? except = null)
    {
        if (config.ValueKind != JsonValueKind.Object)
            return command;
        var settings = config.EnumerateObject()
            .Where(setting => setting.Name != except)
            .OrderBy(setting => setting.Name, StringComparer.Ordinal)
            .Select(setting => $"# config.{setting.Name.ReplaceLineEndings(" ")}: {WorkflowHash.CanonicalTextOf(setting.Value)}");
        return string.Join('\n', settings.Append(command));
    }

    /// <summary>Runs the program and waits for its end.</summary>
    /// <param name="run">The job.</param>
    /// <param name="cancellationToken">Stops the program.</param>
    /// <returns>Success, with the program's output; or a failure that contains the exit code.</returns>
    /// <exception cref="System.ComponentModel.Win32Exception">There is no such program, or it cannot be started.</exception>
    public async Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
    {
        var start = new ProcessStartInfo(program, arguments) { UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment["APPROVALS_RUN_ID"] = run.RunId;
        start.Environment["APPROVALS_JOB_ID"] = run.Job.Id;
        start.Environment[EarlierAttempts.KeyVariable] = run.IdempotencyKey;
        start.Environment["APPROVALS_JOB_CONFIG"] = run.Job.Config.ValueKind == JsonValueKind.Undefined ? "{}" : run.Job.Config.GetRawText();
        start.Environment["APPROVALS_JOB_INPUTS"] = InputsOf(run);
        foreach (var id in run.Attempt?.Requests ?? [])
            EnclosingApprovals.Enter(id);
        if (EnclosingApprovals.Value() is { } enclosing)
            start.Environment[EnclosingApprovals.Variable] = enclosing;
        using var output = new JobOutputFile();
        start.Environment[JobOutputFile.Variable] = output.FullName;
        using var process = new Process { StartInfo = start, EnableRaisingEvents = true };
        var exited = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        process.Exited += (_, _) => exited.TrySetResult();
        process.OutputDataReceived += (_, line) => Print(run, line.Data);
        process.ErrorDataReceived += (_, line) => Print(run, line.Data);
        cancellationToken.ThrowIfCancellationRequested();
        run.Attempt?.Begin();
        process.Start();
        run.Attempt?.Identify(process);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        try
        {
            await exited.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
            // An interrupted script can exit with 0 too.
            await Settle(cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            run.Attempt?.NoteCancellation();
            await Stop(new ProcessTree(process, $"{JobOutputFile.Variable}={output.FullName}")).ConfigureAwait(false);
            await ReadRestAsync(process).ConfigureAwait(false);
            throw;
        }

        // The program has finished, so a cancellation must not lose its result.
        run.Attempt?.NoteExit(process.ExitCode);
        await ReadRestAsync(process).ConfigureAwait(false);
        return process.ExitCode == 0
            ? await output.ReadAsync(run.Report, CancellationToken.None).ConfigureAwait(false)
            : JobResult.Failure($"{program} exited with code {process.ExitCode}.");
    }

    /// <summary>Waits for the last lines, but not for ever, because a program may leave processes in the background that keep its output open.</summary>
    private static async Task ReadRestAsync(Process process)
    {
        try
        {
            await process.WaitForExitAsync(CancellationToken.None).WaitAsync(RestTimeout, CancellationToken.None).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
        }
    }

    private static string Quote(string word) =>
        word.Length > 0 && word.All(letter => char.IsAsciiLetterOrDigit(letter) || "_@%+=:,./-".Contains(letter, StringComparison.Ordinal))
            ? word
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static void Print(JobRun run, string? line)
    {
        if (!string.IsNullOrEmpty(line))
            run.Output?.Report(new JobProgress(run.WorkflowId, run.RunId, run.Job.Id, JobStage.Running, line) { IsOutput = true });
    }

    private static string InputsOf(JobRun run)
    {
        var inputs = run.Dependencies.ToDictionary(job => job.Key, job => job.Value.Output, StringComparer.Ordinal);
        return JsonSerializer.Serialize(inputs, WorkflowJson.Default.DictionaryStringNullableJsonElement);
    }
}
