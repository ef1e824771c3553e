using System.Reflection;
using Approvals.Application.Journal;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>A policy with another environment starts its requests in other groups, which know nothing about its earlier requests.</summary>
[Trait("Tier", "CI")]
public abstract class EnvironmentChangeTests(EnvironmentChangeTests.Server server)
{
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);

    private readonly string policy = $"moved{Guid.NewGuid():N}"[..16];

    private Service Node => server.Node;

    [Theory]
    [InlineData(null, "production")]
    [InlineData("production", null)]
    [InlineData("staging", "production")]
    public async Task Change_is_refused_until_the_run_has_reported_its_result(string? from, string? to)
    {
        (await PutAsync(from)).Expect(201);
        var running = await ApprovedAsync();
        (await StartAsync(running)).Expect(200);
        var batch = new { policies = new Dictionary<string, object> { [policy] = DocumentOf(to) } };

        var refusal = (await PutAsync(to)).Expect(409);

        refusal.String("code").ShouldBe("change-refused");
        refusal.String("detail").ShouldContain(running);
        (await Node.SendAsync(Root, HttpMethod.Put, "/api/policies", batch)).Expect(409).String("code").ShouldBe("change-refused");
        (await PutAsync(from)).Expect(200);
        (await Node.SendAsync(Root, HttpMethod.Delete, $"/api/policies/{policy}")).Expect(204);
        (await PutAsync(to)).Expect(409);
        await ReportAsync(running);
        (await PutAsync(to)).Expect(201);
        (await Node.GetAsync(Ci, $"/api/approvals/{running}")).String("effectiveStatus").ShouldBe("approved");
    }

    [Fact]
    public async Task Run_of_another_policy_refuses_the_change_only_in_a_shared_group()
    {
        var other = policy + "-other";
        (await PutAsync("production")).Expect(201);
        (await PutAsync("production", other)).Expect(201);
        await ApprovedAsync();
        (await StartAsync(await ApprovedAsync(other, concurrency: other))).Expect(200);
        var shared = await ApprovedAsync(other);
        (await StartAsync(shared)).Expect(200);

        (await PutAsync("staging")).Expect(409);
        await ReportAsync(shared);
        (await PutAsync("staging")).Expect(200);
    }

    [Fact]
    public async Task Erasure_of_a_running_request_does_not_permit_the_change()
    {
        (await PutAsync(null)).Expect(201);
        var running = await ApprovedAsync();
        (await StartAsync(running)).Expect(200);

        (await Node.PostAsync(Root, $"/api/approvals/{running}/erase", new { reason = "Privacy" })).Expect(200);

        (await PutAsync("production")).Expect(409);
    }

    [Theory]
    [InlineData("freezes", "environments", "production")]
    [InlineData("freeze-schedules", "environments", "production")]
    [InlineData("freezes", "services", null)]
    public async Task Policy_cannot_escape_a_freeze_through_a_change(string kind, string field, string? to)
    {
        (await PutAsync(policy)).Expect(201);
        var terms = new Dictionary<string, object> { ["reason"] = "Incident", [field] = new[] { policy } };
        if (kind == "freeze-schedules")
        {
            terms["timeZone"] = "UTC";
            terms["weekly"] = new[] { new { from = "fri 16:00", until = "mon 08:00" } };
        }

        var id = (await Node.PostAsync(Root, $"/api/{kind}", terms)).Expect(201).String("id");

        (await PutAsync(to)).Expect(409).String("code").ShouldBe("change-refused");
        (await PutAsync(policy)).Expect(200);
        (await Node.SendAsync(Root, HttpMethod.Delete, $"/api/{kind}/{id}")).Expect(204);
        (await PutAsync(to)).Expect(200);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Freeze_of_the_new_environment_holds_earlier_requests_without_a_group(bool isFrozenFirst)
    {
        (await PutAsync(policy, policy + "-other")).Expect(201);
        (await PutAsync(null)).Expect(201);
        var approved = await ApproveAsync(await AskAsync(policy, concurrency: null));
        var freeze = isFrozenFirst ? await FreezeAsync() : null;
        var pending = await AskAsync(policy, concurrency: null);

        (await PutAsync(policy)).Expect(200);
        freeze ??= await FreezeAsync();

        (await StartAsync(approved)).Expect(408).String("code").ShouldBe("frozen");
        (await Node.PostAsync(Ann, $"/api/approvals/{pending}/approve")).Expect(200).String("status").ShouldBe("pending");
        (await Node.SendAsync(Root, HttpMethod.Delete, $"/api/freezes/{freeze}")).Expect(204);
        (await StartAsync(approved)).Expect(200);

        async Task<string> FreezeAsync()
        {
            var terms = new { reason = "Outage", environments = new[] { policy } };
            return (await Node.PostAsync(Root, "/api/freezes", terms)).Expect(201).String("id");
        }
    }

    [Fact]
    public async Task Earlier_requests_with_a_group_cannot_start_or_replay_even_if_the_change_is_reverted()
    {
        (await PutAsync(null)).Expect(201);
        var replayed = await ApprovedAsync();
        (await Node.PostAsync(Ci, $"/api/approvals/{replayed}/start", new { claim = false })).Expect(200);
        var unused = await ApprovedAsync();
        var pending = await AskAsync(policy, policy);
        var ungrouped = await AskAsync(policy, concurrency: null);
        (await CountAsync()).ShouldBe(3);

        (await PutAsync("production")).Expect(200);

        (await CountAsync()).ShouldBe(0);
        (await StartAsync(pending)).Expect(409).String("code").ShouldBe("superseded");
        (await StartAsync(unused)).Expect(409).String("detail").ShouldContain("environment changed");
        (await Node.PostAsync(Ci, $"/api/approvals/{replayed}/start", new { claim = false })).Expect(409);
        (await Node.GetAsync(Ci, $"/api/approvals/{replayed}")).String("effectiveStatus").ShouldBe("revoked");
        var listed = await Node.GetAsync(Root, $"/api/approvals/history?effectiveStatus=revoked&policy={policy}");
        var item = listed.Expect(200).Json.GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        (item.GetProperty("id").GetString(), item.GetProperty("effectiveStatus").GetString()).ShouldBe((unused, "revoked"));
        (await StartAsync(await ApproveAsync(ungrouped))).Expect(200);

        (await PutAsync(null)).Expect(200);
        (await StartAsync(unused)).Expect(409);
        (await StartAsync(await ApprovedAsync())).Expect(200);
    }

    [Fact]
    public async Task Stopped_request_does_not_make_an_older_commit_of_another_policy_an_old_build()
    {
        var automatic = policy + "-auto";
        var always = new { environment = "production", autoApprove = new { path = "/build", op = "eq", value = 1 } };
        (await Node.SendAsync(Root, HttpMethod.Put, $"/api/policies/{automatic}", always)).Expect(201);
        (await PutAsync("production")).Expect(201);
        await AskAsync(policy, policy, commit: 2);
        var older = await AskAsync(automatic, policy, commit: 1);
        (await StartAsync(older)).Expect(409);

        (await PutAsync("staging")).Expect(200);

        (await StartAsync(older)).Expect(200);
    }

    [Fact]
    public async Task Start_that_was_decided_before_the_change_is_decided_again()
    {
        (await PutAsync(null)).Expect(201);
        var id = await ApprovedAsync();
        server.BeforeNextStart = async () => (await PutAsync("production")).Expect(200);

        (await StartAsync(id)).Expect(409).String("code").ShouldBe("superseded");

        server.BeforeNextStart.ShouldBeNull();
    }

    private static object DocumentOf(string? environment) => new { environment, approvers = (string[])[$"user:{Ann.Name}"] };

    private Task<Reply> PutAsync(string? environment, string? name = null) =>
        Node.SendAsync(Root, HttpMethod.Put, $"/api/policies/{name ?? policy}", DocumentOf(environment));

    private Task<int> CountAsync() =>
        Node.Services.GetRequiredService<Application.NamedPolicies.IEnvironmentChanges>().CountOpenRequestsAsync(policy, default);

    private async Task<string> AskAsync(string name, string? concurrency, int? commit = null)
    {
        var source = commit is null ? null : Sources.At(commit.Value);
        var body = new { title = "Deploy", policy = name, concurrency, context = new { build = 1 }, source };
        return (await Node.PostAsync(Ci, "/api/approvals", body)).Expect(201).String("id");
    }

    private async Task<string> ApproveAsync(string id) =>
        (await Node.PostAsync(Ann, $"/api/approvals/{id}/approve")).Expect(200).String("id");

    private async Task<string> ApprovedAsync(string? name = null, string? concurrency = null) =>
        await ApproveAsync(await AskAsync(name ?? policy, concurrency ?? policy));

    private Task<Reply> StartAsync(string id) =>
        Node.SendAsync(Ci, HttpMethod.Post, $"/api/approvals/{id}/start", new { reportsResult = true }, ("Idempotency-Key", id));

    private async Task ReportAsync(string id) =>
        (await Node.PostAsync(Ci, $"/api/approvals/{id}/result", new { outcome = "succeeded" })).Expect(200);

    public sealed class OnPostgres(PostgresServer server) : EnvironmentChangeTests(server), IClassFixture<PostgresServer>;

    public sealed class OnSqlite(SqliteServer server) : EnvironmentChangeTests(server), IClassFixture<SqliteServer>;

    public sealed class PostgresServer() : Server("postgres");

    public sealed class SqliteServer() : Server("sqlite");

    public abstract class Server(string provider) : IAsyncLifetime
    {
        public Service Node { get; private set; } = null!;

        /// <summary>Runs once, after an entity has decided a start and before the database receives it.</summary>
        public Func<Task>? BeforeNextStart { get; set; }

        public async Task InitializeAsync() =>
            Node = new Service(provider, provider == "sqlite" ? null : await PreparedDatabase.OnPostgresAsync())
            {
                ChangeServices = services => services.Decorate<IJournal>(journal => DelayingJournal.Around(journal, this)),
            };

        public async Task DisposeAsync() => await Node.DisposeAsync();
    }

    public class DelayingJournal : DispatchProxy
    {
        private IJournal journal = null!;
        private Server server = null!;

        public static IJournal Around(IJournal journal, Server server)
        {
            var proxy = Create<IJournal, DelayingJournal>();
            ((DelayingJournal)proxy).journal = journal;
            ((DelayingJournal)proxy).server = server;
            return proxy;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            args is [JournalEntry { Start: not null } entry, CancellationToken token] && server.BeforeNextStart is { } action
                ? AppendAfterAsync(action, entry, token)
                : targetMethod!.Invoke(journal, args);

        private async Task<AppendResult> AppendAfterAsync(Func<Task> action, JournalEntry entry, CancellationToken token)
        {
            server.BeforeNextStart = null;
            await action();
            return await journal.AppendAsync(entry, token);
        }
    }
}
