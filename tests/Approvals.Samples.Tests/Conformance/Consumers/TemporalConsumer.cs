using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

/// <summary>Each trial has a worker and a task queue. All trials share one real Temporal server.</summary>
internal class TemporalConsumer : Consumer
{
    private TemporalServer temporal = null!;

    public override string Name => "Temporal sample";

    public override bool TakesConcurrency => false;

    public override string? WhyNot(Scenario scenario) => scenario == Scenario.JobCancelledThenApproved
        ? "Temporal starts no activity of a cancelled workflow."
        : Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override IReadOnlyList<string> Covers => ["samples/temporal"];

    public override bool NeedsEngine => true;

    public override bool WaitsOutOutages => true;

    protected string TemporalUrl => temporal.Url;

    protected virtual string Worker => "worker.js";

    public override async Task StartAsync()
    {
        temporal = new TemporalServer();
        await TemporalWorker.BuiltAsync();
        await temporal.ReadyAsync();
    }

    public override Task StopAsync() => temporal?.DisposeAsync().AsTask() ?? Task.CompletedTask;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        await using var worker = trial.Start(
            "node", [Path.Combine(await TemporalWorker.BuiltAsync(), Worker)],
            ("TEMPORAL_ADDRESS", temporal.Address), ("TEMPORAL_TASK_QUEUE", trial.Name), ("TMPDIR", trial.Folder));

        var lastEvent = await RunWorkflowAsync(trial);

        if (lastEvent.TryGetProperty("workflowExecutionCompletedEventAttributes", out _))
            await Eventually.Async(HasShipped, because: "the workflow succeeded without shipping");
        if (HasShipped())
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return new Ending(0, lastEvent.GetRawText());

        bool HasShipped() => worker.Output.Contains("shipping order " + trial.Name, StringComparison.Ordinal);
    }

    public override bool IsRefusal(Ending ending) => ending.Says("\"NotApproved\"");

    /// <summary>Starts the sample's workflow and returns the event that closes it.</summary>
    private async Task<JsonElement> RunWorkflowAsync(Trial trial)
    {
        var url = $"{temporal.NamespaceUrl}/workflows/{trial.Name}";
        var start = new { workflowType = new { name = "shipOrder" }, taskQueue = new { name = trial.Name }, input = new[] { trial.Name } };
        using var started = await temporal.Http.PostAsJsonAsync(url, start, trial.Stopping);
        started.EnsureSuccessStatusCode();
        var closeEvent = url + "/history?waitNewEvent=true&historyEventFilterType=HISTORY_EVENT_FILTER_TYPE_CLOSE_EVENT";
        while (true)
        {
            // A long poll that times out returns no events.
            var page = await temporal.Http.GetFromJsonAsync<JsonElement>(closeEvent, trial.Stopping);
            if (page.TryGetProperty("history", out var history) && history.TryGetProperty("events", out var events))
                return events[0];
        }
    }
}
