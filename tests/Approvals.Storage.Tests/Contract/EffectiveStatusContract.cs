using System.Text.Json.Nodes;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Tests.Reading;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Contract;

/// <summary>The database agrees with the domain about which approvals still hold.</summary>
public abstract class EffectiveStatusContract : JournalContract
{
    private const long Hour = 3_600_000;

    private static readonly Caller Ci = new(Principal.Service("ci"), [], Roles.Requester);
    private static readonly Caller Ann = new(Principal.User("ann"), [], Roles.Approver);
    private static readonly Caller Olga = new(Principal.User("olga"), [], Roles.Operator);
    private static readonly ApprovalCommand Approve = new ApprovalCommand.CastVote(Ann, Verdict.Approve);
    private static readonly ApprovalCommand Revoke = new ApprovalCommand.Revoke(Ann, "Wrong build");

    private IApprovalReader Reader => Services.GetRequiredService<IApprovalReader>();

    [Fact]
    public async Task History_and_statistics_select_by_the_effective_status()
    {
        ApprovalCommand[][] histories =
        [
            [Approve],
            [Approve, Revoke],
            [Approve, Revoke, new ApprovalCommand.Erase(Olga, "Requested")],
            [new ApprovalCommand.CastVote(Ann, Verdict.Reject) { Reason = "No" }],
            [new ApprovalCommand.Cancel(Ci, null)],
        ];
        var all = new List<Approval>();
        foreach (var validForMs in new long?[] { null, Hour, 48 * Hour })
        {
            foreach (var commands in histories)
                all.Add(await StoreYesterdayAsync(validForMs, commands));
        }

        var now = await NowAsync();
        foreach (var status in Enum.GetValues<EffectiveStatus>().Where(status => status != EffectiveStatus.Pending))
        {
            var expected = all.Where(approval => approval.EffectiveStatusAt(now) == status).Select(approval => approval.Id).ToList();
            expected.ShouldNotBeEmpty();
            foreach (var reader in new[] { Olga, Ci, Ann })
            {
                var listed = await Reader.HistoryAsync(reader, new HistoryFilter { EffectiveStatus = status, Limit = 50 }, default);
                listed.Items.Select(approval => approval.Id).ShouldBe(expected, ignoreOrder: true, $"{status} for {reader.Name}");
            }
        }

        (await Reader.StatisticsAsync(null, null, default)).Revoked.ShouldBe(6);
        (await Reader.StatisticsAsync(now.AddDays(-2), now, default)).Revoked.ShouldBe(6);
        (await Reader.StatisticsAsync(now.AddHours(-1), null, default)).Revoked.ShouldBe(0);
        (await Reader.StatisticsAsync(null, now.AddDays(-2), default)).Revoked.ShouldBe(0);
    }

    [Fact]
    public async Task Upgrade_restores_a_revocation_that_an_older_version_dropped()
    {
        var commented = await StoreYesterdayAsync(null, Approve, Revoke, new ApprovalCommand.AddComment(Ann, "Sorry"));
        var erased = await StoreYesterdayAsync(null, Approve, Revoke, new ApprovalCommand.Erase(Olga, "Requested"));
        var valid = await StoreYesterdayAsync(null, Approve);
        foreach (var approval in new[] { commented, erased })
        {
            await DropRevocationAsync(approval.Id);
            (await LoadAsync(approval.Id))!.EffectiveStatusAt(approval.UpdatedAt).ShouldBe(EffectiveStatus.Approved);
        }

        await Services.GetRequiredService<ISchema>().PrepareAsync(default);

        ShouldBeSame(await LoadAsync(commented.Id), commented);
        ShouldBeSame(await LoadAsync(valid.Id), valid);
        (await LoadAsync(erased.Id))!.EffectiveStatusAt(erased.UpdatedAt).ShouldBe(EffectiveStatus.Revoked);
        var oldestAllowed = await Database.QueryAsync("SELECT compatible_from FROM schema_migrations WHERE version = 34");
        $"{oldestAllowed[0][0]}".ShouldBe("34");
    }

    [Fact]
    public async Task Upgrade_from_version_020_restores_a_dropped_revocation_when_its_rebuilds_finish()
    {
        var revoked = await StoreYesterdayAsync(null, Approve, Revoke);
        var schema = Services.GetRequiredService<ISchema>();
        await schema.RevertAsync(35, allowDataLoss: false, default);
        await DropRevocationAsync(revoked.Id);

        await schema.PrepareAsync(default);
        await Services.FinishRebuildsAsync();

        ShouldBeSame(await LoadAsync(revoked.Id), revoked);
    }

    private async Task DropRevocationAsync(Guid id)
    {
        var rows = await Database.QueryAsync($"SELECT state FROM approval_requests WHERE id = {Database.Literal(id)}");
        var state = JsonNode.Parse((string)rows[0][0]!)!.AsObject();
        state.Remove("revocation").ShouldBeTrue();
        await Database.QueryAsync($"UPDATE approval_requests SET state = '{state.ToJsonString()}' WHERE id = {Database.Literal(id)}");
    }

    private async Task<Approval> StoreYesterdayAsync(long? validForMs, params ApprovalCommand[] commands)
    {
        var request = new ApprovalRequest
        {
            Title = "Deploy",
            // The context imitates the members that the queries look for.
            Context = new RawJson("""{"validForMs":1,"revocation":{"by":"user:ann"},"zero":"\u0000"}"""),
            ContextHash = "sha256:0",
            Requester = Ci.Self,
            Stages = [new Stage(null, [new Rule([Ann.Self], 1)])],
            ValidForMs = validForMs,
        };
        var yesterday = (await NowAsync()).AddDays(-1);
        var steps = new ApprovalSteps(Guid.CreateVersion7());
        foreach (var command in commands.Prepend(new ApprovalCommand.Create(Ci, request, MinimumPolicy.None)))
            steps.Then(command, yesterday);
        foreach (var entry in steps.Entries)
            (await AppendAsync(entry)).ShouldBeTrue();
        return steps.Now!;
    }
}
