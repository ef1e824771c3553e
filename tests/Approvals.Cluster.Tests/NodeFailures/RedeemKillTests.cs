using Approvals.Application.NamedPolicies;
using Approvals.Cluster.Tests.Support;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Person = Approvals.Cluster.Tests.Support.Person;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>Many callers redeem one approval on two nodes, and one of these dies meanwhile (kill -9).</summary>
[Collection("Mortal nodes")]
public sealed class RedeemKillTests(MortalNodes nodes)
{
    private static readonly Person Ann = Person.Of("ann@company.com", "approver");
    private static readonly Person Auditor = Person.Of("audit@company.com", "auditor");
    private static readonly string[] Audiences = ["vault", "aws"];

    [Fact]
    public async Task Twenty_redemptions_at_once_give_one_token_for_each_audience_although_a_node_dies()
    {
        await PutPolicyAsync(nodes.Database);
        for (var round = 1; round <= Rounds.Of(2); round++)
        {
            var (victim, survivor) = await nodes.NextAsync();
            var path = "/api/approvals/" + (await MortalNodes.Service.PostAsync(survivor.Client, "/api/approvals", new { title = "Deploy", policy = "deploy" })).Text("id");
            (await Ann.PostAsync(survivor.Client, path + "/approve")).Status.ShouldBe(200);

            var calls = Enumerable.Range(0, 20).Select(i => RedeemAsync(i % 2 == 0 ? [victim, survivor] : [survivor, victim], path, Audiences[i / 10])).ToList();
            // In every second round, the first callers have their answers before the node dies.
            if (round % 2 == 0)
                await Task.WhenAny(calls);
            await victim.KillAsync();
            var tokens = await Task.WhenAll(calls);

            tokens.Distinct().Select(token => token.Audience).ShouldBe(Audiences, ignoreOrder: true);
            var rows = (await Auditor.GetAsync(survivor.Client, path + "/audit")).Body!.Value.GetProperty("items").EnumerateArray();
            rows.Count(row => row.GetProperty("type").GetString() == "redeemed").ShouldBe(Audiences.Length);
        }
    }

    /// <summary>Repeats the call, at the other node after each failure, until there is a token.</summary>
    private static async Task<(string Audience, string Token)> RedeemAsync(HostProcess[] nodes, string path, string audience)
    {
        string? token = null;
        var attempt = 0;
        await Eventually.Async(
            async () =>
            {
                try
                {
                    var answer = await MortalNodes.Service.PostAsync(nodes[attempt++ % nodes.Length].Client, path + "/redeem", new { audience });
                    answer.Status.ShouldBeOneOf(200, 503);
                    token = answer.Status == 200 ? answer.Text("token") : null;
                }
                catch (HttpRequestException)
                {
                    // The node is dead.
                }

                return token is not null;
            },
            TimeSpan.FromSeconds(60),
            $"there is no token for {audience}");
        return (audience, token!);
    }

    private static async Task PutPolicyAsync(string database)
    {
        await using var services = new ServiceCollection().AddStorage(new DatabaseOptions { Provider = "postgres", ConnectionString = database })
            .AddSingleton(new RequestDefaults()).AddSingleton(new MemoryAccessStore().NewCache()).AddSingleton<NamedPolicyService>().BuildServiceProvider();
        var document = new PolicyDocument { Requesters = ["service:agent"], Approvers = ["user:ann@company.com"], Audiences = Audiences };
        var operatorOfTests = new Caller(Principal.User("root@company.com"), [], Roles.Operator);
        (await services.GetRequiredService<NamedPolicyService>().PutAsync("deploy", document, operatorOfTests, versions: null, isDryRun: false, default)).Policy.ShouldNotBeNull();
    }
}
