using System.Text.Json;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support.Api;

namespace Approvals.Host.Tests.Binding;

/// <summary>Validation of request bodies and query names, and the errors in the response.</summary>
public sealed class BodyTests(ApiHost host) : IClassFixture<ApiHost>
{
    /// <summary>The body without its title, the field that the error names, and a part of the error text.</summary>
    public static TheoryData<string, string, string> ImpossiblePolicies => new()
    {
        { """ "timeoutMs":60000,"timeoutAction":"reject","escalation":[{"afterMs":120000,"to":["user:cto@x.example"]}] """, "escalation[0].afterMs", "less than the timeout" },
        { """ "timeoutMs":60000,"remindBeforeMs":[120000] """, "remindBeforeMs[0]", "less than the timeout" },
        { """ "timeoutMs":null,"remindBeforeMs":[60000] """, "remindBeforeMs", "Reminders require a deadline" },
        { """ "timeoutMs":600000,"escalation":[{"afterMs":300000,"to":["user:a@x.example"]},{"afterMs":200000,"to":["user:b@x.example"]}] """, "escalation[1].afterMs", "later than the previous level" },
        { """ "escalation":[{"afterMs":3600000,"to":["user:cto"]}] """, "escalation[0].afterMs", "timeout (3600000 ms)" },
        { """ "timeoutMs":0,"escalation":[{"afterMs":3600001,"to":["user:cto"]}] """, "escalation[0].afterMs", "less than the timeout" },
        { """ "timeoutMs":60000,"timeoutAction":"approve","escalation":[{"afterMs":60000,"to":["user:cto"]}] """, "escalation[0].afterMs", "less than the timeout" },
        { """ "remindBeforeMs":[3600000] """, "remindBeforeMs[0]", "3600000 ms" },
        { """ "timeoutMs":60000,"remindBeforeMs":[59999,60000] """, "remindBeforeMs[1]", "less than the timeout" },
        { """ "timeoutAction":"escalate","escalation":[{"afterMs":5,"to":["user:a"]},{"afterMs":5,"to":["user:b"]}] """, "escalation[1].afterMs", "later than the previous level" },
        { """ "approvers":["group:ops"],"escalation":[{"to":["user:cto"]}] """, "escalation[0].afterMs", "This level would never be reached" },
        { """ "timeoutMs":null,"timeoutAction":"escalate","escalation":[{"to":["user:cto"]}] """, "escalation[0].afterMs", "This level would never be reached" },
        { """ "escalation":[{"afterMs":5,"to":["user:ci"]}] """, "escalation[0].to", "cannot vote" },
        { """ "timeoutAction":"escalate" """, "timeoutAction", "escalation list is required" },
        { """ "approvers":["user:ann","user:ANN"],"requireMinApprovers":2 """, "approvers", "not enough approvers" },
        { """ "stages":[{"rules":[{"from":["user:ann"],"min":1},{"from":["user:ann"],"min":1}]}] """, "stages", "not enough approvers" },
        { """ "stages":[{"rules":[{"from":["user:ann","user:bob"],"min":2}]},{"rules":[{"from":["user:bob"]}]}] """, "stages", "not enough approvers" },
        { """ "autoApprove":{"path":"/a","op":"in","value":[]} """, "autoApprove", "at least one value" },
        { """ "autoApprove":{"not":{"path":"/a","op":"startsWith","value":""}} """, "autoApprove", "non-empty" },
        { """ "approvers":["user:ann","user:ci"],"requireMinApprovers":2 """, "approvers", "not enough approvers" },
    };

    [Theory]
    [MemberData(nameof(ImpossiblePolicies))]
    public async Task Create_with_a_policy_that_can_never_take_effect_names_the_field(string fields, string field, string message)
    {
        using var response = await host.As("ci").PostAsync("/api/approvals", "{\"title\":\"t\"," + fields + "}");

        (await ErrorsAsync(response)).GetProperty(field)[0].GetString().ShouldNotBeNull().ShouldContain(message);
    }

