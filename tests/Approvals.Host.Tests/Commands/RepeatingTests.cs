using System.Net;
using Approvals.Application.Journal;
using Approvals.Application.Notifications;
using Approvals.Host.Tests.Support.Api;

namespace Approvals.Host.Tests.Commands;

/// <summary>Repeated requests with and without an idempotency key, and batches.</summary>
public sealed class RepeatingTests : IDisposable
{
    private static readonly (string, string) Key = ("Idempotency-Key", "key-1");

    private readonly ApiHost host = new();

    [Fact]
    public async Task Create_with_an_idempotency_key_has_one_effect_whatever_the_format_of_the_JSON()
    {
        using var first = await host.As("ci").PostAsync("/api/approvals", """{"title":"t","priority":"high"}""", Key);
        using var again = await host.As("ci").PostAsync("/api/approvals", """{ "priority": "high", "title": "t" }""", Key);
        using var other = await host.As("ci").PostAsync("/api/approvals", """{"title":"u"}""", Key);
        using var someoneElse = await host.As("cd").PostAsync("/api/approvals", """{"title":"u"}""", Key);

        first.StatusCode.ShouldBe(HttpStatusCode.Created);
        again.StatusCode.ShouldBe(HttpStatusCode.OK);
        (await again.JsonAsync()).GetProperty("id").GetGuid().ShouldBe((await first.JsonAsync()).GetProperty("id").GetGuid());
        await other.ShouldBeProblemAsync(422, "idempotency-key-reused");
        someoneElse.StatusCode.ShouldBe(HttpStatusCode.Created);
        host.World.Store.All().Count.ShouldBe(2);
    }

    [Fact]
    public async Task Comment_with_an_idempotency_key_is_stored_once_and_without_a_key_twice()
    {
        var id = await host.As("ci").CreateAsync();
        var path = $"/api/approvals/{id}/comments";

        using var first = await host.As("ann").PostAsync(path, """{"text":"a"}""", Key);
        using var again = await host.As("ann").PostAsync(path, """{"text":"a"}""", Key);
        using var other = await host.As("ann").PostAsync(path, """{"text":"b"}""", Key);
        using var free = await host.As("ann").PostAsync(path, """{"text":"a"}""");

        first.StatusCode.ShouldBe(HttpStatusCode.Created);
        again.StatusCode.ShouldBe(HttpStatusCode.OK);
        await other.ShouldBeProblemAsync(422, "idempotency-key-reused");
        free.StatusCode.ShouldBe(HttpStatusCode.Created);
        (await free.JsonAsync()).GetProperty("comments").GetArrayLength().ShouldBe(2);
    }

    [Fact]
    public async Task Idempotency_key_works_with_DELETE_and_is_scoped_to_its_route()
    {
        var id = await host.As("ci").CreateAsync();
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve", null, Key);
        using var retract = await host.As("ann").SendAsync("DELETE", $"/api/approvals/{id}/vote", null, Key);
        using var voteAgain = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        using var retractAgain = await host.As("ann").SendAsync("DELETE", $"/api/approvals/{id}/vote", null, Key);

        retract.StatusCode.ShouldBe(HttpStatusCode.OK);
        retractAgain.StatusCode.ShouldBe(HttpStatusCode.OK);
        (await retractAgain.JsonAsync()).GetProperty("votes").GetArrayLength().ShouldBe(1);
    }

