using System.Globalization;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Tests.Reading;
using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

/// <summary>A few hundred approvals with random commands: their read model follows from the journal, row by row.</summary>
public abstract class ReadModelContract : SeededDatabase
{
    /// <summary>What somebody did to the read model, and the table that the check has to name. Each is about another approval.</summary>
    private static readonly (string Damage, string Table)[] Damages =
    [
        ("UPDATE approval_requests SET title = 'other' WHERE id = {0}", "approval_requests"),
        ("UPDATE approval_requests SET state = replace(state, '\"headHash\":', '\"escalationLevel\":10,\"headHash\":') WHERE id = {0}",
            "approval_requests"),
        ("UPDATE approval_assignees SET open = NOT open WHERE approval_id = {0}", "approval_assignees"),
        ("DELETE FROM approval_assignees WHERE approval_id = {0}", "approval_assignees"),
        ("INSERT INTO approval_votes (principal, approval_id, verdict, at) SELECT 'user:nobody', id, 'approve', created_at FROM approval_requests WHERE id = {0}", "approval_votes"),
        ("DELETE FROM approval_search WHERE approval_id = {0}", "approval_search"),
        ("INSERT INTO approval_wakeups (approval_id, kind, due_at, shard) SELECT id, 1, created_at, 0 FROM approval_requests WHERE id = {0}", "approval_wakeups"),
        ("INSERT INTO approval_allowances (approval_id, call, until, uses_left) SELECT id, 'any', created_at, 1 FROM approval_requests WHERE id = {0}", "approval_allowances"),
        ("DELETE FROM approval_requests WHERE id = {0}", "approval_requests"),
    ];

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Check_finds_each_damage_and_the_rebuild_restores_every_row()
    {
        var differences = new List<ReadModelDifference>();
        (await ReadModel.RunAsync(Services, isCheck: true, differences.Add, (_, _) => { }, default)).ShouldBe(new ReadModelResult(Scenarios.Count, 0, 0));
        var before = await RowsAsync();
        var damaged = Approvals.Take(Damages.Length).Select(approval => approval.Id).ToList();
        for (var i = 0; i < Damages.Length; i++)
            await Database.QueryAsync(string.Format(CultureInfo.InvariantCulture, Damages[i].Damage, Database.Literal(damaged[i])));

        await ReadModel.RunAsync(Services, isCheck: true, differences.Add, (_, _) => { }, default);
        differences.Select(found => found.ApprovalId).ShouldBe(damaged, ignoreOrder: true);
        for (var i = 0; i < Damages.Length; i++)
            differences.Single(found => found.ApprovalId == damaged[i]).Tables.ShouldContain(Damages[i].Table);

        (await ReadModel.RunAsync(Services, isCheck: false, _ => { }, (_, _) => { }, default)).Different.ShouldBe(Damages.Length);
        (await RowsAsync()).ShouldBe(before);
    }

    private async Task<string> RowsAsync()
    {
        var rows = new List<string>();
        foreach (var table in new[] { "approval_requests", "approval_assignees", "approval_votes", "approval_wakeups", "approval_allowances", "approval_search" })
        {
            rows.AddRange((await Database.QueryAsync($"SELECT * FROM {table}"))
                .Select(row => $"{table}: {string.Join('|', row.Select(value => value is Array list ? string.Join(' ', list.Cast<object>()) : Convert.ToString(value, CultureInfo.InvariantCulture)))}"));
        }

        return string.Join('\n', rows.Order(StringComparer.Ordinal));
    }
}
