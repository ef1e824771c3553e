using System.Net;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Data.Sqlite;

namespace Approvals.Host.Tests.Audit;

/// <summary>Somebody changes an approval in the database, but not its journal. The service neither calls it verified any more, nor signs what it says.</summary>
[Trait("Tier", "CI")]
public sealed class ChangedStateTests(ChangedStateTests.SharedService shared) : IClassFixture<ChangedStateTests.SharedService>
{
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Ann = User.Of("ann@example.com", ["approver"]);

    private readonly Service service = shared.Service;

    [MatrixTheory(2)]
    [InlineData("state", "\"outcome\":\"approved\"", "\"outcome\":\"rejected\"", "The approval's decision does not match the audit log.")]
    [InlineData("state", "Looks fine", "Looks bad", "The approval's stored state does not match its events. Fields that differ: votes.")]
    [InlineData("request", "Deploy", "Destroy", "The approval's stored state does not match its events. Fields that differ: title.")]
    [InlineData("request", "4711", "4712", "The approval's stored state does not match its events. Fields that differ: context.")]
    public async Task Approval_that_was_changed_in_the_database_is_not_called_verified_and_gets_no_receipt(string column, string before, string after, string difference)
    {
        var approval = await AskAsync();
        (await approval.Approve(Ann, new { comment = "Looks fine" })).Expect(200);
        await ShouldShowAsync(approval, "Chain verified", hidden: "Verification failed");
        (await approval.Get(Ann, "/receipt")).Expect(200);

        await ExecuteAsync($"UPDATE approval_requests SET {column} = replace({column}, '{before}', '{after}') WHERE id = '{approval.Id}'");

        (await approval.Get(Ann)).Text.ShouldContain(after);
        await ShouldShowAsync(approval, "Verification failed: " + difference, hidden: "Chain verified");
        var refused = await approval.Get(Ann, "/receipt");
        refused.ExpectProblem(409, "not-verified");
        refused.String("detail").ShouldEndWith(difference);
    }

    [Fact]
    public async Task Approval_that_was_put_back_to_an_earlier_state_is_not_called_verified()
    {
        var approval = await AskAsync();
        await ExecuteAsync("CREATE TABLE earlier AS SELECT id, state FROM approval_requests");
        (await approval.Approve(Ann)).Expect(200);
        await ExecuteAsync($"UPDATE approval_requests SET state = (SELECT state FROM earlier WHERE id = '{approval.Id}') WHERE id = '{approval.Id}'");

        (await approval.Get(Ann)).String("status").ShouldBe("pending");
        await ShouldShowAsync(approval, "Verification failed: The audit log has events after the approval's current version.", hidden: "Chain verified");
    }

    private Task<Approval> AskAsync() => service.CreateAsync(Ci, new { title = "Deploy", context = new { build = 4711 }, approvers = new[] { "user:" + Ann.Name } });

    private async Task ShouldShowAsync(Approval approval, string text, string hidden)
    {
        foreach (var path in new[] { $"/approvals/{approval.Id}", $"/approvals/{approval.Id}/timeline" })
        {
            var page = WebUtility.HtmlDecode((await service.GetAsync(Ann, path)).Expect(200).Text);
            page.ShouldContain(text, Case.Sensitive, path);
            page.ShouldNotContain(hidden, Case.Sensitive, path);
        }
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var connection = new SqliteConnection(shared.Database);
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>One service for all tests of this class, because each changes only its own approval.</summary>
    public sealed class SharedService : IAsyncLifetime
    {
        private readonly string directory = Directory.CreateTempSubdirectory("approvals-changed-").FullName;

        public Service Service { get; private set; } = null!;

        public string Database => $"Data Source={Path.Combine(directory, "approvals.db")};Pooling=false";

        public Task InitializeAsync()
        {
            Service = new Service("sqlite", Database);
            return Task.CompletedTask;
        }

        public async Task DisposeAsync()
        {
            await Service.DisposeAsync();
            Directory.Delete(directory, recursive: true);
        }
    }
}
