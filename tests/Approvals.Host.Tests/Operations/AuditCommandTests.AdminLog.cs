using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Audit;
using Approvals.Domain.Principals;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Operations;

public abstract partial class AuditCommandTests
{
    [Fact]
    public async Task Audit_verify_finds_an_administration_entry_that_was_changed_removed_or_reordered()
    {
        await AppendEntriesAsync(4);
        await SignRootAsync();
        (await RunAsync("verify")).Code.ShouldBe(0);
        await ExecuteAsync("CREATE TABLE original AS SELECT * FROM admin_log");
        const string Swap = "UPDATE admin_log SET position = -position WHERE position IN (2, 3); "
            + "UPDATE admin_log SET position = 5 + position WHERE position < 0";
        (string Tampering, string Fault)[] each =
        [
            ("UPDATE admin_log SET payload = replace(payload, 'bob', 'eve') WHERE position = 2", "The payload of entry 2"),
            ("UPDATE admin_log SET actor = 'user:eve' WHERE position = 2", "The actor or subject of entry 2"),
            ("UPDATE admin_log SET type = 'group.created' WHERE position = 2", "Entry 2 of the administration log does not match"),
            ("DELETE FROM admin_log WHERE position = 2", "Entry 2 of the administration log is missing."),
            (Swap, "The hash of entry 2"),
            ("DELETE FROM admin_log WHERE position > 2", "root 1 The administration log up to entry 4 does not match what was signed."),
            ("DELETE FROM admin_log", "root 1 The administration log up to entry 4"),
        ];
        foreach (var (tampering, fault) in each)
        {
            await ExecuteAsync(tampering);
            var (code, text) = await RunAsync("verify");
            code.ShouldBe(3, tampering);
            text.ShouldContain(fault);
            await ExecuteAsync("DELETE FROM admin_log; INSERT INTO admin_log SELECT * FROM original");
        }

        await ExecuteAsync("DELETE FROM admin_log");
        await AppendEntriesAsync(5);
        (await RunAsync("verify")).Text.ShouldStartWith("root 1 The administration log up to entry 4");
    }

    [Fact]
    public async Task Export_has_the_administration_log_in_the_format_of_events_and_reveals_its_truncation()
    {
        await AppendEntriesAsync(3);
        var lines = await ExportAsync();
        var admin = lines.FindAll(line => line.TryGetProperty("log", out _));
        admin.Select(line => line.GetProperty("version").GetInt32()).ShouldBe([1, 2, 3]);
        admin[0].EnumerateObject().Select(field => field.Name).ShouldBe([.. lines[0].EnumerateObject().Select(field => field.Name), "log"]);
        var file = Path.Combine(directory, "hashes.jsonl");
        await File.WriteAllTextAsync(file, (await RunAsync("export", "--hashes")).Text);
        (await File.ReadAllTextAsync(file)).ShouldNotContain("bob");
        (await RunAsync("verify", "--roots", file)).Code.ShouldBe(0);

        await ExecuteAsync("DELETE FROM admin_log WHERE position = 3");

        (await RunAsync("verify", "--roots", file)).Text.ShouldStartWith("admin Entry 3 of the administration log is in the export");
    }

    [Fact]
    public async Task Incremental_exports_have_every_entry_once_and_continue_after_any_line()
    {
        await AppendEntriesAsync(2);
        var feed = await ExportAsync("--after", "0");
        (await ExportAsync("--after", CursorOf(feed[^1]))).ShouldBeEmpty();
        await AppendEntriesAsync(1);
        feed.AddRange(await ExportAsync("--after", CursorOf(feed[^1])));
        await StoreApprovalAsync(services, TwoComments);
        await AppendEntriesAsync(1);
        var latest = await ExportAsync("--after", CursorOf(feed[^1]));

        HashesOf([.. feed, .. latest]).ShouldBe(HashesOf(await ExportAsync()), ignoreOrder: true);
        HashesOf(await ExportAsync("--after", CursorOf(latest[0]))).ShouldBe(HashesOf(latest.Skip(1)));
        foreach (var invalid in (string[][])[["x"], ["1:2:3"], ["1:"], ["0", "--hashes"]])
            (await InvokeAsync(["export", "--after", .. invalid])).Code.ShouldBe(2, invalid[0]);
        var (code, _, errors) = await InvokeAsync("export", "--after", "0:5");
        code.ShouldBe(1);
        errors.ShouldStartWith("Position 0:5 is beyond the end of the audit log.");

        static string CursorOf(JsonElement line) => line.GetProperty("cursor").GetString()!;

        static string?[] HashesOf(IEnumerable<JsonElement> lines) => [.. lines.Select(line => line.GetProperty("hash").GetString())];
    }

    [Fact]
    public async Task Administration_log_is_filtered_and_paged_newest_first()
    {
        await AppendEntriesAsync(3);
        await services.GetRequiredService<IAdminLog>().AppendAsync(
            new AdminCall(Principal.User("ann")), [new AdminChange("key.revoked", "service:ci", null, null)], null, default);
        var reader = services.GetRequiredService<IAdminLogReader>();
        var all = new AdminLogFilter(10);

        (await reader.ListAsync(all with { Limit = 3 }, default)).Next.ShouldBe(2);
        (await reader.ListAsync(all with { Limit = 4 }, default)).Next.ShouldBeNull();
        (await PositionsAsync(all with { Before = 3 })).ShouldBe([2, 1]);
        (await PositionsAsync(all with { Actor = Principal.User("ann"), From = Past })).ShouldBe([4]);
        (await PositionsAsync(all with { To = Past })).ShouldBeEmpty();
        (await PositionsAsync(all with { Type = "key" })).ShouldBe([4]);
        (await PositionsAsync(all with { Type = "group.member-added" })).ShouldBe([3, 2, 1]);
        (await PositionsAsync(all with { Type = "%" })).ShouldBeEmpty();
        (await PositionsAsync(all with { Subject = "user:bob" })).ShouldBe([3, 2, 1]);
        (await PositionsAsync(all with { Subject = "user:bo" })).ShouldBeEmpty();
        (await PositionsAsync(all with { Subject = "service:ci" })).ShouldBe([4]);

        async Task<long[]> PositionsAsync(AdminLogFilter filter) =>
            [.. (await reader.ListAsync(filter, default)).Rows.Select(row => row.Position)];
    }

    [Fact]
    public async Task Audit_commands_read_a_database_that_predates_the_administration_log()
    {
        await ExecuteAsync("DROP TABLE admin_log");

        (await RunAsync("verify")).Code.ShouldBe(0);
        (await ExportAsync("--after", "0")).Count.ShouldBe(18);
    }

    private async Task<List<JsonElement>> ExportAsync(params string[] options)
    {
        var (code, text) = await RunAsync(["export", .. options]);
        code.ShouldBe(0);
        return [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line))];
    }

    private Task AppendEntriesAsync(int count)
    {
        var changes = Enumerable.Range(0, count)
            .Select(number => new AdminChange("group.member-added", $"group:g{number}", null, new JsonObject { ["member"] = "user:bob" }));
        return services.GetRequiredService<IAdminLog>().AppendAsync(new AdminCall(Principal.User("olivia")), [.. changes], null, default);
    }
}
