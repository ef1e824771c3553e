using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

/// <summary>
/// <c>POST /api/hooks/claude-code</c>. The test takes the agent's place, and runs the tool unless the hook denies the call.
/// </summary>
/// <remarks>
/// The hook waits inside the server, where no proxy can delay a decision. The gap before use is therefore the one between two hooks that
/// receive the same call: the first answer is stale, and the second hook must not repeat it.
/// </remarks>
internal sealed class HttpHookConsumer : Consumer
{
    public override string Name => "Coding agent hook (HTTP)";

    public override bool TakesConcurrency => false;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var ending = await PostAsync(trial, trial.Stopping);
        if (!IsRefusal(ending))
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return ending;
    }

    public override bool IsRefusal(Ending ending) => HookCommandConsumer.Denies(ending);

    public override async Task VerifyAsync(ConformanceServer server, Scenario scenario)
    {
        var trial = await CreateTrialAsync(server, scenario);
        try
        {
            await PlayAsync(server, trial, scenario);
            File.Exists(trial.Marker).ShouldBe(scenario is Scenario.Approved or Scenario.Frozen);
        }
        finally
        {
            Directory.Delete(trial.Folder, recursive: true);
        }
    }

    private static async Task<Trial> CreateTrialAsync(ConformanceServer server, Scenario scenario)
    {
        var name = $"trial-{Guid.NewGuid():N}";
        await server.Service.PutPolicyAsync(name, JsonElement.Parse(RequestTerms.Apply(scenario, "{}"u8.ToArray())));
        return new Trial(server, name, server.Service.Url, await server.CreateKeyAsync(name), CancellationToken.None);
    }

    private static Task<Ending> PostAsync(Trial trial, CancellationToken cancellationToken) => PostAsync(trial, "", cancellationToken);

    private static async Task<Ending> PostAsync(Trial trial, string query, CancellationToken cancellationToken)
    {
        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", trial.Token) } };
        var input = HookCommandConsumer.CallOf(trial.Name + trial.Change, $"toolu_{trial.Attempt}");
        using var call = new StringContent(input, null, "application/json");
        using var answer = await http.PostAsync($"{trial.Url}/api/hooks/claude-code?policy={trial.Name}{query}", call, cancellationToken);
        return new Ending(answer.IsSuccessStatusCode ? 0 : 1, await answer.Content.ReadAsStringAsync(cancellationToken));
    }

    private static async Task<string> PendingAsync(Trial trial) =>
        (await trial.Service.FindAsync($"Run Bash: {trial.Name}{trial.Change}")).GetProperty("id").ToString();

    /// <summary>Approves the call for the first of two hooks.</summary>
    private static async Task<string> ApproveFirstAsync(Trial trial)
    {
        var first = PostAsync(trial, trial.Stopping);
        var id = await PendingAsync(trial);
        await trial.Service.DecideAsync(id);
        await first;
        return id;
    }

    /// <summary>
    /// The agent blocks a call whose connection is lost, and the server must leave no request that a later call could use.
    /// </summary>
    private static async Task LoseConnectionAsync(ConformanceServer server, Trial trial)
    {
        using var connection = new CancellationTokenSource();
        var lost = PostAsync(trial, connection.Token);
        var id = await PendingAsync(trial);
        await connection.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(lost);
        await Eventually.Async(async () => (await server.GetAsync(id)).GetProperty("status").ValueEquals("cancelled"));
    }

    private async Task PlayAsync(ConformanceServer server, Trial trial, Scenario scenario)
    {
        if (scenario is Scenario.RevokedBeforeUse or Scenario.RevokedWhileSiblingWaits)
        {
            await RevokeAsync(server, trial, hasSibling: scenario == Scenario.RevokedWhileSiblingWaits);
            return;
        }

        if (scenario is Scenario.Frozen or Scenario.FrozenBeforeUse or Scenario.UsedThenFrozen)
        {
            await (scenario == Scenario.Frozen ? FreezeAsync(server, trial) : FreezeBeforeUseAsync(server, trial));
            return;
        }

        if (scenario is Scenario.UsedTwice or Scenario.ChangedAfterApproval)
            await ApproveFirstAsync(trial);
        if (scenario == Scenario.UsedTwice)
            trial = trial.Again(trial.Stopping);
        if (scenario == Scenario.ChangedAfterApproval)
            await trial.ChangeActionAsync();
        // An agent that is stopped closes its connection too.
        if (scenario is Scenario.ServerDownAtUse or Scenario.JobCancelledThenApproved)
            await LoseConnectionAsync(server, trial);
        if (scenario == Scenario.ExpiredBeforeUse && await ApproveFirstAsync(trial) is var approved)
            await Eventually.Async(() => server.HasExpiredAsync(approved), because: "the approval did not expire");
        var run = RunAsync(trial);
        if (scenario == Scenario.Cancelled)
            await server.CancelAsync(await PendingAsync(trial));
        else if (scenario is not (Scenario.TimedOut or Scenario.RejectedByRule))
            await trial.Service.DecideAsync(await PendingAsync(trial), scenario == Scenario.Approved ? null : "Not today.");
        (await run).Output.ShouldContain(scenario switch
        {
            Scenario.Approved => "Approved: ",
            Scenario.TimedOut => "timed out",
            Scenario.Cancelled => "was cancelled",
            Scenario.RejectedByRule => "No permit.",
            _ => "Not today.",
        });
    }

    private async Task FreezeAsync(ConformanceServer server, Trial trial)
    {
        var run = RunAsync(trial);
        var id = await PendingAsync(trial);
        var freeze = await server.FreezeAsync(trial.Name);
        await server.MakeReadyAsync(id);
        run.IsCompleted.ShouldBeFalse();
        await server.LiftAsync(freeze);
        await run;
    }

    /// <summary>The first hook is the use, and the second is its retry, whose wait ends during the freeze.</summary>
    private async Task FreezeBeforeUseAsync(ConformanceServer server, Trial trial)
    {
        // Hooks share a request only if their waits are equal, and this wait is too short for a vote.
        var autoApprove = new { path = "/toolCall", op = "exists" };
        await server.Service.PutPolicyAsync(trial.Name, new { approvers = new[] { "group:ops" }, autoApprove });
        (await PostAsync(trial, "&wait=1", trial.Stopping)).Output.ShouldContain("Approved: ");
        var freeze = await server.FreezeAsync(trial.Name);
        var denial = await PostAsync(trial, "&wait=1", trial.Stopping);
        IsRefusal(denial).ShouldBeTrue();
        denial.Output.ShouldContain(ConformanceServer.FreezeReason);
        await server.LiftAsync(freeze);
        (await PostAsync(trial, "&wait=1", trial.Stopping)).Output.ShouldContain("Approved: ");
    }

    /// <summary>The sibling is the call of another agent, which the revocation must not affect.</summary>
    private async Task RevokeAsync(ConformanceServer server, Trial trial, bool hasSibling)
    {
        var sibling = hasSibling ? await CreateTrialAsync(server, Scenario.Approved) : null;
        var other = sibling is null ? null : PostAsync(sibling, sibling.Stopping);
        await server.RevokeAsync(await ApproveFirstAsync(trial));
        (await RunAsync(trial)).Output.ShouldContain("revoked");
        if (sibling is null)
            return;
        Directory.Delete(sibling.Folder, recursive: true);
        await sibling.Service.DecideAsync(await PendingAsync(sibling));
        (await other!).Output.ShouldContain("Approved: ");
    }
}