    [Fact]
    public async Task Repeated_request_returns_409_while_the_first_one_is_in_progress()
    {
        var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var leave = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var id = await host.As("ci").CreateAsync();
        host.World.Before = () =>
        {
            arrived.TrySetResult();
            return leave.Task;
        };
        var first = host.As("ann").PostAsync($"/api/approvals/{id}/approve", "{}", Key);
        await arrived.Task.WaitAsync(Calls.Patience);

        using var second = await host.As("ann").PostAsync($"/api/approvals/{id}/approve", "{}", Key);
        leave.SetResult();
        using var answered = await first.WaitAsync(Calls.Patience);
        using var third = await host.As("ann").PostAsync($"/api/approvals/{id}/approve", "{}", Key);

        await second.ShouldBeProblemAsync(409, "in-flight");
        answered.StatusCode.ShouldBe(HttpStatusCode.OK);
        third.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Notification_that_arrives_before_a_repeat_of_read_all_stays_unread()
    {
        Add(minute: 1);
        using var first = await host.As("ann").PostAsync("/api/notifications/read-all", null, Key);
        Add(minute: 2);

        using var again = await host.As("ann").PostAsync("/api/notifications/read-all", null, Key);
        using var other = await host.As("ann").PostAsync("/api/notifications/read-all", """{"other":"body"}""", Key);
        using var next = await host.As("ann").PostAsync("/api/notifications/read-all", null, ("Idempotency-Key", "key-2"));

        (await first.Content.ReadAsStringAsync()).ShouldBe("""{"unread":0}""");
        (await again.Content.ReadAsStringAsync()).ShouldBe("""{"unread":1}""");
        await other.ShouldBeProblemAsync(422, "idempotency-key-reused");
        (await next.Content.ReadAsStringAsync()).ShouldBe("""{"unread":0}""");

        void Add(int minute)
        {
            var id = Guid.CreateVersion7();
            host.Deliveries.Items[id] = new InAppNotification
            {
                Id = id,
                ApprovalId = Guid.NewGuid(),
                Event = "requested",
                Recipient = "user:ann",
                Title = "Deploy",
                CreatedAt = host.World.Now.AddMinutes(minute),
                ReadAt = null,
                ResolvedAt = null,
            };
        }
    }

    [Fact]
    public async Task Repeated_vote_without_an_idempotency_key_changes_nothing()
    {
        var id = await host.As("ci").CreateAsync();
        using var first = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");

        using var again = await host.As("ann").PostAsync($"/api/approvals/{id}/approve", """{"comment":"late"}""");

        again.StatusCode.ShouldBe(HttpStatusCode.OK);
        host.World.Version(id).ShouldBe(2);
    }

    [Fact]
    public async Task Batch_decides_each_entry_separately()
    {
        var open = await host.As("ci").CreateAsync("""{"title":"a"}""");
        var own = await host.As("ann").CreateAsync("""{"title":"b"}""");
        var hidden = await host.As("ci").CreateAsync("""{"title":"c","approvers":["user:bob"]}""");
        var moved = await host.As("ci").CreateAsync("""{"title":"d"}""");
        var body = $$"""
            {"decisions":[{"id":"{{open}}","verdict":"approve"},{"id":"{{own}}","verdict":"approve"},
            {"id":"{{hidden}}","verdict":"reject","reason":"x"},{"id":"{{moved}}","verdict":"approve","revision":5}]}
            """;

        using var response = await host.As("ann").PostAsync("/api/approvals/batch", body, Key);
        using var again = await host.As("ann").PostAsync("/api/approvals/batch", body, Key);

        response.StatusCode.ShouldBe(HttpStatusCode.OK);
        var results = (await response.JsonAsync()).GetProperty("results").EnumerateArray().ToList();
        results.ConvertAll(result => result.GetProperty("status").GetInt32()).ShouldBe([200, 403, 404, 412]);
        results[0].GetProperty("approval").GetProperty("status").GetString().ShouldBe("approved");
        results[1].GetProperty("problem").GetProperty("code").GetString().ShouldBe("self-approval");
        (await again.JsonAsync()).GetProperty("results")[0].GetProperty("status").GetInt32().ShouldBe(200);
        host.World.Version(open).ShouldBe(3);
    }

    [Fact]
    public async Task Batch_entry_with_an_unknown_outcome_returns_unavailable()
    {
        var id = await host.As("ci").CreateAsync();
        host.World.Failure = new JournalUnavailableException("down");

        using var response = await host.As("ann").PostAsync("/api/approvals/batch", $$"""{"decisions":[{"id":"{{id}}","verdict":"approve"}]}""");

        (await response.JsonAsync()).GetProperty("results")[0].GetProperty("problem").GetProperty("code").GetString().ShouldBe("unavailable");
    }

    [Theory]
    [InlineData("""{"decisions":[]}""")]
    [InlineData("""{"decisions":null}""")]
    [InlineData("""{"decisions":[null]}""")]
    [InlineData("""{"decisions":[{"id":"x","verdict":"approve"}]}""")]
    [InlineData("""{"decisions":[{"id":"0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b","verdict":"maybe"}]}""")]
    [InlineData("""{"decisions":[{"id":"0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b","verdict":"reject"}]}""")]
    [InlineData("""{"decisions":[{"id":"0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b","verdict":"approve"},{"id":"0199A1B2-c3d4-7e5f-8a9b-0c1d2e3f4a5b","verdict":"approve"}]}""")]
    public async Task Batch_with_a_malformed_entry_is_refused(string body)
    {
        using var response = await host.As("ann").PostAsync("/api/approvals/batch", body);

        await response.ShouldBeProblemAsync(400, "invalid-request");
    }

    public void Dispose() => host.Dispose();
}
