using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Notifications;

/// <summary>Notifications over HTTP, on both databases. Some tests have the names of the acceptance tests of the first version.</summary>
public abstract class NotificationTests
{
    private static readonly User Stranger = User.Approver("stranger@company.com");
    private static readonly User Operator = User.Of("ops@company.com", ["operator"]);

    // Each test has its own users, because it counts their notifications and all tests share the service.
    private readonly User ci = User.Of(New("ci"), ["requester"]);
    private readonly User ann;
    private readonly User bob;
    private readonly string security = New("security");

    protected NotificationTests(SharedServices services)
    {
        Service = services.One;
        ann = User.Approver(New("ann"), security);
        bob = User.Approver(New("bob"), security);
    }

    private Service Service { get; }

    [Fact]
    public async Task Status_updates()
    {
        var approval = await AskAsync("in-app");
        var delivery = (await DeliveriesAsync(approval, 1))[0];
        delivery.ToString().ShouldStartWith("{\"id\":");
        (delivery.GetProperty("channel").GetString(), delivery.GetProperty("recipient").GetString(), delivery.GetProperty("event").GetString())
            .ShouldBe(("in-app", "user:" + ann.Name, "requested"));
        (delivery.GetProperty("status").GetString(), delivery.GetProperty("attempts").GetInt32(), delivery.GetProperty("template").GetString())
            .ShouldBe(("sent", 1, "approval-requested"));
        delivery.GetProperty("history")[0].GetProperty("status").GetString().ShouldBe("sent");
        (await Service.PostAsync(ann, $"/api/notifications/{delivery.GetProperty("id").GetString()}/read")).Expect(200);
        (await DeliveriesAsync(approval, 1))[0].GetProperty("status").GetString().ShouldBe("read");
        (await approval.Get(Stranger, "/notifications")).Expect(404);
    }

    [Fact]
    public async Task Requester_learns_neither_the_errors_nor_the_recipients_whom_the_request_does_not_name()
    {
        // No mail server is configured, so this delivery has an error.
        var approval = await AskAsync("email", "in-app");
        (await Service.PostAsync(ann, $"/api/approvals/{approval.Id}/delegate", new { to = "user:" + bob.Name })).Expect(200);
        IReadOnlyList<System.Text.Json.JsonElement> whole = [];
        await Eventually.Async(async () => (whole = await ItemsAsync(Operator)).Any(item => Recipient(item) == "user:" + bob.Name));
        whole.ShouldContain(item => Recipient(item) == "user:" + ann.Name && item.GetProperty("lastError").GetString() != null);

        foreach (var (reader, known) in new[] { (ci, ann), (bob, bob) })
        {
            var seen = await ItemsAsync(reader);
            seen.Count.ShouldBe((await ItemsAsync(Operator)).Count, "each delivery has its channel and its state");
            seen.ShouldContain(item => Recipient(item) == "user:" + known.Name);
            seen.ShouldAllBe(item => item.GetProperty("lastError").GetString() == null);
            seen.SelectMany(item => item.GetProperty("history").EnumerateArray()).ShouldAllBe(attempt => attempt.GetProperty("error").GetString() == null);
        }

        var requester = await ItemsAsync(ci);
        requester.ShouldContain(item => Recipient(item) == null);
        requester.ShouldAllBe(item => Recipient(item) != "user:" + bob.Name);

        async Task<IReadOnlyList<System.Text.Json.JsonElement>> ItemsAsync(User reader) => [.. (await approval.Get(reader, "/notifications")).Expect(200).Json.GetProperty("items").EnumerateArray()];
    }

