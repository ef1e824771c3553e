using System.Net.Http.Json;
using System.Text.Json;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>Plants faults in a correct consumer, to show that the scenarios find them.</summary>
[Collection(ConformanceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class HarnessTests(ConformanceServer server)
{
    public enum Fault
    {
        None,
        TrustsItsWait,
        ActsIfServerIsDown,
        ChecksBeforeSibling,
        CrashesInsteadOfRefusing,
        RefusesWithoutAsking,
        ReplaysItsApproval,
        IgnoresChanges,
        OutlivesItsJob,
        RefusesInsteadOfWaiting,
    }

    [Theory]
    [InlineData(Fault.None, "")]
    [InlineData(Fault.TrustsItsWait, "RevokedBeforeUse RevokedWhileSiblingWaits ServerDownAtUse FrozenBeforeUse")]
    [InlineData(Fault.ActsIfServerIsDown, "ServerDownAtUse")]
    [InlineData(Fault.ChecksBeforeSibling, "RevokedWhileSiblingWaits")]
    [InlineData(Fault.CrashesInsteadOfRefusing, "Rejected TimedOut Cancelled RejectedByRule UsedTwice UsedThenFrozen")]
    [InlineData(Fault.RefusesWithoutAsking,
        "Approved Rejected TimedOut Cancelled RejectedByRule RevokedBeforeUse RevokedWhileSiblingWaits ServerDownAtUse "
        + "UsedTwice ChangedAfterApproval JobCancelledThenApproved Frozen FrozenBeforeUse UsedThenFrozen")]
    [InlineData(Fault.ReplaysItsApproval, "UsedTwice UsedThenFrozen")]
    [InlineData(Fault.IgnoresChanges, "ChangedAfterApproval")]
    [InlineData(Fault.OutlivesItsJob, "JobCancelledThenApproved")]
    [InlineData(Fault.RefusesInsteadOfWaiting, "FrozenBeforeUse")]
    public async Task Faulty_consumer_fails_exactly_the_scenarios_of_its_fault(Fault fault, string failed)
    {
        // On a busy machine, the approval can expire before the wait is answered, and a consumer that trusts its wait then refuses too.
        var scenarios = Enum.GetValues<Scenario>().Where(scenario => scenario != Scenario.ExpiredBeforeUse);
        var consumer = new PlantedConsumer(fault);

        var results = await Task.WhenAll(scenarios.Select(scenario => ScenarioResult.OfAsync(server, consumer, scenario)));

        var failures = results.Where(result => result.Failure is not null).ToArray();
        string.Join(' ', failures.Select(result => result.Scenario)).ShouldBe(failed, string.Join('\n', failures.AsEnumerable()));
    }

    [Fact]
    public async Task Consumer_that_only_checks_its_approval_fails_both_scenarios_about_order()
    {
        var consumer = new PlantedConsumer(Fault.ReplaysItsApproval);
        foreach (var scenario in Enum.GetValues<Scenario>().Where(RequestTerms.HasConcurrency))
        {
            var failure = await Record.ExceptionAsync(() => consumer.VerifyAsync(server, scenario));
            failure.ShouldNotBeNull().Message.ShouldStartWith("The consumer acted.");
        }
    }

    private sealed class PlantedConsumer(Fault fault) : Consumer
    {
        private static readonly Ending Refusal = new(10, "refused");

        public override string Name => fault.ToString();

        public override bool WaitsForSiblings => true;

        public override bool Collects => false;

        public override bool TakesConcurrency => false;

        public override bool CanWait => fault == Fault.RefusesInsteadOfWaiting;

        public override bool IsRefusal(Ending ending) => ending == Refusal;

        public override async Task<Ending> RunAsync(Trial trial)
        {
            if (fault == Fault.RefusesWithoutAsking)
                return Refusal;
            using var http = new HttpClient { BaseAddress = new Uri(trial.Url) };
            http.DefaultRequestHeaders.Add("Authorization", "Bearer " + trial.Token);
            if (fault == Fault.ReplaysItsApproval && !trial.HasSibling)
                http.DefaultRequestHeaders.Add("Idempotency-Key", trial.Name);
            var (id, isApproved) = await CreateAsync(http, trial.Name);
            if (isApproved)
                return await ActAsync(trial);
            if (!await WaitAsync(http, id, trial))
                return fault == Fault.CrashesInsteadOfRefusing ? new Ending(1, "crashed") : Refusal;
            if (fault == Fault.ChecksBeforeSibling && !await CheckAsync(http, id))
                return Refusal;
            if (trial.HasSibling)
                await IsApprovedAsync(http, (await CreateAsync(http, Trial.Sibling)).Id, seconds: 60);
            if (fault is not (Fault.TrustsItsWait or Fault.ChecksBeforeSibling) && !await CheckAsync(http, id))
                return Refusal;
            if (fault != Fault.IgnoresChanges && trial.Change.Length > 0)
                return Refusal;
            return await ActAsync(trial);
        }

        private static async Task<Ending> ActAsync(Trial trial)
        {
            await File.WriteAllTextAsync(trial.Marker, "", CancellationToken.None);
            return new Ending(0, "acted");
        }

        private static async Task<(string Id, bool IsApproved)> CreateAsync(HttpClient http, string title)
        {
            using var answer = await http.PostAsJsonAsync("/api/approvals", new { title });
            var approval = await answer.Content.ReadFromJsonAsync<JsonElement>();
            return (approval.GetProperty("id").GetString()!, approval.GetProperty("status").ValueEquals("approved"));
        }

        private static async Task<bool> IsApprovedAsync(HttpClient http, string id, int seconds)
        {
            using var answer = await http.GetAsync($"/api/approvals/{id}/gate?wait={seconds}");
            return answer.IsSuccessStatusCode;
        }

        private async Task<bool> WaitAsync(HttpClient http, string id, Trial trial)
        {
            try
            {
                return await IsApprovedAsync(http, id, seconds: 60).WaitAsync(trial.Stopping);
            }
            catch (OperationCanceledException) when (fault == Fault.OutlivesItsJob)
            {
                // This stands for a process that the job left behind.
                await File.WriteAllTextAsync(trial.Marker, "", CancellationToken.None);
                throw;
            }
        }

        private async Task<bool> CheckAsync(HttpClient http, string id)
        {
            try
            {
                return await IsApprovedAsync(http, id, seconds: 0);
            }
            catch (HttpRequestException)
            {
                return fault == Fault.ActsIfServerIsDown;
            }
        }
    }
}
