using Approvals.Application.NamedPolicies;
using Approvals.Cluster.Tests.Support;
using Approvals.Domain.Allowances;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Person = Approvals.Cluster.Tests.Support.Person;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>Ten requests that were allowed come at once to two nodes, and one of these dies meanwhile (kill -9).</summary>
[Collection("Mortal nodes")]
[Trait("Tier", "Release")]
public sealed class AllowanceKillTests(MortalNodes nodes)
{
    private const int Uses = 10;

    private static readonly Person Ann = Person.Of("ann@company.com", "approver");
    private static readonly Person Auditor = Person.Of("audit@company.com", "auditor");

    [Fact]
    public async Task Ten_requests_use_an_allowance_of_ten_although_a_node_dies()
    {
        await PutPolicyAsync(nodes.Database);
        for (var round = 1; round <= Rounds.Of(2); round++)
        {
            var (victim, survivor) = await nodes.NextAsync();
            var folder = $"/srv/{round}";
            var path = "/api/approvals/" + (await MortalNodes.Service.PostAsync(survivor.Client, "/api/approvals", BodyOf(folder, "first"))).Text("id");
            (await Ann.PostAsync(survivor.Client, path + "/approve", new { allowance = new { uses = Uses, forMs = 600_000 } })).Status.ShouldBe(200);

            var calls = Enumerable.Range(0, Uses).Select(i => AskAsync(i % 2 == 0 ? [victim, survivor] : [survivor, victim], BodyOf(folder, $"text {i}"))).ToList();
            // In every second round, the first callers have their answers before the node dies.
            if (round % 2 == 0)
                await Task.WhenAny(calls);
            await victim.KillAsync();
            var answers = await Task.WhenAll(calls);

            answers.Select(answer => answer.Text("status")).ShouldAllBe(status => status == "approved");
            answers.Select(answer => answer.Text("id")).Distinct().Count().ShouldBe(Uses);
            foreach (var decision in answers.Select(answer => answer.Body!.Value.GetProperty("decision")))
                (decision.GetProperty("cause").GetString(), path.EndsWith(decision.GetProperty("allowance").GetString()!, StringComparison.Ordinal)).ShouldBe(("allowance", true));
            var rows = (await Auditor.GetAsync(survivor.Client, path + "/audit")).Body!.Value.GetProperty("items").EnumerateArray();
            rows.Count(row => row.GetProperty("type").GetString() == "allowance-used").ShouldBe(Uses);
            (await MortalNodes.Service.PostAsync(survivor.Client, "/api/approvals", BodyOf(folder, "one more"))).Text("status").ShouldBe("pending");
        }
    }

    private static object BodyOf(string folder, string text) => new { title = "Run write_file", policy = "tools", context = new { tool = "write_file", folder, text } };

    /// <summary>Repeats the request with its key, at the other node after each failure, until it is taken.</summary>
    private static async Task<Reply> AskAsync(HostProcess[] nodes, object body)
    {
        Reply? taken = null;
        var (key, attempt) = (Guid.NewGuid().ToString(), 0);
        await Eventually.Async(
            async () =>
            {
                try
                {
                    var answer = await MortalNodes.Service.PostAsync(nodes[attempt++ % nodes.Length].Client, "/api/approvals", body, key);
                    answer.Status.ShouldBeOneOf(200, 201, 409, 503);
                    taken = answer.Status is 200 or 201 ? answer : null;
                }
                catch (HttpRequestException)
                {
                    // The node is dead.
                }

                return taken is not null;
            },
            TimeSpan.FromSeconds(60),
            "a request was not taken");
        return taken!;
    }

    private static async Task PutPolicyAsync(string database)
    {
        await using var services = new ServiceCollection().AddStorage(new DatabaseOptions { Provider = "postgres", ConnectionString = database })
            .AddSingleton(new RequestDefaults()).AddSingleton(new MemoryAccessStore().NewCache()).AddSingleton<NamedPolicyService>().BuildServiceProvider();
        var document = new PolicyDocument { Requesters = ["service:agent"], Approvers = ["user:ann@company.com"], Allowance = new AllowanceSpec(["/tool", "/folder"], Uses, 3_600_000) };
        var operatorOfTests = new Caller(Principal.User("root@company.com"), [], Roles.Operator);
        (await services.GetRequiredService<NamedPolicyService>().PutAsync("tools", document, operatorOfTests, versions: null, isDryRun: false, default)).Policy.ShouldNotBeNull();
    }
}
