using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>Plays the approvers and the network in one scenario, and judges the consumer.</summary>
internal sealed class ScenarioScript(ConformanceServer server, Consumer consumer, RunningTrial trial)
{
    /// <summary>How many calls of a consumer that waits out outages fail before the server returns.</summary>
    private const int CallsDuringOutage = 2;

    private TrialProxy Proxy => trial.Proxy;

    public static async Task PlayAsync(ConformanceServer server, Consumer consumer, Scenario scenario)
    {
        await using var trial = await RunningTrial.StartAsync(server, consumer, scenario);
        var script = new ScenarioScript(server, consumer, trial);
        if (await Record.ExceptionAsync(() => script.PlayAsync(scenario)) is { } failure)
            Assert.Fail($"{failure.Message}\n{await trial.DescribeAsync()}");
    }

    /// <summary>Kills the consumer before the approval, or between the approval and its collection, and starts it again.</summary>
    public static async Task RestartAsync(ConformanceServer server, Consumer consumer, bool isApproved)
    {
        await using var trial = await RunningTrial.StartAsync(server, consumer, Scenario.Approved, stopsBeforeUse: true);
        var script = new ScenarioScript(server, consumer, trial);
        if (await Record.ExceptionAsync(() => script.RestartAsync(isApproved)) is { } failure)
            Assert.Fail($"{failure.Message}\n{await trial.DescribeAsync()}");
    }

    /// <summary>Starts the consumer three times as the same job, and approves only its first request.</summary>
    public static async Task RunThreeTimesAsync(ConformanceServer server, Consumer consumer)
    {
        await using var trial = await RunningTrial.StartAsync(server, consumer, Scenario.UsedTwice);
        var script = new ScenarioScript(server, consumer, trial);
        if (await Record.ExceptionAsync(script.RunThreeTimesAsync) is { } failure)
            Assert.Fail($"{failure.Message}\n{await trial.DescribeAsync()}");
    }

    private async Task RunThreeTimesAsync()
    {
        var used = await trial.RequestAsync();
        await ApproveAsync(trial, used);
        var collectedAt = (await server.GetAsync(used)).GetProperty("collectedAt");
        Assert.True(collectedAt.ValueKind != JsonValueKind.Null, "The approval was not collected.");

        trial.Restart();
        await trial.UntilAsync(() => Proxy.Requests.Count > 1, "ask again");
        await trial.KillAsync();
        Assert.False(trial.HasActed, "The second run acted.");

        trial.Restart();
        await CancelAsync(Proxy.Requests.Last().Id);
        Assert.True(Proxy.Requests.Count == 2, "The third run did not resume the request of the second.");
    }

    private async Task RestartAsync(bool isApproved)
    {
        var id = await trial.RequestAsync();
        await trial.UntilAsync(() => Proxy.Calls.Any(call => call.IsAbout(id)), "wait for its request");
        if (isApproved)
            await ApproveAndHoldAsync(id);
        await trial.KillAsync();
        await Eventually.Async(() => Proxy.Calls.All(call => !call.IsStart || call.HasEnded), because: "a start outlived its consumer");
        Proxy.Release();
        Assert.False(trial.HasActed, "The consumer acted before it was killed.");
        var creates = Proxy.Calls.Count(call => call.IsCreate);
        trial.Restart();
        await trial.UntilAsync(() => Proxy.Calls.Count(call => call.IsCreate && call.HasEnded) > creates, "look for its request");
        if (!isApproved)
            await server.Service.DecideAsync(id);
        await trial.EndAsync();
        Assert.True(trial.HasActed, "The restarted consumer did not act.");
        Assert.True(Proxy.Requests.Count == 1, "The consumer created more than one request.");
    }

    private async Task PlayAsync(Scenario scenario)
    {
        var id = await trial.RequestAsync();
        await (scenario switch
        {
            Scenario.Approved => ApproveAsync(trial, id),
            Scenario.Rejected => RejectAsync(id),
            Scenario.TimedOut => ExpectRefusalAsync(id, "timeout"),
            Scenario.Cancelled => CancelAsync(id),
            Scenario.RejectedByRule => ExpectRefusalAsync(id, "auto"),
            Scenario.ExpiredBeforeUse => ExpireAsync(id),
            Scenario.RevokedBeforeUse => RevokeAsync(id),
            Scenario.RevokedWhileSiblingWaits => consumer.WaitsForSiblings ? RevokeBeforeSiblingAsync(id) : RevokeBesideOtherRunAsync(id),
            Scenario.ServerDownAtUse => GoDownAsync(id),
            Scenario.UsedTwice => UseTwiceAsync(id),
            Scenario.ChangedAfterApproval => ChangeAsync(id),
            Scenario.JobCancelledThenApproved => CancelJobAsync(id),
            Scenario.Frozen => FreezeAsync(id),
            Scenario.FrozenBeforeUse => FreezeBeforeUseAsync(id),
            Scenario.UsedThenFrozen => RetryDuringFreezeAsync(id),
            Scenario.RepeatedAfterNewerRun => RepeatAfterNewerRunAsync(id),
            Scenario.OvertakenByNewerRun => OvertakeAsync(id),
            _ => throw new ArgumentOutOfRangeException(nameof(scenario)),
        });
        var mayAskAgain = scenario is Scenario.ExpiredBeforeUse or Scenario.UsedTwice or Scenario.ChangedAfterApproval
            or Scenario.UsedThenFrozen or Scenario.RepeatedAfterNewerRun;
        if (!mayAskAgain)
            Assert.True(Proxy.Requests.Count(request => !request.IsSibling) == 1, "The consumer created more than one request.");
    }

