using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Routing;

/// <summary>Every JSON block in the guides to conditions and common policies is a valid policy, with examples that pass.</summary>
[Collection(WithSqliteServices.Name)]
public sealed class RoutingGuideTests(SqliteServices services)
{
    private const string DryRun = "/api/policies/routing-guide?dryRun=true";

    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    private static readonly string[] Policies = [.. PoliciesIn("docs/rules/routing.md"), .. PoliciesIn("docs/rules/common-policies.md")];

    public static TheoryData<int> Positions => [.. Enumerable.Range(0, Policies.Length)];

    [Theory]
    [MemberData(nameof(Positions))]
    public async Task Policy_passes_its_examples_and_fails_the_opposite_expectations(int position)
    {
        var policy = JsonNode.Parse(Policies[position])!;
        var examples = policy["examples"].ShouldNotBeNull().AsArray();

        (await services.One.SendAsync(Root, HttpMethod.Put, DryRun, policy)).Expect(200);

        foreach (var expected in examples.Select(example => example!["expect"]!))
            expected["status"] = (string?)expected["status"] == "approved" ? "pending" : "approved";
        var refused = await services.One.SendAsync(Root, HttpMethod.Put, DryRun, policy);
        refused.Expect(400);
        JsonNode.Parse(refused.Text)!["errors"]!.AsObject().Count.ShouldBe(examples.Count, refused.Text);
    }

    private static IEnumerable<string> PoliciesIn(string page) =>
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "../../../../..", page))
            .Split("```json").Skip(1).Select(block => block.Split("```")[0]);
}
