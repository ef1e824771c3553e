using Approvals.Application.Holds;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Audit;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Journal;

/// <summary>Every event type can be appended to the journal. The state that is loaded then is the state after the event.</summary>
public abstract class EventContract : CommandContract
{
    private static readonly Caller Dan = Some.Person("dan", Roles.Approver);

    [Fact]
    public async Task Every_event_type_is_appended_and_loaded()
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var scenario in Scenarios())
        {
            var entry = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(scenario.Request));
            seen.UnionWith(entry.Rows.Select(row => row.Type));
            (await AppendAsync(entry)).ShouldBeTrue();
            foreach (var command in scenario.Commands)
            {
                var now = command is ApprovalCommand.RunDueTimers ? entry.After.CreatedAt.AddHours(2) : await NowAsync();
                entry = CommandSteps.Next((await LoadAsync(entry.Id))!, now, command) with { NotBefore = null, NotAfter = null };
                seen.UnionWith(entry.Rows.Select(row => row.Type));
                (await AppendAsync(entry)).ShouldBeTrue(command.ToString());
                ShouldBeSame(await LoadAsync(entry.Id), entry.After);
            }
        }

        seen.UnionWith(await AppendReleaseAsync());
        seen.UnionWith(await AppendHoldEventsAsync());
        seen.ShouldBe(EventTypes.Names, ignoreOrder: true);
    }

    [Fact]
    public async Task Long_remarks_are_stored_apart_from_the_state_and_loaded_with_it()
    {
        var request = Staged() with { Stages = [new Stage("one", [new Rule([Some.Ann.Self, Some.Bob.Self], 2)])] };
        var text = new string('漢', 4_000);
        var entry = CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(request));
        (await AppendAsync(entry)).ShouldBeTrue();
        ApprovalCommand[] commands = [
            Some.Approve(Some.Ann, text), Some.Comment(Some.Ann, "short"), Some.Retract(Some.Ann), Some.Approve(Some.Ann, text),
            new ApprovalCommand.Delegate(Some.Bob, Some.Cleo.Self, text), new ApprovalCommand.RevokeDelegation(Some.Bob), Some.Approve(Some.Bob, text),
            new ApprovalCommand.Erase(Some.Operator, "asked to"),
        ];
        var apart = new List<bool>();
        foreach (var command in commands)
        {
            entry = CommandSteps.Next(entry.After, await NowAsync(), command);
            (await AppendAsync(entry)).ShouldBeTrue(command.ToString());
            ShouldBeSame(await LoadAsync(entry.Id), entry.After);
            var row = (await Database.QueryAsync("SELECT length(state), remarks IS NOT NULL FROM approval_requests WHERE id = " + Database.Literal(entry.Id))).Single();
            Convert.ToInt32(row[0], System.Globalization.CultureInfo.InvariantCulture).ShouldBeLessThan(16 * 1024);
            apart.Add(Convert.ToBoolean(row[1], System.Globalization.CultureInfo.InvariantCulture));
        }

        apart.ShouldBe([false, false, false, false, true, false, true, false], "one of 12,000 bytes fits, two do not");
    }

    private async Task<IEnumerable<string>> AppendReleaseAsync()
    {
        var running = Guid.CreateVersion7((await NowAsync()).AddSeconds(-1));
        var waiting = Guid.CreateVersion7(await NowAsync());
        foreach (var id in new[] { running, waiting })
        {
            await RunAsync(id, Some.Create(Some.Request(min: 1) with { Concurrency = "production" }));
            await RunAsync(id, Some.Approve(Some.Ann));
        }

        await RunAsync(running, new ApprovalCommand.Start(Some.Requester, "run") { ReportsResult = true });
        var entry = await DecideAsync(waiting, new ApprovalCommand.ReleaseRun(Some.Ann, running, "It died"));
        (await AppendAsync(entry)).ShouldBeTrue();
        ShouldBeSame(await LoadAsync(waiting), entry.After);
        return entry.Rows.Select(row => row.Type);
    }

    private async Task<List<string>> AppendHoldEventsAsync()
    {
        await Services.GetRequiredService<IFreezeStore>().FreezeAllAsync();
        var id = Guid.CreateVersion7();
        var request = Some.Request(min: 1) with { NotBefore = (await NowAsync()).AddHours(1) };
        ApprovalCommand[] commands =
            [Some.Create(request), Some.Approve(Some.Ann), new ApprovalCommand.Exempt(Some.Operator, "hotfix"), Some.Retract(Some.Ann)];
        var types = new List<string>();
        foreach (var command in commands)
        {
            var loaded = await Journal.LoadAsync([id], default);
            var before = loaded.Approvals.GetValueOrDefault(id);
            var result = Decider.Decide(id, before, StartFacts.LoadedWith(before, loaded.Freezes), command, loaded.DatabaseTime);
            var entry = JournalEntryFactory.Create(id, before, [result], createKey: null);
            types.AddRange(entry.Rows.Select(row => row.Type));
            (await AppendAsync(entry)).ShouldBeTrue(command.ToString());
            ShouldBeSame(await LoadAsync(id), entry.After);
        }

        return types;
    }

    private static IEnumerable<(ApprovalRequest Request, ApprovalCommand[] Commands)> Scenarios()
    {
        yield return (Staged(), [
            Some.Comment(Some.Ann, "a \u2603 \"quoted\" remark"), Some.Approve(Some.Ann), Some.Retract(Some.Ann),
            new ApprovalCommand.Delegate(Some.Ann, Some.Cleo.Self, "away"), new ApprovalCommand.RevokeDelegation(Some.Ann),
            new ApprovalCommand.Remind(Some.Requester), Some.Approve(Some.Ann), Some.Approve(Some.Bob), Some.Reject(Dan),
            new ApprovalCommand.Erase(Some.Operator, "asked to"),
        ]);
        yield return (Staged() with { Escalation = [new EscalationLevel(3_600_000, [Principal.User("cto")])] }, [new ApprovalCommand.RunDueTimers(), Some.Cancel("late")]);
        yield return (Staged() with { Policy = new PolicyReference("deploy", 1), Initiator = Principal.User("eve"), Concurrency = "checkout", ValidForMs = 60_000 }, [
            new ApprovalCommand.Override(Some.Operator, Outcome.Approved, "break glass"),
            new ApprovalCommand.Start(Some.Requester, "run"),
            new ApprovalCommand.Redeem(Some.Requester, "vault") { IsAudienceAllowed = true, TokenId = Guid.CreateVersion7(), KeyId = "key-1", LifetimeMs = 5_000 },
            new ApprovalCommand.Revoke(Some.Operator, "wrong build"),
            new ApprovalCommand.ReportResult(Some.Requester, ResultOutcome.Failed) { ExitCode = 1, Message = "The check failed." },
        ]);
        var allowing = Some.Request(min: 1) with { Policy = new PolicyReference("files", 1), Context = new RawJson("""{"path":"/a"}"""), Allowance = new AllowanceOffer(["/path"], 10, 3_600_000) };
        yield return (allowing, [
            (ApprovalCommand.CastVote)Some.Approve(Some.Ann) with { Allowance = new AllowanceGrant(2, 3_600_000) },
            new ApprovalCommand.UseAllowance(Some.Requester, Guid.CreateVersion7(), CoveredCall.Of(allowing)!), new ApprovalCommand.EndAllowance(Some.Requester),
        ]);
        yield return (Staged() with { Concurrency = "checkout" }, [new ApprovalCommand.Supersede(Guid.CreateVersion7())]);
        yield return (Some.Request(min: 1), [
            Some.Approve(Some.Ann), new ApprovalCommand.Pseudonymize(Some.Operator, Some.Bob.Self, Principal.User("(erased 0a1b2c3d)")),
        ]);
    }

    private static ApprovalRequest Staged() => Some.Request(timeoutMs: null) with
    {
        Stages = [new Stage("one", [new Rule([Some.Ann.Self, Some.Bob.Self], 2)]), new Stage("two", [new Rule([Dan.Self], 1)])],
    };
}
