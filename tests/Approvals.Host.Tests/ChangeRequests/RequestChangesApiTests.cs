using System.Text.Json;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.ChangeRequests;

[Collection(WithTokenIssuingNodes.Name)]
[Trait("Tier", "CI")]
public sealed class RequestChangesApiTests(TokenIssuingNodes nodes)
{
    private const string Amount = "/toolCall/arguments/amount";

    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ci = User.Of("changes@company.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly User Bob = User.Approver("bob@company.com");
    private static readonly string Token = "ghp_" + string.Concat(Enumerable.Repeat("aB3x", 9));

    private static readonly string Refund = $$$"""
        {"ticket": 7, "toolCall": {"name": "refund", "arguments": {"amount": 500, "rush": true, "to": ["a/b"], "key": "{{{Token}}}"} } }
        """;

    [Fact]
    public async Task Request_ends_as_rejected_with_the_feedback_and_the_values()
    {
        var id = await AskAsync(Refund);
        var suggestion = $$"""{"{{Amount}}":200,"/toolCall/arguments/rush":false,"/toolCall/arguments/to/0":"ü"}""";

        var decided = (await SuggestAsync(id, suggestion)).Expect(200);

        (decided.String("status"), decided.Cause).ShouldBe(("rejected", "votes"));
        decided.Decision.GetProperty("reasonCode").GetString().ShouldBe("changes-requested");
        JsonElement.DeepEquals(decided.Decision.GetProperty("suggestion"), JsonElement.Parse(suggestion)).ShouldBeTrue();
        decided.Decision.GetProperty("reason").GetString().ShouldBe("Too much. (Suggested: amount = 200; rush = false; to[0] = \"ü\")");
        decided.Json.GetProperty("votes")[0].GetProperty("reason").GetString().ShouldBe("Too much.");
        (await SuggestAsync(id, suggestion)).Expect(200).Text.ShouldBe(decided.Text);
        (await nodes.One.PostAsync(Ci, $"/api/approvals/{id}/start")).ExpectProblem(409, "not-approved");
        (await nodes.One.GetAsync(Ci, $"/api/approvals/{id}/receipt")).Expect(200);
        // Version 0.6.0 cannot read an event with an unknown code.
        (await nodes.One.GetAsync(Ci, $"/api/approvals/{id}/audit")).Expect(200).Text.ShouldNotContain("changes-requested");
    }

    [Theory]
    [InlineData("""{"/ticket":8}""")]
    [InlineData("""{"/toolCall/name":"delete"}""")]
    [InlineData("""{"/toolCall/arguments/missing":1}""")]
    [InlineData("""{"/toolCall/arguments/to":"b"}""")]
    [InlineData("""{"/toolCall/arguments/key":"other"}""")]
    [InlineData("""{"/toolCall/arguments/amount":"200"}""")]
    [InlineData("""{"/toolCall/arguments/amount":null}""")]
    [InlineData("""{"amount":200}""")]
    [InlineData("[]")]
    public async Task Only_a_visible_argument_can_get_a_value_of_its_own_type(string suggestion)
    {
        var id = await AskAsync(Refund);

        var refused = await SuggestAsync(id, suggestion);

        refused.ExpectProblem(400, "invalid-request");
        refused.Json.GetProperty("errors").GetProperty("suggestion").GetArrayLength().ShouldBe(1);
        (await nodes.One.GetAsync(Ci, $"/api/approvals/{id}")).String("status").ShouldBe("pending");
    }

    [Theory]
    [InlineData("""{"/replicas":2,"/image/tag":"v2"}""", 200)]
    [InlineData("{}", 200)]
    [InlineData("""{"/command":"true"}""", 400)]
    public async Task Other_requests_accept_short_values_but_no_artifact(string suggestion, int status)
    {
        var id = await AskAsync("""{"replicas": 9, "image": {"tag": "v1"}, "command": "kubectl delete namespace shop"}""");

        (await SuggestAsync(id, suggestion)).Expect(status);
    }

    [Theory]
    [InlineData("0/a~1b", 400)]
    [InlineData("1/a~1b", 200)]
    [InlineData("2/a~1b", 400)]
    public async Task Only_the_masked_one_among_similar_values_is_refused(string place, int status)
    {
        var id = await AskAsync($$"""{"toolCall": {"name": "put", "arguments": {"rows": [{"a/b": "{{Token}}"}, {"a/b": "x"}] } } }""");

        (await SuggestAsync(id, $$"""{"/toolCall/arguments/rows/{{place}}":"y"}""")).Expect(status);
    }

    [Theory]
    [InlineData(20, 10, 200)]
    [InlineData(21, 10, 400)]
    [InlineData(20, 790, 200)]
    [InlineData(20, 820, 400)]
    public async Task Suggestion_is_limited_and_the_reason_stays_within_its_limit(int count, int length, int status)
    {
        var names = Enumerable.Range(0, count).Select(number => $"n{number}").ToList();
        var id = await AskAsync(JsonSerializer.Serialize(names.ToDictionary(name => name, _ => "old")));
        var suggestion = JsonSerializer.Serialize(names.ToDictionary(name => "/" + name, _ => new string('x', length)));

        var reply = (await SuggestAsync(id, suggestion, reason: new string('r', 4000))).Expect(status);

        if (status == 200)
            reply.Decision.GetProperty("reason").GetString().ShouldNotBeNull().Length.ShouldBe(4000);
    }

    [Fact]
    public async Task Suggested_secret_is_masked_in_the_reason_and_an_erasure_removes_it()
    {
        var id = await AskAsync(Refund);

        var decided = (await SuggestAsync(id, $$"""{"/toolCall/arguments/to/0":"{{Token}}"}""")).Expect(200);

        decided.Decision.GetProperty("reason").GetString().ShouldNotBeNull().ShouldEndWith("to[0] = \"ghp_[masked secret 1]\")");
        var erased = await nodes.One.PostAsync(Root, $"/api/approvals/{id}/erase", new { reason = "Private" });
        erased.Expect(200).Text.ShouldNotContain(Token);
        (await nodes.One.GetAsync(Root, $"/api/approvals/{id}/audit")).Expect(200).Text.ShouldNotContain(Token);
    }

    [Fact]
    public async Task Vote_that_would_not_end_the_request_is_refused_and_not_counted()
    {
        string[] approvers = ["user:ann@company.com", "user:bob@company.com", "user:cy@company.com"];
        var id = await CreateAsync(new { title = "Refund", approvers, requireMinRejections = 2 });

        (await SuggestAsync(id, "null")).ExpectProblem(409, "not-final");

        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/reject", new { reason = "No" })).Expect(200);
        (await SuggestAsync(id, "null")).ExpectProblem(409, "already-voted");
        var decided = (await SuggestAsync(id, "null", by: Bob)).Expect(200);
        decided.Decision.GetProperty("reasonCode").GetString().ShouldBe("changes-requested");
        decided.Decision.GetProperty("reason").GetString().ShouldBe("Too much.");
    }

    [Fact]
    public async Task Vote_that_leaves_too_few_approvers_can_request_changes()
    {
        string[] approvers = ["user:ann@company.com", "user:bob@company.com"];
        var id = await CreateAsync(new { title = "Refund", approvers, requireMinApprovers = 2, requireMinRejections = 2 });

        var decided = (await SuggestAsync(id, "null")).Expect(200);

        (decided.Cause, decided.Decision.GetProperty("reasonCode").GetString()).ShouldBe(("unreachable", "changes-requested"));
    }

    [Theory]
    [InlineData(5_000, "pending", "user:bob@company.com")]
    [InlineData(50_000, "rejected", null)]
    public async Task Policy_judges_a_suggested_amount_afresh(int suggested, string status, string? addedApprover)
    {
        var policy = Guid.NewGuid().ToString("N");
        var document = JsonElement.Parse($$$"""
            {
              "stages": [
                {"rules": [{"from": ["user:ann@company.com"]}]},
                {"when": {"path": "{{{Amount}}}", "op": "gt", "value": 1000}, "rules": [{"from": ["user:bob@company.com"]}]}
              ],
              "autoReject": [{"when": {"path": "{{{Amount}}}", "op": "gt", "value": 10000}, "reason": "Above the limit."}]
            }
            """);
        (await nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + policy, document)).Expect(201);
        var first = await CreateAsync(RefundOf(500));
        var decided = (await SuggestAsync(first, $$"""{"{{Amount}}":{{suggested}}}""")).Expect(200);

        var second = await CreateAsync(RefundOf(decided.Decision.GetProperty("suggestion").GetProperty(Amount).GetInt32()));
        await nodes.Two.PostAsync(Ann, $"/api/approvals/{second}/approve");

        var read = await nodes.One.GetAsync(Ci, $"/api/approvals/{second}");
        read.String("status").ShouldBe(status);
        if (addedApprover is null)
            read.Cause.ShouldBe("auto");
        else
            read.Json.GetProperty("progress").GetProperty("waitingOn")[0].GetString().ShouldBe(addedApprover);

        object RefundOf(int amount) =>
            new { title = "Refund", policy, context = new { toolCall = new { name = "refund", arguments = new { amount } } } };
    }

    [Fact]
    public async Task Suggestion_needs_the_flag_and_reveals_nothing_to_a_stranger()
    {
        var id = await AskAsync(Refund);
        var body = new { reason = "No", suggestion = JsonElement.Parse($$"""{"{{Amount}}":200}""") };

        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/reject", body)).ExpectProblem(400, "invalid-request");
        (await SuggestAsync(id, """{"/missing":1}""", by: Bob)).ExpectProblem(404, "not-found");
    }

    private Task<string> AskAsync(string context)
    {
        string[] approvers = ["user:ann@company.com"];
        return CreateAsync(new { title = "Refund", approvers, context = JsonElement.Parse(context) });
    }

    private async Task<string> CreateAsync(object body) => (await nodes.One.PostAsync(Ci, "/api/approvals", body)).Expect(201).String("id");

    private Task<Reply> SuggestAsync(string id, string suggestion, string reason = "Too much.", User? by = null) => nodes.Two.PostAsync(
        by ?? Ann, $"/api/approvals/{id}/reject", new { reason, changesRequested = true, suggestion = JsonElement.Parse(suggestion) });
}
