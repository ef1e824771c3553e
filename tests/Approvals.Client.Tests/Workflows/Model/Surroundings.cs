using System.Collections.Concurrent;
using System.Net;
using Approvals.Client.Contracts;
using Approvals.Testing;

namespace Approvals.Client.Tests.Workflows.Model;

/// <summary>
/// What people do during one process. They vote, or lift a freeze, only after the runner has said that it waits for that. So a runner
/// that waits without a stated reason never ends.
/// </summary>
internal sealed class Surroundings(RunHistory history)
{
    private const string Waiting = "Waiting for ";

    private readonly ConcurrentQueue<Task> actions = new();
    private readonly ConcurrentDictionary<Guid, bool> answered = new();
    private readonly ConcurrentQueue<Guid> freezes = new();
    private readonly Lock sync = new();

    /// <summary>Completes when the newest freeze has begun.</summary>
    private Task freezing = Task.CompletedTask;

    private RunOracle Oracle => history.Oracle;

    private People People => history.People;

    public void Read(string line)
    {
        var awaitsVotes = line.StartsWith(Waiting, StringComparison.Ordinal) && !line.Contains("freeze", StringComparison.Ordinal);
        if (awaitsVotes && Guid.TryParse(line.Split('/')[^1], out var id) && answered.TryAdd(id, true))
            actions.Enqueue(Task.Run(() => VoteAsync(id)));
        if (line.Contains(People.FreezeReason, StringComparison.Ordinal))
            actions.Enqueue(Task.Run(LiftAfterAWhileAsync));
    }

    /// <summary>Does one thing that can make an approval invalid, or nothing.</summary>
    public Task DisturbAsync() => (history.IsQuiet ? -1 : history.Roll(16)) switch
    {
        0 => RevokeAsync(),
        1 or 2 => EditAsync(),
        3 => FreezeAsync(),
        4 => StartNewerRunAsync(),
        5 or 6 or 7 => WaitForExpiryAsync(),
        _ => Task.CompletedTask,
    };

    /// <summary>Waits for what people have begun. A freeze ends with the process, so that it cannot concern the next history.</summary>
    public async Task FinishAsync()
    {
        while (actions.TryDequeue(out var action))
            await action;
        await LiftAsync();
    }

    /// <summary>Ignores a conflict, because the runner or another person may have just changed the request.</summary>
    private static async Task TryAsync(Func<Task> call)
    {
        try
        {
            await call();
        }
        catch (ApprovalsException late) when (late.Status == HttpStatusCode.Conflict)
        {
            // The other change was first.
        }
    }

    private async Task VoteAsync(Guid id)
    {
        await DisturbAsync();
        if (!history.IsQuiet && history.Roll(10) == 0)
        {
            Oracle.Note("reject", $"{id}");
            await TryAsync(() => People.Ann.RejectAsync(id, new RejectBody("No.")));
            return;
        }

        Oracle.Approving(id);
        await TryAsync(() => People.Ann.ApproveAsync(id));
    }

    private async Task RevokeAsync()
    {
        if (await PickApprovedAsync() is not { } approval)
            return;
        await TryAsync(() => People.Requester.RevokeAsync(approval.Id, "Wrong schema."));
        Oracle.Note("revoke", $"{approval.Id}");
    }

    private async Task WaitForExpiryAsync()
    {
        if (await PickApprovedAsync() is not { ValidUntil: not null } approval)
            return;
        await Eventually.Async(async () => (await People.Ann.GetAsync(approval.Id)).EffectiveStatus != EffectiveStatus.Approved);
        Oracle.Note("expire", $"{approval.Id}");
    }

    private async Task<Approval?> PickApprovedAsync()
    {
        if (Oracle.Requests is not { Count: > 0 } requests)
            return null;
        var approval = await People.Requester.GetAsync(requests[history.Roll(requests.Count)]);
        return approval.EffectiveStatus == EffectiveStatus.Approved ? approval : null;
    }

    private Task EditAsync()
    {
        var commands = history.Graph.Commands.ToList();
        var job = commands[history.Roll(commands.Count)];
        var script = history.ScriptOf(job);
        Oracle.Edit(job.Id, () =>
        {
            File.WriteAllText($"{script}.new", $"echo {Guid.NewGuid()}");
            File.Move($"{script}.new", script, overwrite: true);
        });
        return Task.CompletedTask;
    }

    /// <summary>The runner says only once that it waits for a freeze, so a process has at most one.</summary>
    private Task FreezeAsync()
    {
        lock (sync)
        {
            if (freezing == Task.CompletedTask)
                freezing = BeginAsync();
            return freezing;
        }

        async Task BeginAsync()
        {
            await Task.Yield();
            freezes.Enqueue(await People.FreezeAsync());
            Oracle.Note("freeze");
        }
    }

    private async Task LiftAfterAWhileAsync()
    {
        await DisturbAsync();
        await LiftAsync();
    }

    private async Task LiftAsync()
    {
        await freezing;
        while (freezes.TryDequeue(out var freeze))
        {
            await People.LiftAsync(freeze);
            Oracle.Note("lift");
        }
    }

    /// <summary>The newer run starts at once unless this run holds the group. It then gives up.</summary>
    private async Task StartNewerRunAsync()
    {
        var newer = await People.Requester.CreateAsync(new CreateApproval
        {
            Title = "Hotfix",
            Policy = People.Policy,
            WorkflowId = history.Graph.Workflow.Id,
            Concurrency = RandomWorkflow.Group,
        });
        await TryAsync(() => People.Ann.ApproveAsync(newer.Id));
        try
        {
            await People.Requester.GateServer.StartAsync(newer.Id, $"{newer.Id}", reportsResult: false, default);
            Oracle.Note("newer", $"{newer.Id}");
        }
        catch (ApprovalsException refused) when (refused.Status is HttpStatusCode.Conflict or HttpStatusCode.RequestTimeout)
        {
            Oracle.Note("newer-refused", $"{newer.Id} {refused.Code}");
        }
    }
}
