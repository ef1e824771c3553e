using System.Net;
using System.Text;
using System.Text.Json;
using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.ConfirmLinks;

/// <summary>Confirm links (<c>/r/TOKEN</c>), with which the recipient of an email decides an approval.</summary>
public sealed class ConfirmationTests(ConfirmationTests.Services services) : IClassFixture<ConfirmationTests.Services>
{
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@example.com");
    private static readonly User Bob = User.Approver("bob@example.com");

    private readonly Service strict = services.Strict;
    private readonly Service open = services.Open;

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Confirm_link_opened_1000_times_by_link_scanners_decides_nothing()
    {
        var approval = await AskAsync(strict);
        var token = await IssueAsync(strict, approval);
        var cases = Approvals.Channels.Tests.Support.CaseFile.Lines("link-scanners.txt").Select(line => line.Split('|', 4)).ToList();
        var visits = 0;
        while (visits < 1000)
        {
            foreach (var scan in cases)
            {
                using var request = new HttpRequestMessage(new HttpMethod(scan[0]), $"/r/{token}{(visits % 2 == 0 ? "?verdict=approve" : "")}");
                request.Headers.TryAddWithoutValidation("User-Agent", scan[1]);
                if (scan[0] == "POST")
                {
                    request.Content = new ByteArrayContent(Encoding.UTF8.GetBytes(scan[3].Replace("\\r\\n", "\r\n", StringComparison.Ordinal)));
                    request.Content.Headers.TryAddWithoutValidation("Content-Type", scan[2]);
                }

                using var response = await strict.Client.SendAsync(request);
                ((int)response.StatusCode).ShouldBeOneOf(200, 401, 404, 405);
                if (scan[0] == "POST")
                    ((int)response.StatusCode).ShouldBe(401, scan[2]);
                visits++;
            }
        }

        var now = (await approval.Get(Ci)).Json;
        now.GetProperty("status").GetString().ShouldBe("pending");
        now.GetProperty("version").GetInt32().ShouldBe(1);
        (await PostAsync(strict, token, "verdict=approve", Ann)).Status.ShouldBe(200, "and the link still works for its person");
        (await approval.Decided(Ci)).Decision.GetProperty("outcome").GetString().ShouldBe("approved");
    }

