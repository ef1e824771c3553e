using Approvals.Actors.Audit;
using Approvals.Application.Audit;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Audit;

[Trait("Tier", "CI")]
public sealed class SqliteJournalViewTests : JournalViewContract
{
    protected override string WithoutGuards => "DROP TRIGGER IF EXISTS approval_audit_log_append_only; ";

    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();

    [Fact]
    public async Task Payload_with_invalid_UTF8_is_reported_as_modified()
    {
        var approval = await CommentedAsync();
        await TamperAsync("UPDATE approval_audit_log SET payload = replace(payload, 'hello', CAST(x'68ff6f' AS TEXT))");
        (await VerifyAsync()).Faults.ShouldBe([new ChainFault(approval.Id, "The payload of version 2 was modified.")]);
    }

    [Fact]
    public async Task Connection_string_may_contain_characters_that_are_special_in_HOCON()
    {
        await CommentedAsync();
        var copy = ((SqliteFile)Database).Path + " ${HOME} #ä+&;.db";
        await Database.QueryAsync($"VACUUM INTO '{copy}'");
        await using var services = new ServiceCollection().AddStorage(new DatabaseOptions { ConnectionString = copy }).AddJournalViewReader().BuildServiceProvider();
        (await services.GetRequiredService<IJournalRowReader>().ReadAsync(new HashSet<long> { 1, 2 }, default)).Count.ShouldBe(2);
    }
}