    [Theory]
    [InlineData(""" "timeoutMs":60000,"timeoutAction":"escalate","escalation":[{"afterMs":120000,"to":["user:cto"]}] """)]
    [InlineData(""" "timeoutMs":null,"escalation":[{"afterMs":120000,"to":["user:cto"]}] """)]
    [InlineData(""" "timeoutMs":60000,"remindBeforeMs":[59999] """)]
    [InlineData(""" "approvers":["user:ann"],"escalation":[{"to":["user:cto"]}] """)]
    [InlineData(""" "approvers":["group:ops"],"escalation":[{"to":["user:cto"]},{"afterMs":1000,"to":["user:ceo"]}] """)]
    [InlineData(""" "timeoutMs":null,"timeoutAction":"reject" """)]
    [InlineData(""" "approvers":["user:ann"],"timeoutAction":"escalate","escalation":[{"to":["user:ann"]}] """)]
    [InlineData(""" "stages":[{"rules":[{"from":["user:ann"]}]},{"rules":[{"from":["user:bob"]}]}],"escalation":[{"afterMs":5,"to":["user:bob"]}] """)]
    [InlineData(""" "approvers":["user:ann","user:bob"],"requireMinRejections":3,"escalation":[{"afterMs":5,"to":["user:cto"]}] """)]
    [InlineData(""" "approvers":["user:ann","group:ops"],"requireMinRejections":9 """)]
    [InlineData(""" "approvers":["user:ann"],"escalation":[{"afterMs":5,"to":["user:ann"]}] """)]
    public async Task Create_with_a_policy_that_can_take_effect_is_accepted(string fields)
    {
        using var response = await host.As("ci").PostAsync("/api/approvals", "{\"title\":\"t\"," + fields + "}");

        ((int)response.StatusCode).ShouldBe(201, await response.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("POST", "approve")]
    [InlineData("POST", "remind")]
    [InlineData("DELETE", "vote")]
    [InlineData("POST", "cancel")]
    public async Task Command_without_a_body_may_have_any_content_type(string method, string call)
    {
        var id = await host.As("ci").CreateAsync();
        using var request = new HttpRequestMessage(new HttpMethod(method), $"/api/approvals/{id}/{call}") { Content = new ByteArrayContent([]) };
        request.Content.Headers.ContentType = new("application/x-www-form-urlencoded");

        using var response = await host.As(call is "approve" or "vote" ? "ann" : "ci").SendAsync(request);

        ((int)response.StatusCode).ShouldBeInRange(200, 202, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Clients that are generated for Go and Java send null when their caller gives no body.</summary>
    [Theory]
    [InlineData("POST", "approve")]
    [InlineData("DELETE", "vote")]
    [InlineData("POST", "cancel")]
    public async Task Command_that_needs_no_body_accepts_null(string method, string call)
    {
        var id = await host.As("ci").CreateAsync();

        using var response = await host.As(call == "cancel" ? "ci" : "ann").SendAsync(method, $"/api/approvals/{id}/{call}", "null\n");

        ((int)response.StatusCode).ShouldBe(200, await response.Content.ReadAsStringAsync());
    }

    [Theory]
    [InlineData("application/json; charset=utf8", 201)]
    [InlineData("application/json; charset=\"us-ascii\"", 201)]
    [InlineData("application/json; charset=iso-8859-1", 415)]
    [InlineData("text/plain;charset=UTF-8", 201)]
    [InlineData("", 201)]
    [InlineData("text/plain; charset=iso-8859-1", 415)]
    public async Task Body_is_in_UTF8(string type, int status)
    {
        using var content = new ByteArrayContent("""{"title":"t"}"""u8.ToArray());
        content.Headers.TryAddWithoutValidation("Content-Type", type);
        using var client = host.As("ci");
        client.DefaultRequestHeaders.Authorization = new("Bearer", "any");

        using var response = await client.PostAsync("/api/approvals", content);

        ((int)response.StatusCode).ShouldBe(status);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Connection_is_closed_after_a_body_that_is_too_large(bool isChunked)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/approvals") { Content = new ByteArrayContent(new byte[300_000]) };
        request.Content.Headers.ContentType = new("application/json");
        request.Headers.TransferEncodingChunked = isChunked;

        using var response = await host.As("ci").SendAsync(request);

        await response.ShouldBeProblemAsync(413, "too-large");
        response.Headers.ConnectionClose.ShouldBe(true);
    }

    [Fact]
    public async Task Default_timeout_of_the_configuration_limits_escalation_and_reminders()
    {
        using var hurried = new ApiHost(Approvals.Domain.Requests.MinimumPolicy.None, new RequestDefaults { DefaultTimeoutMs = 1_000 });

        using var late = await hurried.As("ci").PostAsync("/api/approvals", """{"title":"t","escalation":[{"afterMs":1000,"to":["user:cto"]}],"remindBeforeMs":[1000]}""");
        using var early = await hurried.As("ci").PostAsync("/api/approvals", """{"title":"t","escalation":[{"afterMs":999,"to":["user:cto"]}],"remindBeforeMs":[999]}""");

        (await ErrorsAsync(late)).EnumerateObject().Select(error => error.Name).ShouldBe(["remindBeforeMs[0]", "escalation[0].afterMs"], ignoreOrder: true);
        ((int)early.StatusCode).ShouldBe(201);
    }

    [Theory]
    [InlineData("user:ann")]
    [InlineData("user:ANN")]
    public async Task OutOfOffice_delegate_cannot_be_the_person_itself(string self)
    {
        using var response = await host.As("ann").SendAsync("PUT", "/api/preferences", """{"outOfOffice":{"from":"2026-03-01T00:00:00Z","to":"2026-03-08T00:00:00Z","delegate":"SELF"}}""".Replace("SELF", self, StringComparison.Ordinal));

        (await ErrorsAsync(response)).GetProperty("outOfOffice.delegate")[0].GetString().ShouldNotBeNull().ShouldStartWith("You cannot be your own delegate");
    }

    [Theory]
    [InlineData("""{"title":"t","timeoutMs":1800000.0,"requireMinApprovers":2.0}""")]
    [InlineData("""{"title":"t","timeoutMs":18e5,"requireMinApprovers":2}""")]
    [InlineData("""{"title":"t","timeoutMs":1800000,"requireMinApprovers":20e-1}""")]
    [InlineData("""{"title":"t","timeoutMs":1.8E+6,"requireMinApprovers":2.000,"escalation":[{"afterMs":1e3,"to":["user:cto"]}],"remindBeforeMs":[3e2,200.0]}""")]
    public async Task Integer_field_accepts_a_whole_number_in_every_JSON_notation(string body)
    {
        using var response = await host.As("ci").PostAsync("/api/approvals", body);

        ((int)response.StatusCode).ShouldBe(201, await response.Content.ReadAsStringAsync());
        var approval = await response.JsonAsync();
        approval.GetProperty("timeoutMs").GetInt64().ShouldBe(1_800_000);
        approval.GetProperty("progress").GetProperty("required").GetInt32().ShouldBe(2);
    }

    [Fact]
    public async Task Revision_of_a_vote_accepts_a_whole_number_with_a_zero_fraction()
    {
        var id = await host.As("ci").CreateAsync();

        using var response = await host.As("ann").PostAsync($"/api/approvals/{id}/approve", """{"revision":1.0}""");

        ((int)response.StatusCode).ShouldBe(200);
    }

    /// <summary>The body, the field that the error names, and the whole error text.</summary>
    public static TheoryData<string, string, string> InvalidBodies => new()
    {
        { """{"title":"t","timeoutMs":1.5}""", "timeoutMs", "Must be a whole number of milliseconds, or null for no timeout." },
        { """{"title":"t","timeoutMs":"1h"}""", "timeoutMs", "Must be a whole number of milliseconds, or null for no timeout." },
        { """{"title":"t","escalation":[{"afterMs":1.5,"to":["user:a"]}]}""", "escalation[0].afterMs", "Must be a whole number of milliseconds." },
        { """{"title":"t","remindBeforeMs":[1,0.5]}""", "remindBeforeMs[1]", "Must be a whole number of milliseconds." },
        { """{"title":"t","requireMinApprovers":1.5}""", "requireMinApprovers", "Must be a whole number." },
        { """{"title":"t","requireMinApprovers":99999999999}""", "requireMinApprovers", "Must be a whole number." },
        { """{"title":"t","stages":[{"rules":[{"from":["group:a"],"min":"2"}]}]}""", "stages[0].rules[0].min", "Must be a whole number." },
        { """{"title":7}""", "title", "Must be a string." },
        { """{"title":"t","requireComment":"yes"}""", "requireComment", "Must be true or false." },
        { """{"title":"t","approvers":"user:ann"}""", "approvers", "Must be an array." },
        { """{"title":"t","tags":[]}""", "tags", "Must be an object." },
        { """{"title":"t","tags":{"a":1}}""", "tags.a", "Must be a string." },
        { """{"title":"t","stages":[{"name":"a","rules":{}}]}""", "stages[0].rules", "Must be an array." },
        { """[]""", "body", "Must be an object." },
        { """{"title":"t","timeotMs":1}""", "timeotMs", "Unknown field, did you mean timeoutMs?" },
        { """{"title":"t","Title":"t"}""", "Title", "Unknown field, did you mean title?" },
        { """{"title":"t","aprovers":["user:ann"]}""", "aprovers", "Unknown field, did you mean approvers?" },
        { """{"title":"t","require_comment":true}""", "require_comment", "Unknown field, did you mean requireComment?" },
        { """{"title":"t","stages":[{"rules":[{"form":["group:a"]}]}]}""", "stages[0].rules[0].form", "Unknown field, did you mean from?" },
        { """{"title":"t","minApprovers":2}""", "minApprovers", "Unknown field, did you mean requireMinApprovers?" },
        { """{"title":"t","channels":["email"]}""", "channels", "Unknown field, did you mean notifyChannels?" },
        { """{"title":"t","banana":1}""", "banana", "Unknown field." },
        { """{"title":"t","autoApprove":{"pth":"/a","op":"exists"}}""", "autoApprove.pth", "Unknown field, did you mean path?" },
    };

    [Theory]
    [MemberData(nameof(InvalidBodies))]
    public async Task Create_error_distinguishes_a_wrong_type_from_an_unknown_field(string body, string field, string message)
    {
        using var response = await host.As("ci").PostAsync("/api/approvals", body);

        (await ErrorsAsync(response)).GetProperty(field).EnumerateArray().Select(text => text.GetString()).ShouldBe([message]);
    }

    [Fact]
    public async Task Create_response_lists_every_invalid_field_once()
    {
        using var response = await host.As("ci").PostAsync("/api/approvals", """{"titel":"t","timeoutMs":1.5,"approvers":[1,2],"priority":"high"}""");

        (await ErrorsAsync(response)).EnumerateObject().Select(error => (error.Name, error.Value.GetArrayLength()))
            .ShouldBe([("titel", 1), ("timeoutMs", 1), ("approvers[0]", 1), ("approvers[1]", 1)]);
    }

    [Fact]
    public async Task Create_response_lists_equal_errors_of_one_field_once()
    {
        using var response = await host.As("ci").PostAsync("/api/approvals", """{"title":"t","tags":{"a":"x\ny","b":"x\ny"}}""");

        (await ErrorsAsync(response)).GetProperty("tags").GetArrayLength().ShouldBe(1);
    }

    [Fact]
    public async Task Create_body_may_begin_with_a_byte_order_mark()
    {
        using var content = new ByteArrayContent([0xEF, 0xBB, 0xBF, .. "{\"title\":\"t\"}"u8]);
        content.Headers.ContentType = new("application/json");

        using var response = await host.As("ci").PostAsync("/api/approvals", content);

        ((int)response.StatusCode).ShouldBe(201);
    }

    [Theory]
    [InlineData("/api/approvals/pending?requestor=x", "requestor", "Unknown query name; did you mean requester?")]
    [InlineData("/api/approvals/pending?requestor=", "requestor", "Unknown query name; did you mean requester?")]
    [InlineData("/api/approvals/pending?workflow=x", "workflow", "Unknown query name; did you mean workflowId?")]
    [InlineData("/api/approvals/pending?page=2", "page", "Unknown query name")]
    [InlineData("/api/approvals/history?since=2026-01-01", "since", "Unknown query name")]
    [InlineData("/api/approvals/history?statuss=approved", "statuss", "Unknown query name")]
    [InlineData("/api/approvals/statistics?form=2026-01-01", "form", "Unknown query name; did you mean from?")]
    [InlineData("/api/approvals/{id}?fields=title", "fields", "Unknown query name;")]
    [InlineData("/api/approvals/{id}/audit?limit=5", "limit", "Unknown query name;")]
    [InlineData("/api/approvals/{id}/decision?timeout=5", "timeout", "Unknown query name")]
    [InlineData("/api/approvals/{id}/gate?aproved=200", "aproved", "Unknown query name; did you mean approved?")]
    [InlineData("/api/notifications?unred=true", "unred", "Unknown query name; did you mean unread?")]
    [InlineData("/api/notifications/count?unread=true", "unread", "Unknown query name;")]
    [InlineData("/api/preferences?user=bob", "user", "Unknown query name;")]
    public async Task Unknown_query_name_is_refused_and_not_ignored(string path, string name, string message)
    {
        var id = await host.As("ci").CreateAsync();

        using var response = await host.As("ann", "Approver, Auditor").GetAsync(path.Replace("{id}", id.ToString(), StringComparison.Ordinal));

        (await ErrorsAsync(response)).GetProperty(name)[0].GetString().ShouldNotBeNull().ShouldStartWith(message);
    }

    private static async Task<JsonElement> ErrorsAsync(HttpResponseMessage response)
    {
        await response.ShouldBeProblemAsync(400, "invalid-request");
        return (await response.JsonAsync()).GetProperty("errors");
    }
}
