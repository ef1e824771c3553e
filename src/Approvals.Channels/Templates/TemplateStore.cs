using Approvals.Application.Timers;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates.Model;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.Templates;

/// <summary>
/// Writes the texts of messages with templates. An operator's files replace the built-in ones. They are checked when the service starts, and read
/// again when they change. A change with an error is logged and has no effect.
/// </summary>
public sealed class TemplateStore
{
    /// <summary>
    /// The shortest time between two reads of the directory, which happen when a message is written. We compare the content, because mounted volumes
    /// change without a file-system event.
    /// </summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    /// <summary>The built-in templates alone, which all stores of a process share, so that each is compiled once.</summary>
    private static readonly Lazy<Snapshot> BuiltIn = new(() => Snapshot.Of(new Dictionary<string, string>(StringComparer.Ordinal)));

    private readonly string? directory;
    private readonly TimeProvider time;
    private readonly ILogger<TemplateStore> log;
    private readonly Lock reloading = new();
    private volatile Snapshot current;
    private IReadOnlyDictionary<string, string> seen;
    private DateTimeOffset nextPoll;

    /// <param name="directory">The directory of the operator's own templates; null: none.</param>
    /// <param name="time">The clock.</param>
    /// <param name="log">Gets the errors in changed templates.</param>
    /// <exception cref="TemplateException">A template has an error.</exception>
    /// <exception cref="IOException">The directory cannot be read.</exception>
    public TemplateStore(string? directory, TimeProvider time, ILogger<TemplateStore> log)
    {
        (this.directory, this.time, this.log) = (directory, new SteadyTime(time), log);
        seen = directory is null ? new Dictionary<string, string>(StringComparer.Ordinal) : TemplateSources.In(directory);
        current = seen.Count == 0 ? BuiltIn.Value : Snapshot.Of(seen);
        nextPoll = this.time.GetUtcNow() + PollInterval;
    }

    public string Render(TemplatePart part, string template, MessageModel model)
    {
        Poll();
        return current.Of(part).Render(template, model);
    }

    /// <summary>Writes a message with the built-in template, for a receiver that does not take what the operator's own makes.</summary>
    public static string RenderBuiltIn(TemplatePart part, string template, MessageModel model) => BuiltIn.Value.Of(part).Render(template, model);

    /// <summary>Renders a template that is not stored, as a preview for its author.</summary>
    /// <exception cref="TemplateException">The template has an error.</exception>
    public string RenderSource(TemplatePart part, string source, MessageModel model)
    {
        if (TemplateCheck.ValidateSource(source) is { } fault)
            throw new TemplateException([fault]);
        try
        {
            return current.Of(part).RenderSource(source, model);
        }
        catch (Exception broken)
        {
            throw new TemplateException([SafeText.Line(broken.GetBaseException().Message)]);
        }
    }

    private void Poll()
    {
        if (directory is null || time.GetUtcNow() < nextPoll)
            return;
        lock (reloading)
        {
            if (time.GetUtcNow() < nextPoll)
                return;
            nextPoll = time.GetUtcNow() + PollInterval;
            Reload(directory);
        }
    }

    private void Reload(string from)
    {
        try
        {
            var found = TemplateSources.In(from);
            if (found.Count == seen.Count && found.All(file => seen.TryGetValue(file.Key, out var text) && text == file.Value))
                return;
            // We remember the files before the check, so that an error is logged once and not every two seconds.
            seen = found;
            current = Snapshot.Of(found);
            log.LogInformation("Reloaded templates: {Files}", string.Join(", ", found.Keys));
        }
        catch (TemplateException broken)
        {
            log.LogError("The updated templates contain errors; keeping the previous templates: {Faults}", string.Join(" ", broken.Faults));
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            log.LogWarning("Failed to read templates; keeping the previous templates: {Reason}", fault.Message);
        }
    }

    private sealed class Snapshot(IReadOnlyDictionary<TemplatePart, TemplateSet> sets)
    {
        public static Snapshot Of(IReadOnlyDictionary<string, string> own)
        {
            var sources = new Dictionary<string, string>(TemplateSources.BuiltIn, StringComparer.Ordinal);
            foreach (var (file, source) in own)
                sources[file] = source;
            var sets = TemplatePart.All.ToDictionary(part => part, part => new TemplateSet(part, sources));
            var faults = TemplateCheck.Validate(own, [.. sets.Values]);
            return faults.Count == 0 ? new(sets) : throw new TemplateException(faults);
        }

        public TemplateSet Of(TemplatePart part) => sets[part];
    }
}
