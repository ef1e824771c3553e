using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Reading;

/// <summary>Lists include the requests that the caller initiated, and can be filtered by the initiator.</summary>
public abstract class InitiatorListTests(SharedServices services)
{
    [Theory]
    [InlineData("pending")]
    [InlineData("history")]
    public async Task List_has_the_runs_that_a_user_started_and_their_own_requests(string list)
    {
        var name = Guid.NewGuid().ToString("N");
        var (eva, root) = (User.Of($"eva-{name}@company.com", ["requester"]), User.Of($"root-{name}@company.com", ["operator"]));
        var ci = new User(name, (await services.One.PostAsync(root, "/api/keys", new { name, roles = new[] { "requester" } })).Expect(201).String("key")!);
        string[] approvers = [$"user:ann-{name}"];
        Approval[] created =
        [
            await services.One.CreateAsync(ci, new { title = "Started", approvers, initiator = "user:" + eva.Name }),
            await services.One.CreateAsync(eva, new { title = "Own", approvers }),
            await services.One.CreateAsync(ci, new { title = "Only notified", approvers, notifyUsers = new[] { eva.Name } }),
            await services.One.CreateAsync(ci, new { title = "Someone else", approvers, initiator = $"user:other-{name}" }),
        ];
        foreach (var approval in list == "history" ? created : [])
            (await approval.Post(root, "/cancel", new { })).Expect(200);

        foreach (var (reader, query) in ((User, string)[])[(eva, ""), (eva, $"initiator={eva.Name}"), (root, $"initiator=user:{eva.Name}"), (User.Of(eva.Name, ["auditor"]), $"initiator={eva.Name}")])
            (await TitlesAsync(reader, query)).ShouldBe(["Own", "Started"], query);
        (await TitlesAsync(eva, $"initiator=user:other-{name}")).ShouldBeEmpty();
        (await TitlesAsync(root, $"initiator=service:{name}")).ShouldBeEmpty();

        async Task<List<string?>> TitlesAsync(User reader, string query) =>
        [
            .. (await services.One.GetAsync(reader, $"/api/approvals/{list}?{query}")).Expect(200).Json.GetProperty("items").EnumerateArray()
                .Select(item => item.GetProperty("title").GetString()).Order(StringComparer.Ordinal),
        ];
    }
}