    [Fact]
    public async Task Read_tracking()
    {
        var first = await AskAsync("in-app");
        var second = await AskAsync("in-app");
        await DeliveriesAsync(first, 1);
        await DeliveriesAsync(second, 1);
        (await Service.GetAsync(ann, "/api/notifications/count")).Expect(200).Text.ShouldBe("""{"unread":2}""");
        var page = (await Service.GetAsync(ann, "/api/notifications?limit=1")).Expect(200).Json;
        var item = page.GetProperty("items")[0];
        (item.GetProperty("approvalId").GetString(), item.GetProperty("title").GetString(), item.GetProperty("readAt").ValueKind)
            .ShouldBe((second.Id, "Deploy", System.Text.Json.JsonValueKind.Null));
        var rest = (await Service.GetAsync(ann, $"/api/notifications?limit=1&cursor={page.GetProperty("nextCursor").GetString()}")).Expect(200).Json;
        rest.GetProperty("items")[0].GetProperty("approvalId").GetString().ShouldBe(first.Id);
        rest.GetProperty("nextCursor").ValueKind.ShouldBe(System.Text.Json.JsonValueKind.Null);

        var path = $"/api/notifications/{item.GetProperty("id").GetString()}/read";
        (await Service.PostAsync(bob, path)).ExpectProblem(404, "not-found");
        (await Service.PostAsync(ann, path)).Expect(200).Json.GetProperty("readAt").ValueKind.ShouldBe(System.Text.Json.JsonValueKind.String);
        (await Service.GetAsync(ann, "/api/notifications?unread=true")).Expect(200).Json.GetProperty("items").GetArrayLength().ShouldBe(1);
        (await Service.PostAsync(ann, "/api/notifications/read-all")).Expect(200).Text.ShouldBe("""{"unread":0}""");
        (await Service.GetAsync(ann, "/api/notifications/count")).Expect(200).Text.ShouldBe("""{"unread":0}""");

        await DeliveriesAsync(await AskAsync("in-app"), 1);
        (await Service.PostAsync(ann, $"/api/notifications/read-all?until={item.GetProperty("id").GetString()}")).Expect(200).Text.ShouldBe("""{"unread":1}""");
        (await Service.PostAsync(ann, "/api/notifications/read-all?until=yesterday")).ExpectProblem(400, "invalid-request");
    }

    [Fact]
    public async Task Notification_of_a_request_is_resolved_by_the_decision()
    {
        var approval = await AskAsync("in-app");
        await DeliveriesAsync(approval, 1);
        (await approval.Approve(ann)).Expect(200);
        await Eventually.Async(async () => (await Service.GetAsync(ci, "/api/notifications/count")).Text == """{"unread":1}""");
        var item = (await Service.GetAsync(ann, "/api/notifications")).Json.GetProperty("items").EnumerateArray().Single(entry => entry.GetProperty("event").GetString() == "requested");
        item.GetProperty("resolvedAt").ValueKind.ShouldBe(System.Text.Json.JsonValueKind.String);
    }

    [Fact]
    public async Task Retry_of_failed_notifications()
    {
        var approval = await AskAsync("email");
        var failed = (await DeliveriesAsync(approval, 3)).Single(delivery => delivery.GetProperty("channel").GetString() == "email");
        failed.GetProperty("status").GetString().ShouldBe("failed");
        failed.GetProperty("lastError").ValueKind.ShouldBe(System.Text.Json.JsonValueKind.Null, "the requester does not read errors");
        (await approval.Get(Operator, "/notifications")).Expect(200).Text.ShouldContain("not configured");
        var path = $"/api/deliveries/{failed.GetProperty("id").GetString()}/retry";
        (await Service.PostAsync(ann, path)).ExpectProblem(403, "forbidden");
        (await Service.PostAsync(Operator, path)).Expect(200).String("status").ShouldBe("pending");
        (await Service.PostAsync(Operator, $"/api/deliveries/{Guid.NewGuid()}/retry")).ExpectProblem(404, "not-found");
    }

