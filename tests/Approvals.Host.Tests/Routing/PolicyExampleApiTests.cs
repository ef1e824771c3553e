using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Routing;

/// <summary>The <c>examples</c> of a policy.</summary>
[Collection(WithSqliteServices.Name)]
public sealed class PolicyExampleApiTests(SqliteServices services)
{
    private const string Rules = """
        'requesters':['service:examples'],'requireInitiator':true,'form':[{'name':'amount','type':'number'}],'enforceForm':true,
        'autoApprove':{'path':'/amount','op':'lt','value':100},
        'autoReject':[{'when':{'all':[{'path':'/amount','op':'eq','value':7},{'claim':'/ref','op':'eq','value':'fix'}]},'reason':'No.'}],
        'stages':[{'name':'CFO','when':{'path':'/amount','op':'gt','value':1000},'rules':[{}]},{'rules':[{}]}]
        """;

    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    [Fact]
    public async Task Policy_is_stored_with_examples_that_pass()
    {
        var saved = await PutAsync("examples-pass", """
            {'name':'Small','context':{'amount':5},'expect':{'status':'approved'}},
            {'name':'Medium','context':{'amount':500},'expect':{'status':'pending','stages':['Stage 2']}},
            {'name':'Large','context':{'amount':5000},'expect':{'status':'pending','stages':['CFO','Stage 2']}},
            {'name':'Branch','context':{'amount':7},'claims':{'ref':'fix'},'expect':{'status':'rejected'}},
            {'name':'Text','context':{'amount':'5'},'expect':{'status':'refused'}}
            """);

        saved.Status.ShouldBe(201, saved.Body.ToJsonString());
        saved.Body["examples"]!.AsArray().Count.ShouldBe(5);
        (await PutAsync("examples-pass", "")).Body.AsObject().ContainsKey("examples").ShouldBeFalse();
    }

    [Theory]
    [InlineData("")]
    [InlineData("?dryRun=true")]
    public async Task Each_failing_example_is_named_and_nothing_is_stored(string query)
    {
        var refused = await PutAsync("examples-fail" + query, """
            {'name':'Negative','context':{'amount':-50000},'expect':{'status':'pending'}},
            {'name':'Small','context':{'amount':5},'expect':{'status':'approved'}},
            {'name':'Limit','context':{'amount':1000},'expect':{'status':'pending','stages':['CFO','Stage 2']}}
            """);

        refused.Status.ShouldBe(400);
        var errors = refused.Body["errors"]!.AsObject();
        errors.Select(error => error.Key).ShouldBe(["examples[0]", "examples[2]"]);
        ((string)errors["examples[0]"]![0]!).ShouldMatch(@"“Negative” expects pending, but .* approved.*\(-50,000\) is under 100");
        ((string)errors["examples[2]"]![0]!).ShouldMatch(@"“Limit”.*pending with the stage Stage 2\..*\(1,000\) is not over 1,000");
        (await services.One.SendAsync(Root, HttpMethod.Get, "/api/policies/examples-fail", null)).Status.ShouldBe(404);
    }

    [Theory]
    [InlineData("null", "examples[0].name")]
    [InlineData("{'name':'A'}", "examples[0].expect.status")]
    [InlineData("{'name':'A','expect':{'status':'ok'}}", "examples[0].expect.status")]
    [InlineData("{'name':'A','context':[1],'expect':{'status':'pending'}}", "examples[0].context")]
    [InlineData("{'name':'A','claims':{'a':1e999},'expect':{'status':'pending'}}", "examples[0].claims")]
    [InlineData("{'name':'A','expect':{'status':'pending','stage':['CFO']}}", "examples[0].expect.stage")]
    public async Task Invalid_example_is_refused(string example, string field)
    {
        var refused = await PutAsync("examples-invalid", example);

        refused.Status.ShouldBe(400);
        refused.Body["errors"]!.AsObject().Select(error => error.Key).ShouldContain(field, StringComparer.Ordinal);
    }

    [Fact]
    public async Task Example_in_the_manual_proves_its_lower_bound()
    {
        var manual = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "../../../../../docs/rules/common-policies.md"));
        var policy = JsonNode.Parse(manual.Split("## Auto-approve small amounts")[1].Split("```")[1]["json".Length..])!;

        (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/manual?dryRun=true", policy)).Expect(200);
        policy["autoApprove"]!["all"]!.AsArray().RemoveAt(0);
        (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/manual?dryRun=true", policy)).Expect(400);
    }

    private async Task<(int Status, JsonNode Body)> PutAsync(string name, string examples)
    {
        var policy = JsonNode.Parse($"{{{Rules},'examples':[{examples}]}}".Replace('\'', '"'));
        var response = await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy);
        return (response.Status, JsonNode.Parse(response.Text)!);
    }
}
