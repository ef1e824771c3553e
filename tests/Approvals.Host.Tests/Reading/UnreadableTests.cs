using Approvals.Host.Tests.Support.Services;
using Microsoft.Data.Sqlite;

namespace Approvals.Host.Tests.Reading;

/// <summary>One approval whose state this version cannot read. Every list shows that it exists, and shows the others as usual.</summary>
[Trait("Tier", "CI")]
public sealed class UnreadableTests : IAsyncLifetime
{
    private const string Explanation = "This server version cannot read this request";

    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Ann = User.Of("ann@example.com", ["approver"]);

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-unreadable-").FullName;
    private Service service = null!;

    private string Database => $"Data Source={Path.Combine(directory, "approvals.db")};Pooling=false";

    public Task InitializeAsync()
    {
        service = new Service("sqlite", Database);
        return Task.CompletedTask;
    }

    public async Task DisposeAsync()
    {
        await service.DisposeAsync();
        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public async Task Pending_lists_show_an_approval_that_cannot_be_read()
    {
        var (readable, unreadable) = (await CreateAsync("Sound"), await CreateAsync("Newer"));
        await MakeUnreadableAsync(unreadable);
        var page = (await service.GetAsync(Ann, "/api/approvals/pending?mine=true")).Expect(200).Json;
        page.GetProperty("items").EnumerateArray().ShouldHaveSingleItem().GetProperty("id").GetString().ShouldBe(readable.Id);
        var named = page.GetProperty("unreadable").EnumerateArray().ShouldHaveSingleItem();
        (named.GetProperty("id").GetString(), named.GetProperty("title").GetString(), named.GetProperty("status").GetString(), named.GetProperty("version").GetInt32())
            .ShouldBe((unreadable.Id, "Newer", "pending", 1));
        await ShouldShowBothAsync("/", "/embed/inbox", $"/?ids={readable.Id},{unreadable.Id}");
        (await unreadable.Get(Ann)).ExpectProblem(503, "unavailable");
    }

    [Fact]
    public async Task History_shows_an_approval_that_cannot_be_read()
    {
        var (readable, unreadable) = (await CreateAsync("Sound"), await CreateAsync("Newer"));
        (await readable.Approve(Ann)).Expect(200);
        (await unreadable.Approve(Ann)).Expect(200);
        await MakeUnreadableAsync(unreadable);
        var page = (await service.GetAsync(Ann, "/api/approvals/history")).Expect(200).Json;
        page.GetProperty("items").EnumerateArray().ShouldHaveSingleItem().GetProperty("id").GetString().ShouldBe(readable.Id);
        page.GetProperty("unreadable").EnumerateArray().ShouldHaveSingleItem().GetProperty("id").GetString().ShouldBe(unreadable.Id);
        await ShouldShowBothAsync("/history", $"/history?ids={readable.Id},{unreadable.Id}", "/?status=approved");
        var lines = (await service.GetAsync(Ann, "/history.csv")).Expect(200).Text.Split("\r\n", StringSplitOptions.RemoveEmptyEntries);
        lines.Length.ShouldBe(3);
        lines[2].ShouldStartWith($"\"{unreadable.Id}\",\"Newer\",\"approved\",");
        lines[2].Count(character => character == ',').ShouldBe(lines[0].Count(character => character == ','));
    }

    private Task<Approval> CreateAsync(string title) => service.CreateAsync(Ci, new { title, approvers = new[] { "user:" + Ann.Name } });

    private async Task ShouldShowBothAsync(params string[] paths)
    {
        foreach (var path in paths)
        {
            var page = (await service.GetAsync(Ann, path)).Expect(200).Text;
            page.ShouldContain("Sound", Case.Sensitive, path);
            page.ShouldContain("Newer", Case.Sensitive, path);
            page.ShouldContain(Explanation, Case.Sensitive, path);
        }
    }

    private async Task MakeUnreadableAsync(Approval approval)
    {
        await using var connection = new SqliteConnection(Database);
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = "UPDATE approval_requests SET state = '{\"version\":\"of a newer service\"}' WHERE id = $id";
        command.Parameters.AddWithValue("$id", approval.Id);
        (await command.ExecuteNonQueryAsync()).ShouldBe(1);
    }
}
