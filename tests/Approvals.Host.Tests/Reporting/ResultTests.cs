using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Reporting;

[Collection(WithSqliteServices.Name)]
public sealed class ResultTests(SqliteServices services)
{
    private const string Secret = "A1b2C3d4E5f6G7h8I9j0K1l2M3n4O5p6Q7r8";
    private const string Output = $"=<b>Denied</b> [docs](https://docs.example.com) ghp_{Secret}";

    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly object Success = new { outcome = "succeeded" };

    private static readonly object Failure =
        new { outcome = "failed", exitCode = 3_221_225_477, message = Output, link = "https://ci.example.com/runs/7" };

    private readonly string name = "result-" + Guid.NewGuid().ToString("N");

    private Service Service => services.One;

    private User Shop => User.Of($"shop-{name}@company.com", ["requester"]);

    private User Ann => User.Approver($"ann-{name}@company.com");

    [Fact]
    public async Task Result_is_recorded_once()
    {
        var approval = await AskAsync();
        (await approval.Post(Shop, "/result", Failure)).ExpectProblem(409, "not-decided");
        (await approval.Approve(Ann)).Expect(200).Text.ShouldContain("\"result\":null");
        (await approval.Post(Ann, "/result", Failure)).ExpectProblem(403, "forbidden");

        var reported = (await approval.Post(Shop, "/result", Failure)).Expect(200);

        var result = reported.Json.GetProperty("result");
        result.EnumerateObject().Select(member => member.Name).ShouldBe(["outcome", "exitCode", "message", "link", "at"]);
        result.GetProperty("exitCode").GetInt64().ShouldBe(3_221_225_477);
        result.GetProperty("message").GetString().ShouldBe(Output);
        (await approval.Post(Shop, "/result", Failure)).Expect(200).Text.ShouldBe(reported.Text);
        (await approval.Post(Shop, "/result", Success)).ExpectProblem(409, "already-reported");
        var events = (await approval.Get(Shop, "/audit")).Json.GetProperty("items").EnumerateArray();
        events.Select(row => row.GetProperty("type").GetString()).ShouldBe(["requested", "vote-cast", "decided", "result-reported"]);
    }

    [Theory]
    [InlineData("outcome", "{}")]
    [InlineData("outcome", """{"outcome":"Failure"}""")]
    [InlineData("exitCode", """{"outcome":"failed","exitCode":4294967296}""")]
    [InlineData("exitCode", """{"outcome":"failed","exitCode":-2147483649}""")]
    [InlineData("exitCode", """{"outcome":"failed","exitCode":"1"}""")]
    [InlineData("message", """{"outcome":"failed","message":"\u001b[31mred"}""")]
    [InlineData("link", """{"outcome":"failed","link":"javascript:alert(1)"}""")]
    [InlineData("link", """{"outcome":"failed","link":""}""")]
    public async Task Invalid_field_is_named(string field, string body)
    {
        var refused = await Service.PostAsync(Shop, $"/api/approvals/{Guid.NewGuid()}/result", JsonNode.Parse(body));

        refused.Expect(400).Json.GetProperty("errors").EnumerateObject().Select(error => error.Name).ShouldBe([field]);
    }

    [Fact]
    public async Task Result_does_not_disturb_the_uses_of_the_decision()
    {
        var request = new { title = "Deploy", approvers = new[] { "user:" + Ann.Name } };
        var created = await Service.SendAsync(Shop, HttpMethod.Post, "/api/approvals", request, ("Idempotency-Key", name));
        var approval = new Approval(Service, created.Expect(201).String("id"));
        var approved = (await approval.Approve(Ann)).Expect(200);
        (await CollectAsync(approval, "first")).Expect(200);

        (await approval.Post(Shop, "/result", Failure)).Expect(200);

        (await approval.Get(Shop, "/gate")).Expect(200);
        (await approval.Get(Shop, "/decision")).Expect(200).Decision.GetRawText().ShouldBe(approved.Decision.GetRawText());
        (await approval.Get(Shop, "/receipt")).Expect(200);
        (await approval.Approve(Ann)).Expect(200);
        (await CollectAsync(approval, "first")).Expect(200);
        (await CollectAsync(approval, "second")).ExpectProblem(409, "already-collected");
        var outdated = ("If-None-Match", approved.ETag!);
        (await Service.SendAsync(Shop, HttpMethod.Get, "/api/approvals/" + approval.Id, null, outdated)).Expect(200);
        var retried = await Service.SendAsync(Shop, HttpMethod.Post, "/api/approvals", request, ("Idempotency-Key", name));
        retried.Expect(200).String("id").ShouldBe(approval.Id);
    }