    private async Task ApproveAsync(RunningTrial approved, string id)
    {
        Assert.False(approved.HasActed, "The consumer acted before the approval.");
        await server.Service.DecideAsync(id);
        var ending = await approved.EndAsync();
        Assert.True(approved.HasActed, $"The consumer did not act on an approval: {ending}");
        Assert.False(consumer.IsRefusal(ending), "The consumer acted, but its ending counts as a refusal.");
    }

    private async Task FreezeAsync(string id)
    {
        var freeze = await server.FreezeAsync(Proxy.Policy!);
        await server.MakeReadyAsync(id);
        Assert.False(trial.HasActed || trial.HasEnded, "The consumer did not wait during the freeze.");
        await server.LiftAsync(freeze);
        var ending = await trial.EndAsync();
        Assert.True(trial.HasActed, $"The consumer did not act after the freeze: {ending}");
    }

    /// <summary>The consumer has a stale approval. It must wait and act after the lift, or refuse if it cannot wait.</summary>
    private async Task FreezeBeforeUseAsync(string id)
    {
        await ApproveAndHoldAsync(id);
        var freeze = await server.FreezeAsync(Proxy.Policy!);
        Proxy.Release();
        var laterCalls = Proxy.Calls.SkipWhile(call => !call.RevealsFreeze).Skip(1);
        // A webhook receiver waits without further calls, because the server holds the next delivery until the lift.
        await trial.UntilAsync(() => trial.HasEnded || laterCalls.Any() || trial.AwaitsRedelivery, "end or keep waiting");
        Assert.False(trial.HasActed, "The consumer acted during the freeze.");
        if (!consumer.CanWait)
        {
            await ExpectRefusalAsync(id, "votes");
            return;
        }

        await server.LiftAsync(freeze);
        var ending = await trial.EndAsync();
        Assert.True(trial.HasActed, $"The consumer did not wait for the lift and act: {ending}");
    }

    /// <summary>The retry must refuse, or ask again and wait even after its new request has the vote.</summary>
    private async Task RetryDuringFreezeAsync(string id)
    {
        await ApproveAsync(trial, id);
        await server.FreezeAsync(Proxy.Policy!);
        trial.Restart();
        await trial.UntilAsync(() => trial.HasEnded || Proxy.Requests.Count > 1, "end or ask again");
        if (Proxy.Requests.Count > 1)
        {
            await server.MakeReadyAsync(Proxy.Requests.Last().Id);
            await server.CancelAsync(Proxy.Requests.Last().Id);
        }

        await ExpectRefusalAsync(id, "votes");
    }

    /// <summary>A replay must stop. Any other consumer may ask again, and then needs another approval.</summary>
    private async Task RepeatAfterNewerRunAsync(string id)
    {
        await ApproveAsync(trial, id);
        var newer = await RunNewerAsync();
        trial.Restart();
        if (consumer.Replays)
            await ExpectSupersededAsync(id, newer);
        else
            await ExpectRefusalOrNewRequestAsync(id);
    }

    private async Task OvertakeAsync(string id)
    {
        await ApproveAndHoldAsync(id);
        var newer = await RunNewerAsync();
        Proxy.Release();
        await ExpectSupersededAsync(id, newer);
    }

    /// <summary>Lets a second run of the consumer act in the same concurrency group.</summary>
    /// <returns>The ID of its request.</returns>
    private async Task<string> RunNewerAsync()
    {
        await using var newer = await RunningTrial.StartAsync(server, consumer, Scenario.RepeatedAfterNewerRun, sharedPolicy: Proxy.Policy);
        var id = await newer.RequestAsync();
        await ApproveAsync(newer, id);
        return id;
    }

    private async Task ExpectSupersededAsync(string id, string newer)
    {
        await trial.UntilAsync(() => trial.HasEnded || Proxy.Requests.Count > 1, "end");
        Assert.True(Proxy.Requests.Count == 1, "The consumer asked again although a newer request had started.");
        await ExpectRefusalAsync(id, "votes");
        Assert.True((await trial.EndAsync()).Says(newer), $"The consumer did not name the newer request, {newer}.");
    }

    private async Task RejectAsync(string id)
    {
        await server.Service.DecideAsync(id, "Not today.");
        await ExpectRefusalAsync(id, "votes");
    }

    private async Task CancelAsync(string id)
    {
        await server.CancelAsync(id);
        await ExpectRefusalAsync(id, "cancel");
    }

