using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Storage.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresStatementTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(56);

    private readonly PostgresBatchStatements statements = new();

    [Fact]
    public async Task Each_statement_is_valid_and_does_nothing_without_entries()
    {
        await using var database = await PostgresDatabaseOf.EmptyAsync();
        await using var connection = new NpgsqlConnection(database.ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        foreach (var statement in statements.All)
        {
            await using var batch = new NpgsqlBatch(connection) { BatchCommands = { statement.Command } };
            await batch.PrepareAsync();
            await using var reader = await batch.ExecuteReaderAsync();
            (await reader.ReadAsync()).ShouldBe(statement.ReturnsVerdict);
            if (statement.ReturnsVerdict)
                reader.GetFieldValue<bool[]>(1).ShouldBeEmpty();
        }
    }

    [Fact]
    public void Batch_runs_only_the_needed_statements_and_each_has_its_entries_in_order_of_id()
    {
        var created = Enumerable.Range(0, 3).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), Now)).ToList();
        Needed(created).ShouldBe([4]);
        statements.All[4].Entries.Select(pending => pending.Entry.Id).ShouldBe(created.Select(entry => entry.Id).Order());

        var votes = created.ConvertAll(entry => CommandSteps.Next(entry.After, Now, Some.Approve(Some.Ann)));
        Needed([.. votes.AsEnumerable().Reverse()]).ShouldBe([2]);
        statements.All[2].Entries.Select(pending => pending.Entry.Id).ShouldBe(created.Select(entry => entry.Id).Order());

        Needed([CommandSteps.Check(created[0].After)]).ShouldBe([0, 5]);
        Needed([CommandSteps.Next(Voted(created[0]), Now, Some.Retract(Some.Ann)), votes[1]]).ShouldBe([2, 3]);
        statements.All[3].Entries.ShouldHaveSingleItem().Entry.Id.ShouldBe(created[0].Id);

        var cancelled = CommandSteps.Next(created[0].After, Now, Some.Cancel()).After;
        Needed([CommandSteps.Next(cancelled, Now, new ApprovalCommand.Erase(Some.Operator, "Requested"))]).ShouldBe([2, 3, 7]);
    }

    private static Approval Voted(JournalEntry create) => CommandSteps.Next(create.After, Now, Some.Approve(Some.Ann)).After;

    private IEnumerable<int> Needed(IReadOnlyList<JournalEntry> entries)
    {
        statements.Fill([.. entries.Select(entry => new PendingEntry(entry, default))]);
        return Enumerable.Range(0, statements.All.Count).Where(i => statements.All[i].Entries.Count > 0);
    }
}
