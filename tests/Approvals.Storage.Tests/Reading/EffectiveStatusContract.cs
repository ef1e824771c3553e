using System.Data.Common;
using System.Text.Json.Nodes;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Restores;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Restores;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Reading;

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

        (await Reader.StatisticsAsync(new(), default)).Revoked.ShouldBe(6);
        (await Reader.StatisticsAsync(new() { From = now.AddDays(-2), To = now }, default)).Revoked.ShouldBe(6);
        (await Reader.StatisticsAsync(new() { From = now.AddHours(-1) }, default)).Revoked.ShouldBe(0);
        (await Reader.StatisticsAsync(new() { To = now.AddDays(-2) }, default)).Revoked.ShouldBe(0);
    }

    [Theory]
    [InlineData(-1, EffectiveStatus.Expired)]
    [InlineData(1, EffectiveStatus.Approved)]
    public async Task History_knows_the_end_of_a_start_window(int hoursLeft, EffectiveStatus status)
    {
        var approval = await StoreYesterdayAsync(48 * Hour, (await NowAsync()).AddHours(hoursLeft), [Approve]);

        var listed = await Reader.HistoryAsync(Olga, new HistoryFilter { EffectiveStatus = status, Limit = 50 }, default);

        listed.Items.ShouldHaveSingleItem().Id.ShouldBe(approval.Id);
    }

    /// <summary>All events have yesterday's time, so only their order can tell which came before the restore.</summary>
    [Fact]
    public async Task Incomplete_restore_expires_only_earlier_approvals()
    {
        var earlier = await StoreYesterdayAsync(null, Approve);
        var revoked = await StoreYesterdayAsync(null, Approve, Revoke);
        var pending = await StoreYesterdayAsync(null);
        await RestoreAsync(isComplete: false);
        var later = await StoreYesterdayAsync(null, Approve);
        var laterPending = await StoreYesterdayAsync(null);
        await RestoreAsync(isComplete: true);

        await ShouldHaveStatusAsync(earlier, EffectiveStatus.Expired);
        await ShouldHaveStatusAsync(revoked, EffectiveStatus.Revoked);
        await ShouldHaveStatusAsync(later, EffectiveStatus.Approved);
        var history = Services.GetRequiredService<IRelatedRequests>();
        (await history.FindRestoreAsync(pending, default)).ShouldBe(((Approval.Decided)(await LoadAsync(earlier.Id))!).ValidUntil!.Value);
        (await history.FindRestoreAsync(laterPending, default)).ShouldBeNull();
    }

    [Theory]
    [InlineData(false, EffectiveStatus.Expired)]
    [InlineData(true, EffectiveStatus.Approved)]
    public async Task Upgrade_adopts_the_restores_in_the_administration_log(bool isComplete, EffectiveStatus expected)
    {
        var earlier = await StoreYesterdayAsync(null, Approve);
        await RestoreAsync(isComplete);
        var schema = Services.GetRequiredService<ISchema>();
        await Database.UseSchemaAsync(47);

        await schema.PrepareAsync(default);
        await Services.FinishRebuildsAsync();

        await ShouldHaveStatusAsync(earlier, expected);
    }

    [Fact]
    public async Task Repeated_carry_over_completes_a_restore_only_until_a_node_starts()
    {
        var approval = await StoreYesterdayAsync(null, Approve);
        await ChangeRestoreAsync((rows, connection) => rows.StartAsync(connection, default));
        await ShouldHaveStatusAsync(approval, EffectiveStatus.Expired);
        await RestoreAsync(isComplete: true);
        await ShouldHaveStatusAsync(approval, EffectiveStatus.Approved);

        await ChangeRestoreAsync((rows, connection) => rows.StartAsync(connection, default));
        var restores = Services.GetRequiredService<IRestores>();
        await ChangeRestoreAsync((rows, connection) => rows.FinishAtStartupAsync(connection, default));
        (await restores.FindUnreviewedAsync(default)).ShouldNotBeNull();
        await RestoreAsync(isComplete: true);

        await ShouldHaveStatusAsync(approval, EffectiveStatus.Expired);
        (await restores.FindUnreviewedAsync(default)).ShouldBeNull();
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
    }

    [Fact]
    public async Task Upgrade_from_version_020_restores_a_dropped_revocation_when_its_rebuilds_finish()
    {
        var revoked = await StoreYesterdayAsync(null, Approve, Revoke);
        var schema = Services.GetRequiredService<ISchema>();
        await Database.UseSchemaAsync(35);
        await DropRevocationAsync(revoked.Id);

        await schema.PrepareAsync(default);
        await Services.FinishRebuildsAsync();

        ShouldBeSame(await LoadAsync(revoked.Id), revoked);
    }

    private Task RestoreAsync(bool isComplete) => ChangeRestoreAsync(async (rows, connection) =>
    {
        await rows.StartAsync(connection, default);
        await (isComplete
            ? rows.CompleteAsync(connection, new Dictionary<string, int>(StringComparer.Ordinal), default)
            : RestoreRows.LeaveIncompleteAsync(connection, isFinal: true, default));
    });

    private Task ChangeRestoreAsync(Func<RestoreRows, DbConnection, Task> change)
    {
        var database = Services.GetRequiredService<SqlDatabase>();
        return database.Requests.TransactionAsync(connection => change(new RestoreRows(database.Dialect), connection), default);
    }

    private async Task ShouldHaveStatusAsync(Approval approval, EffectiveStatus expected)
    {
        (await LoadAsync(approval.Id))!.EffectiveStatusAt(approval.UpdatedAt).ShouldBe(expected);
        var listed = await Reader.HistoryAsync(Olga, new HistoryFilter { EffectiveStatus = expected, Limit = 50 }, default);
        var item = listed.Items.ShouldHaveSingleItem();
        item.Id.ShouldBe(approval.Id);
        item.EffectiveStatusAt(approval.UpdatedAt).ShouldBe(expected);
    }

    private async Task DropRevocationAsync(Guid id)
    {
        var rows = await Database.QueryAsync($"SELECT state FROM approval_requests WHERE id = {Database.Literal(id)}");
        var state = JsonNode.Parse((string)rows[0][0]!)!.AsObject();
        state.Remove("revocation").ShouldBeTrue();
        await Database.QueryAsync($"UPDATE approval_requests SET state = '{state.ToJsonString()}' WHERE id = {Database.Literal(id)}");
    }

    private Task<Approval> StoreYesterdayAsync(long? validForMs, params ApprovalCommand[] commands) =>
        StoreYesterdayAsync(validForMs, windowEnd: null, commands);

    private async Task<Approval> StoreYesterdayAsync(long? validForMs, DateTimeOffset? windowEnd, ApprovalCommand[] commands)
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
            WindowEnd = windowEnd,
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