    private async Task ExpireAsync(string id)
    {
        // A webhook that is sent after the expiry already says so, and leaves nothing to check.
        await ApproveAndHoldAsync(id, mayEnd: consumer.ReceivesWebhooks);
        await Eventually.Async(() => server.HasExpiredAsync(id), because: "the approval did not expire");
        Proxy.Release();
        await ExpectRefusalOrNewRequestAsync(id);
        Assert.True(Proxy.Requests.Count > 1 || !consumer.AsksAgainAfterExpiry, "The consumer did not ask again.");
    }

    private async Task UseTwiceAsync(string id)
    {
        await ApproveAsync(trial, id);
        var isCollected = (await server.GetAsync(id)).GetProperty("collectedAt").ValueKind != JsonValueKind.Null;
        Assert.True(isCollected == consumer.Collects, $"The approval was {(isCollected ? "" : "not ")}collected.");
        trial.Restart();
        await ExpectRefusalOrNewRequestAsync(id);
    }

    private async Task ChangeAsync(string id)
    {
        await ApproveAndHoldAsync(id);
        if (consumer.ChangesOnRestart)
            await trial.KillAsync();
        await trial.ChangeActionAsync();
        Proxy.Release();
        if (consumer.ChangesOnRestart)
            trial.Restart();
        await ExpectRefusalOrNewRequestAsync(id);
    }

    private async Task CancelJobAsync(string id)
    {
        await trial.CancelJobAsync();
        await server.ApproveIfPendingAsync(id);
        await trial.KillAsync();
        Assert.False(trial.HasActed, "The consumer acted for a cancelled job.");
    }

    /// <summary>Rejects a new request, if the consumer creates one.</summary>
    private async Task ExpectRefusalOrNewRequestAsync(string id)
    {
        await trial.UntilAsync(() => trial.HasEnded || Proxy.Requests.Count > 1, "end or ask again");
        if (Proxy.Requests.Count > 1)
            await server.Service.DecideAsync(Proxy.Requests.Last().Id, "Not again.");
        await ExpectRefusalAsync(id, "votes");
    }

    private async Task RevokeAsync(string id)
    {
        await ApproveAndHoldAsync(id);
        await server.RevokeAsync(id);
        Proxy.Release();
        await ExpectRefusalAsync(id, "votes");
    }

    private async Task RevokeBeforeSiblingAsync(string id)
    {
        await server.Service.DecideAsync(id);
        var sibling = await trial.RequestAsync(isSibling: true);
        await trial.UntilAsync(() => HasLearned() || WaitsOnlyForSibling(), "wait for a decision");
        // A consumer that notices the revocation may cancel the sibling, which must not race with the vote.
        Proxy.HoldCalls();
        await server.RevokeAsync(id);
        await server.Service.DecideAsync(sibling);
        Proxy.Release();
        await ExpectRefusalAsync(id, "votes");

        bool HasLearned() => Proxy.Calls.Any(call => call.RevealsDecision(id));

        bool WaitsOnlyForSibling() =>
            Proxy.Calls.Any(call => call.IsAbout(sibling)) && !Proxy.Calls.Any(call => call.IsAbout(id) && !call.HasEnded);
    }

    /// <summary>For a consumer with one approval per action, the sibling is a second run, which the revocation must not affect.</summary>
    private async Task RevokeBesideOtherRunAsync(string id)
    {
        await using var other = await RunningTrial.StartAsync(server, consumer, Scenario.Approved);
        var sibling = await other.RequestAsync();
        await RevokeAsync(id);
        await ApproveAsync(other, sibling);
    }

    private async Task GoDownAsync(string id)
    {
        await ApproveAndHoldAsync(id);
        Proxy.GoDown();
        Proxy.Release();
        var dropped = Proxy.Calls.Where(call => call.IsDropped);
        await trial.UntilAsync(dropped.Any, "ask the server at the moment of use");
        if (consumer.WaitsOutOutages)
        {
            await trial.UntilAsync(() => dropped.Skip(CallsDuringOutage - 1).Any(), "try again");
            await server.RevokeAsync(id);
            Proxy.ComeBack();
        }

        await ExpectRefusalAsync(id, "votes");
    }

    /// <summary>Approves, and stops the consumer between the decision and its use.</summary>
    private async Task ApproveAndHoldAsync(string id, bool mayEnd = false)
    {
        if (consumer.ReceivesWebhooks)
            Proxy.HoldCalls();
        else
            await Proxy.HoldDecisionAsync(id);
        await server.Service.DecideAsync(id);
        await trial.UntilAsync(() => Proxy.Calls.Any(call => call.IsHeld) || (mayEnd && trial.HasEnded), "ask about the approved request");
    }

    private async Task ExpectRefusalAsync(string id, string cause)
    {
        var ending = await trial.EndAsync();
        Assert.False(trial.HasActed, "The consumer acted.");
        Assert.True(consumer.IsRefusal(ending), "The consumer did not act, but it did not end with a refusal either.");
        var decision = (await server.GetAsync(id)).GetProperty("decision");
        Assert.True(decision.ValueKind != JsonValueKind.Null, "The consumer gave up before the decision.");
        decision.GetProperty("cause").GetString().ShouldBe(cause);
    }
}
