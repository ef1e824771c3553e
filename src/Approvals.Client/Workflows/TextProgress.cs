namespace Approvals.Client.Workflows;

/// <summary>Writes the progress as lines of text: job, stage and message.</summary>
/// <param name="output">The writer, such as <see cref="Console.Out"/>.</param>
public sealed class TextProgress(TextWriter output) : IProgress<JobProgress>
{
    private readonly Lock gate = new();

    /// <summary>Writes one line, also when the message has several: the reason of a rejection must not look like the progress of another job.</summary>
    /// <param name="value">What happens with a job.</param>
    public void Report(JobProgress value)
    {
        var stage = value.Stage == JobStage.Restored ? "already succeeded" : value.Stage.ToString().ToLowerInvariant();
        var ending = value.Message is { } message ? $": {message.ReplaceLineEndings(" ")}" : "";
        var line = $"{value.JobId}: {stage}{ending}";
        lock (gate)
            output.WriteLine(value.IsOutput ? line : LogText.Line(line));
    }
}