    [Fact]
    public async Task Preferences_are_stored_and_validated()
    {
        (await Service.GetAsync(ann, "/api/preferences")).Expect(200).Text.ShouldBe("""{"channels":null,"timeZone":null,"quietHours":null,"outOfOffice":null}""");
        var wanted = new { channels = new { requested = new[] { "email" } }, quietHours = new { from = "22:00", to = "07:00", timeZone = "Europe/Berlin" } };
        var kept = (await Service.SendAsync(ann, HttpMethod.Put, "/api/preferences", wanted)).Expect(200);
        (await Service.GetAsync(ann, "/api/preferences")).Expect(200).Text.ShouldBe(kept.Text);
        (await Service.GetAsync(bob, "/api/preferences")).Expect(200).Text.ShouldNotBe(kept.Text);
        (await Service.SendAsync(ann, HttpMethod.Put, "/api/preferences", new { channels = new { requested = new[] { "pigeon" } } }))
            .Expect(400).Json.GetProperty("errors").TryGetProperty("channels.requested", out _).ShouldBeTrue();
        (await Service.SendAsync(ann, HttpMethod.Put, "/api/preferences", new { outOfOffice = new { from = "2026-12-21T08:00:00Z", to = "2026-12-20T08:00:00Z", @delegate = "group:ops" } }))
            .Expect(400).Json.GetProperty("errors").EnumerateObject().Select(error => error.Name).ShouldBe(["outOfOffice.to", "outOfOffice.delegate"], ignoreOrder: true);
        (await Service.SendAsync(ann, HttpMethod.Put, "/api/preferences", new { mood = "calm" })).ExpectProblem(400, "invalid-request");
    }

    [Fact]
    public async Task Create_response_contains_the_delegation_of_an_approver_who_is_out_of_office()
    {
        var away = User.Approver(New("away"));
        var absence = new { outOfOffice = new { from = "2026-01-01T00:00:00Z", to = "2999-01-01T00:00:00Z", @delegate = "user:" + bob.Name } };
        (await Service.SendAsync(away, HttpMethod.Put, "/api/preferences", absence)).Expect(200);
        var id = "";
        // Because the approval may live on the other node, which learns within seconds who is out of office, we ask more than once.
        await Eventually.Async(async () =>
        {
            var created = (await Service.PostAsync(ci, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:" + away.Name } })).Expect(201);
            id = created.String("id");
            return created.Json.GetProperty("version").GetInt32() == 2;
        });
        (await Service.PostAsync(bob, $"/api/approvals/{id}/approve")).Expect(200).String("status").ShouldBe("approved");
    }

    [Fact]
    public async Task Notification_to_a_group_is_sent_after_the_token_of_a_member_names_the_group()
    {
        (await Service.GetAsync(ann, "/api/notifications/count")).Expect(200);
        await Eventually.Async(async () =>
        {
            var approval = await Service.CreateAsync(ci, new { title = "Deploy", approvers = new[] { "group:" + security }, notifyChannels = new[] { "in-app" } });
            var deliveries = await DeliveriesAsync(approval, 1);
            return deliveries.Single(delivery => delivery.GetProperty("recipient").GetString() == "group:" + security).GetProperty("status").GetString() == "sent";
        });
    }

    private static string New(string name) => $"{name}-{Guid.NewGuid():N}";

    private static string? Recipient(System.Text.Json.JsonElement delivery) => delivery.GetProperty("recipient").GetString();

    private Task<Approval> AskAsync(params string[] channels) =>
        Service.CreateAsync(ci, new { title = "Deploy", approvers = new[] { "user:" + ann.Name }, notifyChannels = channels });

    private async Task<IReadOnlyList<System.Text.Json.JsonElement>> DeliveriesAsync(Approval approval, int count)
    {
        IReadOnlyList<System.Text.Json.JsonElement> deliveries = [];
        await Eventually.Async(async () =>
            (deliveries = [.. (await approval.Get(ci, "/notifications")).Expect(200).Json.GetProperty("items").EnumerateArray()]).Count >= count);
        return deliveries;
    }
}
