using System.Net.Http.Headers;
using System.Text.RegularExpressions;
using Approvals.Common.Text;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Rendering;

/// <summary>Texts that users enter. The API refuses them or stores them, and every page marks the hidden characters in them.</summary>
[Trait("Tier", "CI")]
public sealed partial class TextTests(SqliteServices shared) : IClassFixture<SqliteServices>
{
    private static readonly User Ann = User.Of("ann@example.com", ["approver"], "Security Team");
    private static readonly User Operator = User.Of("ops@example.com", ["operator"]);
    private readonly Service service = shared.One;

    /// <summary>Each test has its own requester, so that the lists that it reads have its request and not those of all other tests.</summary>
    private readonly User ci = User.Of($"ci-{Guid.NewGuid():N}@example.com", ["requester"]);

    public static TheoryData<int> Cases => [.. Enumerable.Range(0, TextCases.Texts.Count)];

    [MatrixTheory(10, CiCases = 30)]
    [MemberData(nameof(Cases))]
    public async Task Text_is_refused_with_its_field_or_shown_with_marked_hidden_characters(int index)
    {
        var given = TextCases.Texts[index];
        var (reply, id, field) = await SendAsync(given);
        reply.Status.ShouldBe(given.Status == 201 && field is not null && id is not null && reply.Status == 200 ? 200 : given.Status, reply.Text);
        if (given.Status == 400)
        {
            var named = reply.Json.GetProperty("errors").EnumerateObject().Select(error => error.Name).ToList();
            named.ShouldContain(name => name.StartsWith(field!, StringComparison.Ordinal), string.Join(", ", named));
        }
        else if (given.Marks is not null)
        {
            foreach (var (where, page) in await PagesOf(id!))
            {
                Unmarked(page).ShouldBeEmpty(where);
                if (where is "page" or "panel")
                    given.Marks.ShouldAllBe(mark => page.Contains(mark, StringComparison.Ordinal), where);
            }
        }
    }

    [Fact]
    public async Task Vote_counts_for_a_group_whose_name_has_spaces()
    {
        foreach (var name in new[] { "Security Team", "SECURITY TEAM", "CN=Security Team,OU=Groups,DC=example,DC=com" })
        {
            var approval = await service.CreateAsync(ci, new { title = "Deploy", approvers = new[] { "group:" + name } });
            (await approval.Approve(User.Approver("dora@example.com", name))).Expect(200).String("status").ShouldBe("approved");
        }
    }

    [Fact]
    public async Task Hidden_characters_are_marked_on_every_page_and_in_the_CSV()
    {
        const string Evil = "a\u202eb\u200bc\u2066d\u00ade";
        var approval = await service.CreateAsync(ci, new
        {
            title = "Marks",
            description = $"{Evil} `{Evil}` [{Evil}](https://example.com \"{Evil}\")\n\n```\n{Evil}\n```",
            context = new Dictionary<string, object> { [Evil] = Evil, ["deep"] = new Dictionary<string, object> { [Evil] = new[] { Evil } } },
            approvers = new[] { "user:ann@example.com", "user:bob@example.com", "user:eve@example.com" },
            requireMinApprovers = 3,
            inputs = new[] { new { name = "ticket", type = "string" } },
        });
        (await approval.Post(Ann, "/comments", new { text = Evil })).Expect(201);
        (await approval.Approve(Ann, new { comment = Evil, inputs = new { ticket = Evil } })).Expect(200);
        (await approval.Post(User.Approver("bob@example.com"), "/delegate", new { to = "user:dan@example.com", reason = Evil })).Expect(200);
        foreach (var (where, page) in await PagesOf(approval.Id))
            Unmarked(page).ShouldBeEmpty(where);
        (await approval.Reject(User.Approver("eve@example.com"), Evil)).Expect(200);
        foreach (var (where, page) in await PagesOf(approval.Id))
            Unmarked(page).ShouldBeEmpty(where);
        var csv = await ReadAsync(Operator, "/api/approvals/history", ("Accept", "text/csv"));
        csv.ShouldContain("a[U+202E]b");
        Unmarked(csv).ShouldBeEmpty();
    }

    [Fact]
    public async Task Users_with_the_same_short_name_are_shown_in_full_on_every_page()
    {
        string[] approvers = ["user:cfo@company.example", "user:cfo@evil.example", "group:cfo"];
        var approval = await service.CreateAsync(ci, new { title = "Told apart", approvers, requireMinApprovers = 2 });
        foreach (var (where, page) in await PagesOf(approval.Id))
        {
            if (where is "page" or "panel" or "embedded card")
                approvers.ShouldAllBe(name => TextOf(page).Contains(name, StringComparison.Ordinal), where);
        }

        (await approval.Approve(User.Approver("cfo@company.example"))).Expect(200);
        (await approval.Approve(User.Approver("cfo@evil.example"))).Expect(200);
        var history = TextOf(await ReadAsync(Operator, "/history"));
        history.ShouldContain("user:cfo@company.example");
        history.ShouldContain("user:cfo@evil.example");
        var statistics = TextOf(await ReadAsync(Operator, "/statistics"));
        statistics.ShouldContain("user:cfo@company.example");
        statistics.ShouldContain("user:cfo@evil.example");
    }

    [Fact]
    public async Task Page_labels_a_group_as_a_group()
    {
        var approval = await service.CreateAsync(ci, new { title = "Kinds", approvers = new[] { "group:legal", "user:ann@example.com" } });
        var page = await ReadAsync(Operator, "/approvals/" + approval.Id);
        TextOf(PageUse.IconsAsWords(page)).ShouldContain("[group] legal");
    }