    [Fact]
    public async Task Pages_label_the_result_and_show_its_message_as_masked_text()
    {
        var approval = await ReportAsync(Failure);

        foreach (var page in new[] { "/approvals/" + approval.Id, $"/approvals/{approval.Id}/timeline", "/embed/cards/" + approval.Id })
        {
            var html = (await Service.GetAsync(Ann, page)).Expect(200).Text;
            html.ShouldMatch("(?s)(reported that the action failed|Failed.*Reported by .*) with exit code 3221225477", page);
            html.ShouldContain("&lt;b&gt;Denied&lt;/b&gt; [docs](https://docs.example.com)", Case.Sensitive, page);
            html.ShouldNotContain("href=\"https://docs.example.com", Case.Sensitive, page);
            html.ShouldNotContain(Secret, Case.Sensitive, page);
        }

        foreach (var page in new[] { "/history", "/requests" })
            (await Service.GetAsync(Shop, page)).Expect(200).Text.ShouldContain("</svg>Failed</span>", Case.Sensitive, page);
    }

    [Fact]
    public async Task Page_shows_links_whose_host_has_no_Punycode_form()
    {
        var request = new { title = "Deploy", approvers = new[] { "user:" + Ann.Name }, link = "https://é-.example.com/" };
        var approval = await Service.CreateAsync(Shop, request);
        (await approval.Approve(Ann)).Expect(200);
        (await approval.Post(Shop, "/result", new { outcome = "failed", link = "https://ü-.example.com/" })).Expect(200);

        var html = (await Service.GetAsync(Ann, "/approvals/" + approval.Id)).Expect(200).Text;

        html.ShouldContain(">%C3%A9-.example.com<");
        html.ShouldContain("Open on %C3%BC-.example.com<");
    }

    [Fact]
    public async Task Csv_has_the_result()
    {
        var at = (await (await ReportAsync(Failure)).Get(Shop)).Json.GetProperty("result").GetProperty("at").GetString();

        var csv = await Service.SendAsync(Shop, HttpMethod.Get, "/api/approvals/history", null, ("Accept", "text/csv"));

        csv.Text.ShouldContain(",result,resultExitCode,resultMessage,resultLink,resultAt,");
        csv.Text.ShouldContain($"\"failed\",\"3221225477\",\"'{Output}\",\"https://ci.example.com/runs/7\",\"{at}\",");
    }

    [Fact]
    public async Task Voter_is_notified_of_a_failure_in_the_app()
    {
        await ReportAsync(Failure);

        await Eventually.Async(async () => (await Service.GetAsync(Ann, "/api/notifications")).Text
            .Contains("\"event\":\"resultReported\"", StringComparison.Ordinal));
        (await Service.GetAsync(Ann, "/notifications")).Text.ShouldContain("reported that the action failed");
    }

    [Fact]
    public async Task Erasure_of_a_person_who_is_named_only_in_the_message_removes_the_message_and_the_link()
    {
        var person = $"max-{name}@company.com";
        var message = $"No mailbox for {person}";
        var approval = await ReportAsync(new { outcome = "failed", message, link = "https://ci.example.com/7" });

        (await Service.PostAsync(Root, $"/api/people/{person}/erase", new { reason = "Erasure request" })).Expect(200);

        foreach (var route in new[] { "", "/audit" })
        {
            var text = (await approval.Get(Root, route)).Expect(200).Text;
            text.ShouldNotContain(person);
            text.ShouldNotContain("ci.example.com");
        }

        (await approval.Get(Shop)).Json.GetProperty("result").GetProperty("outcome").GetString().ShouldBe("failed");
        (await approval.Post(Shop, "/result", Failure)).ExpectProblem(410, "erased");
    }

    private Task<Reply> CollectAsync(Approval approval, string key) =>
        Service.SendAsync(Shop, HttpMethod.Post, $"/api/approvals/{approval.Id}/collect", null, ("Idempotency-Key", key));

    private Task<Approval> AskAsync() => Service.CreateAsync(Shop, new { title = "Deploy", approvers = new[] { "user:" + Ann.Name } });

    private async Task<Approval> ReportAsync(object result)
    {
        var approval = await AskAsync();
        (await approval.Approve(Ann)).Expect(200);
        (await approval.Post(Shop, "/result", result)).Expect(200);
        return approval;
    }
}
