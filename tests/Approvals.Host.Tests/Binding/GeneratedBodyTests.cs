using System.Text.Json.Nodes;
using Approvals.Host.Tests.OpenApi;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Binding;

/// <summary>Bodies as generated clients write them, with capitalized enum names and with null for unused fields.</summary>
[Collection(WithApiContract.Name)]
public sealed class GeneratedBodyTests(SqliteServices services)
{
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Root = User.Of("root@example.com", ["operator", "approver"]);

    [Fact]
    public async Task Policy_is_stored_as_earlier_versions_read_it()
    {
        var body = JsonNode.Parse("""
            {
              "requesters": ["service:shop"], "approvers": ["group:ops"], "timeoutAction": "Reject",
              "inputs": [{"name": "replicas", "type": "NUMBER"}],
              "autoApprove": {"value": null, "every": "/tags", "where": {"path": "", "op": "StartsWith", "value": "Test"}}
            }
            """);

        var policy = (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/generated", body)).Expect(201).Json;

        policy.GetProperty("timeoutAction").GetString().ShouldBe("reject");
        policy.GetProperty("inputs")[0].GetProperty("type").GetString().ShouldBe("number");
        policy.GetProperty("autoApprove").GetRawText()
            .ShouldBe("""{"every":"/tags","where":{"path":"","op":"startsWith","value":"Test"}}""");
    }

    [Theory]
    [InlineData("Approve", "approved")]
    [InlineData("Reject", "rejected")]
    public async Task Batch_vote_keeps_its_meaning(string verdict, string status)
    {
        var id = await CreateAsync();

        await services.One.PostAsync(Root, "/api/approvals/batch", new { decisions = new[] { new { id, verdict, reason = "Checked" } } });

        (await services.One.GetAsync(Ci, "/api/approvals/" + id)).String("status").ShouldBe(status);
    }

    [Fact]
    public async Task Priority_override_and_result_keep_their_meaning()
    {
        var path = "/api/approvals/" + await CreateAsync();

        await services.One.PostAsync(Root, path + "/override", new { outcome = "Approved", reason = "Outage" });
        var reported = (await services.One.PostAsync(Ci, path + "/result", new { outcome = "Succeeded" })).Expect(200);

        reported.String("priority").ShouldBe("high");
        reported.Json.GetProperty("result").GetProperty("outcome").GetString().ShouldBe("succeeded");
    }

    private async Task<string> CreateAsync() => (await services.One.CreateAsync(Ci, new { title = "Deploy", priority = "High" })).Id;
}