    /// <summary>Sends the text in the field that the test case names. The returned field is the one that an error response must name.</summary>
    private async Task<(Reply Reply, string? Id, string? Field)> SendAsync(TextCase given)
    {
        var text = given.Text;
        var (body, field) = given.Field switch
        {
            "title" => (Draft(("title", text)), "title"),
            "description" => (Draft(("description", text)), "description"),
            "workflowId" => (Draft(("workflowId", text)), "workflowId"),
            "jobId" => (Draft(("jobId", text)), "jobId"),
            "tag key" => (Draft(("tags", new Dictionary<string, string> { [text] = "x" })), "tags"),
            "tag value" => (Draft(("tags", new Dictionary<string, string> { ["team"] = text })), "tags"),
            "context value" => (Draft(("context", new Dictionary<string, object> { ["fact"] = text })), "context"),
            "context name" => (Draft(("context", new Dictionary<string, object> { [text] = 1 })), "context"),
            "approvers" => (Draft(("approvers", new[] { text })), "approvers[0]"),
            "escalation to" => (Draft(("timeoutMs", 60_000), ("timeoutAction", "escalate"), ("escalation", new[] { new { afterMs = 1000, to = new[] { text } } })), "escalation[0].to[0]"),
            "notifyUsers" => (Draft(("notifyUsers", new[] { text })), "notifyUsers[0]"),
            "stage name" => (Staged(text), "stages[0].name"),
            "input name" => (Draft(("inputs", new[] { new { name = text, type = "string" } })), "inputs[0].name"),
            "input label" => (Draft(("inputs", new[] { new { name = "ticket", label = text, type = "string" } })), "inputs[0].label"),
            "input choice" => (Draft(("inputs", new[] { new { name = "ticket", type = "choice", choices = new[] { text, "other" } } })), "inputs[0].choices"),
            _ => (null, (string?)null),
        };
        if (body is not null)
        {
            var created = await service.PostAsync(ci, "/api/approvals", body);
            return (created, created.Status == 201 ? created.String("id") : null, field);
        }

        var approval = await service.CreateAsync(ci, Draft(("requireMinApprovers", 2), ("approvers", new[] { "user:ann@example.com", "user:eve@example.com" }), ("inputs", new[] { new { name = "ticket", type = "string" } })));
        return given.Field switch
        {
            "reason" or "kept reason" => (await approval.Reject(Ann, text), approval.Id, "reason"),
            "override reason" => (await approval.Post(Operator, "/override", new { outcome = "approved", reason = text }), approval.Id, "reason"),
            "comment" => (await approval.Post(Ann, "/comments", new { text }), approval.Id, "text"),
            "input value" => (await approval.Approve(Ann, new { inputs = new { ticket = text } }), approval.Id, "inputs"),
            "delegate to" => (await approval.Post(Ann, "/delegate", new { to = text }), approval.Id, "to"),
            _ => throw new InvalidOperationException($"No field is called {given.Field}."),
        };
    }

    private async Task<IReadOnlyList<(string Where, string Html)>> PagesOf(string id) =>
    [
        ("page", await ReadAsync(Operator, "/approvals/" + id)),
        ("panel", await ReadAsync(Operator, "/approvals/" + id, ("X-Fragment", "1"))),
        ("card", await ReadAsync(Operator, $"/?tab=all&ids={id}", ("X-Fragment", "1"))),
        ("context", await ReadAsync(Operator, $"/approvals/{id}/context")),
        ("review view", await ReadAsync(Operator, $"/approvals/{id}/review")),
        ("timeline", await ReadAsync(Operator, $"/approvals/{id}/timeline")),
        ("confirmation", await ReadAsync(Operator, $"/approvals/{id}/override")),
        ("inbox", await ReadAsync(Operator, "/?tab=all&requester=user:" + ci.Name)),
        ("history", await ReadAsync(Operator, "/history?requester=user:" + ci.Name)),
        ("notifications", await ReadAsync(Ann, "/notifications")),
        ("embedded card", await ReadAsync(Operator, "/embed/cards/" + id)),
        ("embedded inbox", await ReadAsync(Ann, "/embed/inbox")),
    ];

    private async Task<string> ReadAsync(User user, string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", user.Token);
        foreach (var (name, value) in headers)
            request.Headers.TryAddWithoutValidation(name, value);
        using var response = await service.Client.SendAsync(request);
        var text = System.Net.WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync());
        ((int)response.StatusCode).ShouldBe(200, path + text);
        return text;
    }

    private static Dictionary<string, object> Draft(params (string Name, object Value)[] parts)
    {
        var draft = new Dictionary<string, object>(StringComparer.Ordinal) { ["title"] = "Deploy" };
        foreach (var (name, value) in parts)
            draft[name] = value;
        return draft;
    }

    private static Dictionary<string, object> Staged(string name) =>
        Draft(("stages", new[] { new { name, rules = new[] { new { from = new[] { "user:ann@example.com" }, min = 1 } } } }));

    /// <summary>
    /// The hidden characters that the page shows without a mark. The data-pointer attributes are ignored, because only scripts read them.
    /// </summary>
    private static IReadOnlyList<string> Unmarked(string html) =>
        [.. HiddenCharacters.Runs(Pointers().Replace(html, "")).Where(run => run.IsHidden).Select(run => run.Text)];

    private static string TextOf(string html) => Spaces().Replace(System.Net.WebUtility.HtmlDecode(Tags().Replace(html, "")), " ");

    [GeneratedRegex(" data-pointer=\"[^\"]*\"", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Pointers();

    [GeneratedRegex("<[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Tags();

    [GeneratedRegex(@"\s+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Spaces();
}