    [Fact]
    public async Task Confirm_link_lets_its_recipient_vote_once()
    {
        var approval = await AskAsync(strict, """{"title":"Deploy <b>&","approvers":["user:ann@example.com","user:bob@example.com"],"requireMinApprovers":2}""");
        var token = await IssueAsync(strict, approval);

        var page = await GetAsync(strict, token, Ann);
        page.Status.ShouldBe(200);
        page.Text.ShouldContain("Deploy &lt;b&gt;&amp;");
        page.Text.ShouldContain("voting as ann@example.com");
        (await PostAsync(strict, token, "verdict=approve&comment=fine", Ann)).Status.ShouldBe(200);

        var vote = (await approval.Get(Ci)).Json.GetProperty("votes")[0];
        vote.GetProperty("channel").GetString().ShouldBe("email");
        vote.GetProperty("comment").GetString().ShouldBe("fine");
        (await approval.Delete(Ann, "/vote")).Expect(200);
        (await PostAsync(strict, token, "verdict=approve", Ann)).Status.ShouldBe(410);
        (await GetAsync(strict, token, Ann)).Status.ShouldBe(410);
        (await approval.Get(Ci)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Page_of_a_confirm_link_shows_a_long_description_without_folding_it()
    {
        var description = string.Concat(Enumerable.Range(1, 40).Select(step => $"- step {step}\n"));
        var approval = await AskAsync(strict, JsonSerializer.Serialize(new { title = "Deploy", description, approvers = new[] { "user:ann@example.com" } }));

        var page = (await GetAsync(strict, await IssueAsync(strict, approval), Ann)).Text;

        page.ShouldNotContain("<details");
        page.ShouldContain("<li>step 1</li>");
        page.ShouldContain("<li>step 40</li>");
    }

    [Fact]
    public async Task Confirm_link_lets_nobody_vote_on_the_run_that_they_started()
    {
        foreach (var service in new[] { strict, open })
        {
            var made = await service.PostAsync(User.Of("root@example.com", ["operator"]), "/api/keys", new { name = "ci", roles = new[] { "requester" } });
            var ci = new User("ci", made.Expect(201).String("key"));
            var approval = await service.CreateAsync(ci, new { title = "Deploy", initiator = "user:ann@example.com", approvers = new[] { "user:ann@example.com", "user:bob@example.com" } });
            var token = Convert.ToHexString(Guid.NewGuid().ToByteArray());
            await service.Services.GetRequiredService<IConfirmTokens>().AddAsync(
                ConfirmLinkIssuer.DigestOf(token), new ConfirmToken(Guid.Parse(approval.Id), Principal.User("ann@example.com"), 1), TimeSpan.FromDays(1), default);
            (await PostAsync(service, token, "verdict=approve", Ann)).Status.ShouldBe(403);
            (await approval.Get(ci)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);
        }
    }

    [Fact]
    public async Task Confirm_link_used_20_times_at_once_counts_once()
    {
        var approval = await AskAsync(strict, """{"title":"Deploy","approvers":["user:ann@example.com","user:bob@example.com"],"requireMinApprovers":2}""");
        var token = await IssueAsync(strict, approval);
        var answers = await Task.WhenAll(Enumerable.Range(0, 20).Select(i => PostAsync(strict, token, i % 2 == 0 ? "verdict=approve" : "verdict=approve&comment=x", Ann)));
        // The same form sent twice at once may get the same response twice. Only the number of votes matters.
        answers.ShouldContain(answer => answer.Status == 200);
        answers.ShouldAllBe(answer => answer.Status == 200 || answer.Status == 410);
        (await approval.Get(Ci)).Json.GetProperty("version").GetInt32().ShouldBe(2);
    }

    [Fact]
    public async Task Confirm_link_is_refused_for_everybody_except_its_recipient()
    {
        var approval = await AskAsync(strict);
        var token = await IssueAsync(strict, approval);
        (await GetAsync(strict, token, Bob)).Status.ShouldBe(403);
        (await PostAsync(strict, token, "verdict=approve", Bob)).Status.ShouldBe(403);
        (await PostAsync(strict, token, "verdict=approve", Ci)).Status.ShouldBe(403);
        var asked = await PostAsync(strict, token, "verdict=approve", null);
        asked.Status.ShouldBe(401);
        asked.Text.ShouldContain("/sign-in?returnUrl=%2Fr%2F");
        await ShouldBePendingAsync(approval);
    }

    [Fact]
    public async Task Confirm_link_is_invalid_after_the_decision_or_with_a_newer_revision()
    {
        var decided = await AskAsync(strict);
        var token = await IssueAsync(strict, decided);
        (await decided.Approve(Ann)).Expect(200);
        var late = await GetAsync(strict, token, Ann);
        late.Status.ShouldBe(409);
        late.Text.ShouldMatch(@"no longer pending\. Approved by [^,]*ann@example\.com\)?, \d+ \w{3} \d{4}, \d\d:\d\d UTC");
        (await PostAsync(strict, token, "verdict=reject&reason=no", Ann)).Status.ShouldBe(409);

        var staged = await AskAsync(strict, """{"title":"Deploy","stages":[{"rules":[{"from":["user:bob@example.com"],"min":1}]},{"rules":[{"from":["user:ann@example.com"],"min":1}]}]}""");
        var early = await IssueAsync(strict, staged);
        (await staged.Approve(Bob)).Expect(200);
        (await GetAsync(strict, early, Ann)).Status.ShouldBe(412);
        (await PostAsync(strict, early, "verdict=approve", Ann)).Status.ShouldBe(412);
        await ShouldBePendingAsync(staged);
    }

    [Fact]
    public async Task Confirm_link_stays_valid_after_a_refused_vote()
    {
        var approval = await AskAsync(strict, """{"title":"Deploy","approvers":["user:ann@example.com"],"requireComment":true}""");
        var token = await IssueAsync(strict, approval);
        var refused = await PostAsync(strict, token, "verdict=approve", Ann);
        refused.Status.ShouldBe(422);
        refused.Text.ShouldContain($"href=\"/approvals/{approval.Id}\"");
        (await PostAsync(strict, token, "verdict=reject", Ann)).Status.ShouldBe(400);
        (await PostAsync(strict, token, "verdict=maybe", Ann)).Status.ShouldBe(400);
        (await PostAsync(strict, token, "", Ann)).Status.ShouldBe(400);
        (await PostAsync(strict, token, "verdict=approve&comment=seen", Ann)).Status.ShouldBe(200);

        var own = await AskAsync(strict, """{"title":"Deploy","approvers":["user:ann@example.com","user:ci@example.com"]}""");
        (await PostAsync(strict, await IssueAsync(strict, own, "ci@example.com"), "verdict=approve", User.Of("ci@example.com", ["approver"]))).Status.ShouldBe(403);
        await ShouldBePendingAsync(own);
    }

    [Fact]
    public async Task Confirm_page_uses_the_comment_as_the_reason_of_a_rejection_and_keeps_it_after_an_error()
    {
        var approval = await AskAsync(strict);
        var token = await IssueAsync(strict, approval);
        (await PostAsync(strict, token, "verdict=maybe&comment=I+looked+at+it", Ann)).Text.ShouldContain(">I looked at it</textarea>");
        (await PostAsync(strict, token, "verdict=reject&comment=I+looked+at+it", null)).Text.ShouldContain("I looked at it", Case.Sensitive, "the session ended while the text was typed");
        (await PostAsync(strict, token, "verdict=reject&comment=Not+like+this", Ann)).Status.ShouldBe(200);
        (await approval.Decided(Ci)).Decision.GetProperty("reason").GetString().ShouldBe("Not like this");
    }

    [Fact]
    public async Task Confirm_link_works_without_sign_in_up_to_a_priority_if_the_operator_allows_it()
    {
        var small = await AskAsync(open);
        (await PostAsync(open, await IssueAsync(open, small), "verdict=reject&reason=Not+now", null)).Status.ShouldBe(200);
        (await small.Decided(Ci)).Decision.GetProperty("by")[0].GetString().ShouldBe("user:ann@example.com");

        var big = await AskAsync(open, """{"title":"Deploy","approvers":["user:ann@example.com"],"priority":"high"}""");
        var token = await IssueAsync(open, big);
        (await PostAsync(open, token, "verdict=approve", null)).Status.ShouldBe(401);
        await ShouldBePendingAsync(big);
        (await PostAsync(open, token, "verdict=approve", Ann)).Status.ShouldBe(200);
    }

    /// <summary>
    /// One link of each kind: for a pending, a decided and a changed approval, a link that was already used, and a link that was never issued.
    /// </summary>
    private static async Task<Dictionary<string, string>> EveryKindAsync(Service service)
    {
        const string asked = """{"title":"Sell the harbour","description":"For a song.","approvers":["user:ann@example.com","user:bob@example.com"],"priority":"high"}""";
        var links = new Dictionary<string, string>(StringComparer.Ordinal) { ["pending"] = await IssueAsync(service, await AskAsync(service, asked)) };
        var decided = await AskAsync(service, asked);
        links["decided"] = await IssueAsync(service, decided);
        (await decided.Approve(Bob)).Expect(200);
        var staged = await AskAsync(service, """{"title":"Sell the harbour","priority":"high","stages":[{"rules":[{"from":["user:bob@example.com"],"min":1}]},{"rules":[{"from":["user:ann@example.com"],"min":1}]}]}""");
        links["changed"] = await IssueAsync(service, staged);
        (await staged.Approve(Bob)).Expect(200);
        links["used"] = await IssueAsync(service, await AskAsync(service, """{"title":"Sell the harbour","approvers":["user:ann@example.com","user:bob@example.com"],"requireMinApprovers":2,"priority":"high"}"""));
        (await PostAsync(service, links["used"], "verdict=approve", Ann)).Status.ShouldBe(200);
        links["unknown"] = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
        return links;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Confirm_link_reveals_nothing_before_sign_in_not_even_whether_the_approval_exists(bool confirmWithoutSignIn)
    {
        var service = confirmWithoutSignIn ? open : strict;
        var answers = new List<(string Kind, int Status, string? Location, string Text)>();
        foreach (var (kind, token) in await EveryKindAsync(service))
        {
            foreach (var (method, query) in new[] { ("GET", ""), ("GET", "?verdict=approve"), ("HEAD", ""), ("POST", "") })
            {
                using var request = new HttpRequestMessage(new HttpMethod(method), $"/r/{token}{query}");
                if (method == "POST")
                    request.Content = new StringContent("verdict=approve", Encoding.UTF8, "application/x-www-form-urlencoded");
                using var client = service.NewClient(followsRedirects: false);
                using var response = await client.SendAsync(request);
                var text = await response.Content.ReadAsStringAsync();
                text.ShouldNotContain("harbour");
                text.ShouldNotContain("song");
                text.ShouldNotContain("ann@example.com");
                response.Headers.CacheControl!.NoStore.ShouldBeTrue();
                response.Headers.GetValues("X-Robots-Tag").Single().ShouldBe("noindex");
                response.Headers.GetValues("Referrer-Policy").Single().ShouldBe("same-origin");
                response.Headers.Contains("Set-Cookie").ShouldBeFalse();
                answers.Add((method, (int)response.StatusCode, response.Headers.Location?.ToString().Replace(token, "TOKEN", StringComparison.Ordinal), text.Replace(token, "TOKEN", StringComparison.Ordinal)));
            }
        }

        var kinds = answers.Distinct().ToList();
        kinds.Count(answer => answer.Kind == "GET").ShouldBe(2, "one for each query");
        kinds.Count(answer => answer.Kind == "HEAD").ShouldBe(1);
        kinds.Count(answer => answer.Kind == "POST").ShouldBe(1);
        kinds.ShouldAllBe(answer => answer.Kind == "POST" ? answer.Status == 401 : answer.Status == 302 && answer.Location!.StartsWith("/sign-in?returnUrl=%2Fr%2FTOKEN"));
    }

    [Fact]
    public async Task Confirm_link_reveals_neither_the_approval_nor_its_recipient_to_another_user()
    {
        var eve = User.Approver("eve@example.com");
        foreach (var (kind, token) in (await EveryKindAsync(strict)).Where(link => link.Key != "unknown"))
        {
            foreach (var answer in new[] { await GetAsync(strict, token, eve), await PostAsync(strict, token, "verdict=approve", eve) })
            {
                answer.Status.ShouldBe(403, kind);
                answer.Text.ShouldContain("someone else");
                answer.Text.ShouldNotContain("harbour");
                answer.Text.ShouldNotContain("ann@example.com");
            }
        }
    }

    [Fact]
    public async Task Confirm_link_reveals_nothing_to_a_recipient_who_may_no_longer_read_the_approval()
    {
        var approval = await AskAsync(strict, """{"title":"Sell the harbour","approvers":["group:security"]}""");
        var token = await IssueAsync(strict, approval);
        var inGroup = User.Approver("ann@example.com", "security");
        (await GetAsync(strict, token, inGroup)).Text.ShouldContain("harbour");
        foreach (var outside in new[] { Ann, User.Of("ann@example.com", ["requester"], "security"), User.Of("ann@example.com", []) })
        {
            foreach (var answer in new[] { await GetAsync(strict, token, outside), await PostAsync(strict, token, "verdict=approve", outside) })
            {
                answer.Status.ShouldBe(403);
                answer.Text.ShouldNotContain("harbour");
            }
        }

        await ShouldBePendingAsync(approval);
    }

    [Theory]
    [InlineData("x")]
    [InlineData("..%2f..%2fapi")]
    [InlineData("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    [InlineData("'%3B--")]
    public async Task Confirm_link_that_was_never_issued_returns_404(string token)
    {
        (await GetAsync(strict, token, Ann)).Status.ShouldBe(404);
        (await PostAsync(strict, token, "verdict=approve", Ann)).Status.ShouldBe(404);
    }

    [Theory]
    [InlineData("--x\r\nno end")]
    [InlineData("--x\r\nContent-Disposition: form-data; name=\"verdict\"\r\n\r\napprove")]
    public async Task Confirm_form_that_cannot_be_parsed_returns_400(string body)
    {
        using var content = new ByteArrayContent(Encoding.UTF8.GetBytes(body));
        content.Headers.TryAddWithoutValidation("Content-Type", "multipart/form-data; boundary=x");
        using var answer = await strict.Client.PostAsync("/r/unknown", content);
        answer.StatusCode.ShouldBe(HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task Confirm_form_with_a_repeated_field_is_refused_and_keeps_the_text_and_the_link()
    {
        var approval = await AskAsync(strict);
        var token = await IssueAsync(strict, approval);
        var refused = await PostAsync(strict, token, "verdict=approve&comment=first+draft&comment=second+draft", Ann);
        refused.Status.ShouldBe(400);
        var page = WebUtility.HtmlDecode(refused.Text);
        page.ShouldContain("The form contains the field “comment” more than once.");
        page.ShouldContain("first draft\n\nsecond draft</textarea>");
        await ShouldBePendingAsync(approval);
        (await PostAsync(strict, token, "verdict=approve&comment=second+draft", Ann)).Status.ShouldBe(200);
    }

    [Theory]
    [InlineData("""{"name":"limit","type":"number"}""", false)]
    [InlineData("""{"name":"target","default":"canary"}""", false)]
    [InlineData("""{"name":"note"}""", true)]
    public async Task Confirm_page_does_not_approve_an_optional_value_that_it_cannot_show(string input, bool approves)
    {
        var approval = await AskAsync(strict, $$"""{"title":"Deploy","approvers":["user:ann@example.com"],"inputs":[{{input}}]}""");
        var token = await IssueAsync(strict, approval);

        (await GetAsync(strict, token, Ann)).Text.Contains("value=\"approve\"", StringComparison.Ordinal).ShouldBe(approves);
        ((await PostAsync(strict, token, "verdict=approve", Ann)).Status == 200).ShouldBe(approves);
    }

    [Fact]
    public async Task Confirm_page_asks_for_Yes_or_No_before_an_approval_but_not_before_a_rejection()
    {
        const string Body = """
            {"title":"Deploy","approvers":["user:ann@example.com"],"inputs":[
              {"name":"backup","label":"Backup verified","type":"boolean","required":true,"default":"true"},{"name":"night","type":"boolean","required":true}]}
            """;
        var approval = await AskAsync(strict, Body);
        var token = await IssueAsync(strict, approval);
        var page = (await GetAsync(strict, token, Ann)).Text;
        page.ShouldContain("name=\"input.backup\" value=\"false\"");
        page.ShouldNotMatch("<input[^>]* checked");

        var refused = await PostAsync(strict, token, "verdict=approve&input.night=true", Ann);
        refused.Status.ShouldBe(400);
        WebUtility.HtmlDecode(refused.Text).ShouldContain("Choose Yes or No for “Backup verified”.");
        refused.Text.ShouldMatch("name=\"input.night\" value=\"true\"[^>]* checked");
        (await PostAsync(strict, token, "verdict=approve&input.night=true&input.backup=false", Ann)).Status.ShouldBe(200);
        (await approval.Decided(Ci)).Decision.GetProperty("inputs").GetRawText().ShouldBe("""{"backup":false,"night":true}""");

        (await PostAsync(strict, await IssueAsync(strict, await AskAsync(strict, Body)), "verdict=reject&comment=No+backup", Ann)).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Confirm_page_has_no_scripts_and_forbids_framing_and_caching()
    {
        var approval = await AskAsync(strict);
        using var request = new HttpRequestMessage(HttpMethod.Get, "/r/" + await IssueAsync(strict, approval));
        request.Headers.Authorization = new("Bearer", Ann.Token);
        using var response = await strict.Client.SendAsync(request);
        response.StatusCode.ShouldBe(HttpStatusCode.OK);
        var policy = response.Headers.GetValues("Content-Security-Policy").Single();
        policy.ShouldContain("default-src 'none'");
        policy.ShouldContain("frame-ancestors 'none'");
        policy.ShouldNotContain("unsafe");
        response.Headers.CacheControl!.NoStore.ShouldBeTrue();
        response.Headers.GetValues("Referrer-Policy").Single().ShouldBe("same-origin");
        (await response.Content.ReadAsStringAsync()).ShouldNotContain("<script");
    }

    private static Service New(params (string, string)[] settings) => new(
        "sqlite", null,
        [("Channels:Default", "in-app"), ("Channels:Email:Host", "localhost"), ("Channels:Email:Port", $"{Ports.Free()}"), ("Channels:Email:FromEmail", "a@example.com"), ("Channels:Email:ConfirmLinks", "true"), ("PublicUrl", "https://approvals.example.com"), .. settings]);

    private static Task<Approval> AskAsync(Service service, string body = """{"title":"Deploy","approvers":["user:ann@example.com"]}""") => service.CreateAsync(Ci, JsonElement.Parse(body));

    /// <summary>Stores a confirm token as the email channel does, and returns the token.</summary>
    private static async Task<string> IssueAsync(Service service, Approval approval, string person = "ann@example.com")
    {
        var token = Convert.ToHexString(Guid.NewGuid().ToByteArray());
        var revision = (await approval.Get(Ci)).Json.GetProperty("revision").GetInt32();
        await service.Services.GetRequiredService<IConfirmTokens>().AddAsync(
            ConfirmLinkIssuer.DigestOf(token), new ConfirmToken(Guid.Parse(approval.Id), Principal.User(person), revision), TimeSpan.FromDays(1), default);
        return token;
    }

    private static async Task ShouldBePendingAsync(Approval approval) => (await approval.Get(Ci)).Json.GetProperty("status").GetString().ShouldBe("pending");

    private static Task<Reply> GetAsync(Service service, string token, User? user) => CallAsync(service, HttpMethod.Get, token, null, user);

    private static Task<Reply> PostAsync(Service service, string token, string form, User? user) => CallAsync(service, HttpMethod.Post, token, form, user);

    private static async Task<Reply> CallAsync(Service service, HttpMethod method, string token, string? form, User? user)
    {
        using var request = new HttpRequestMessage(method, "/r/" + token);
        if (form is not null)
            request.Content = new StringContent(form, Encoding.UTF8, "application/x-www-form-urlencoded");
        if (user is not null)
            request.Headers.Authorization = new("Bearer", user.Token);
        using var response = await service.Client.SendAsync(request);
        return new Reply((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>The tests of this class share these services, because every test creates its own approvals and links.</summary>
    public sealed class Services : IAsyncLifetime
    {
        internal Service Strict { get; } = New();

        internal Service Open { get; } = New(("Channels:Email:ConfirmWithoutSignIn", "true"));

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync()
        {
            await Strict.DisposeAsync();
            await Open.DisposeAsync();
        }
    }
}
