using System.Data.Common;
using Approvals.Application.Gateway;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Services;
using Approvals.Storage;
using Approvals.Testing;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Approval = Approvals.Host.Tests.Support.Services.Approval;

namespace Approvals.Host.Tests.Access;

/// <summary>Covers <c>allowOverride</c>, <c>excludeOwner</c> and keys that an operator created.</summary>
public abstract class OperatorLimitTests(SharedServices services)
{
    private static readonly string[] OperatorRole = ["operator"];
    private static readonly object Approved = new { outcome = "approved", reason = "Outage" };

    private readonly string id = Guid.NewGuid().ToString("N");

    private Service Service => services.One;

    private User Olga => field ??= User.Of($"olga-{id}@example.com", ["operator", "approver"]);

    private User Ann => field ??= User.Approver($"ann-{id}@example.com");

    [Fact]
    public async Task Key_created_through_a_revoked_key_cannot_get_around_its_creators_run()
    {
        var (first, firstId) = await CreateKeyAsync(Olga, new { name = $"first-{id}", roles = OperatorRole });
        // The second key has the name of its creator, so following names alone would never end.
        var (second, _) = await CreateKeyAsync(first, new { name = $"first-{id}", roles = OperatorRole });
        var (third, _) = await CreateKeyAsync(second, new { name = $"third-{id}", roles = OperatorRole });
        (await Service.SendAsync(Olga, HttpMethod.Delete, $"/api/keys/{firstId}")).Expect(204);
        var (ci, _) = await CreateKeyAsync(Olga, new { name = $"ci-{id}", roles = new[] { "requester" } });
        var own = await Service.CreateAsync(ci, new { title = "Deploy", approvers = Names(Ann), initiator = $"user:{Olga.Name}" });
        var other = await Service.CreateAsync(ci, new { title = "Deploy", approvers = Names(Ann), initiator = "user:kim@example.com" });

        (await own.Post(third, "/override", Approved)).ExpectProblem(403, "self-approval");
        (await own.Post(third, "/replace", Replacement())).ExpectProblem(403, "self-approval");
        (await other.Post(third, "/replace", Replacement())).Expect(200);
        (await other.Post(third, "/override", Approved)).Expect(200).Cause.ShouldBe("override");

        await Eventually.Async(async () => (await Service.GetAsync(Ann, "/api/notifications")).Text.Contains("\"decided\""));
        (await other.Post(third, "/override", Approved)).Expect(200);
        (await other.Post(Olga, "/erase", new { reason = "Privacy" })).Expect(200);
        (await LoggedAsync(other)).ShouldBe(["request.approver-replaced", "request.overridden", "request.erased"]);
        (await LoggedAsync(own)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Policy_can_forbid_overrides_and_exclude_the_agents_owner()
    {
        var owner = User.Approver($"owner-{id}@example.com");
        string[] requesters = [$"service:agent-{id}"];
        var policy = new { requesters, approvers = Names(Ann, owner), allowOverride = false, excludeOwner = true };
        (await Service.SendAsync(Olga, HttpMethod.Put, $"/api/policies/strict-{id}", policy)).Expect(201);
        var key = new { name = $"agent-{id}", roles = new[] { "requester" }, agent = new { owner = $"user:{owner.Name}" } };
        var (agent, _) = await CreateKeyAsync(Olga, key);
        var request = await Service.CreateAsync(agent, new { title = "Drop the table" });

        (await request.Post(Olga, "/override", Approved)).ExpectProblem(403, "policy-violation");
        (await request.Post(Olga, "/replace", Replacement())).ExpectProblem(403, "policy-violation");
        (await request.Approve(owner)).ExpectProblem(403, "self-approval");
        (await Service.GetAsync(owner, "/api/approvals/pending?mine=true")).Expect(200).Text.ShouldNotContain(request.Id);
        (await request.Approve(Ann)).Expect(200).Json.GetProperty("allowOverride").GetBoolean().ShouldBeFalse();
    }

    [Fact]
    public async Task Client_cannot_create_an_administration_request()
    {
        var draft = new { title = "Change policy", approvers = Names(Ann), administration = new { digest = "0" } };

        (await Service.PostAsync(User.Of($"kim-{id}", ["requester"]), "/api/approvals", draft)).ExpectProblem(400, "invalid-request");
    }

    [Fact]
    public async Task Outbox_logs_an_override_and_an_erasure_whose_node_stopped_after_the_commit()
    {
        var request = await Service.CreateAsync(User.Of($"kim-{id}", ["requester"]), new { title = "Deploy", approvers = Names(Ann) });
        var gateway = Service.Services.GetRequiredService<IApprovalGateway>();
        var caller = new Caller(Principal.User(Olga.Name), [], Roles.Operator);
        var call = new OperatorCall();
        var target = Guid.Parse(request.Id);

        await gateway.AskAsync(target, new ApprovalCommand.Override(caller, Outcome.Approved, "-") { Call = call }, default);
        await Eventually.Async(async () => (await LoggedAsync(request)).Count == 1);
        await gateway.AskAsync(target, new ApprovalCommand.Erase(caller, "-") { Call = call }, default);
        await Eventually.Async(async () => (await LoggedAsync(request)).Count == 2);

        (await LoggedAsync(request)).ShouldBe(["request.overridden", "request.erased"]);
    }

    private static string[] Names(params User[] users) => [.. users.Select(user => $"user:{user.Name}")];

    private async Task<IReadOnlyList<string>> LoggedAsync(Approval request)
    {
        var database = Service.Services.GetRequiredService<DatabaseOptions>();
        await using DbConnection connection = database.Provider == "sqlite"
            ? new SqliteConnection(database.ConnectionString + ";Pooling=False")
            : new NpgsqlConnection(database.ConnectionString + ";Pooling=false");
        const string Sql = "SELECT type FROM admin_log WHERE subject = @subject ORDER BY position";
        return [.. await connection.QueryAsync<string>(Sql, new { subject = $"request:{request.Id}" })];
    }

    private object Replacement() => new { from = $"user:{Ann.Name}", to = $"user:bob-{id}@example.com" };

    private async Task<(User Holder, string Id)> CreateKeyAsync(User creator, object key)
    {
        var created = (await Service.PostAsync(creator, "/api/keys", key)).Expect(201);
        return (new User(created.String("name"), created.String("key")), created.String("id"));
    }
}
