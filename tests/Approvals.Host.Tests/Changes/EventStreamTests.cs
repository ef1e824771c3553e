using System.Net;
using System.Text.Json;
using Approvals.Api.Audit;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Api;
using Approvals.Http.Authentication;
using Microsoft.AspNetCore.Http;

namespace Approvals.Host.Tests.Changes;

public sealed class EventStreamTests : IDisposable
{
    private readonly ApiHost host = new();

    [Fact]
    public async Task Stream_sends_each_event_and_ends_with_the_decision()
    {
        var id = await host.As("ci").CreateAsync();
        using var response = await host.As("ci").GetAsync($"/api/approvals/{id}/events", HttpCompletionOption.ResponseHeadersRead);
        response.Content.Headers.ContentType!.MediaType.ShouldBe("text/event-stream");
        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync());
        (await BlockAsync(reader))[1].ShouldBe("event: requested");

        using var first = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        var vote = await BlockAsync(reader);
        using var second = await host.As("bob").PostAsync($"/api/approvals/{id}/approve");
        var rest = await reader.ReadToEndAsync().WaitAsync(Calls.Patience);

        vote[..2].ShouldBe(["id: 2", "event: vote-cast"]);
        var data = JsonElement.Parse(vote[2]["data: ".Length..]);
        data.GetProperty("actor").GetString().ShouldBe("user:ann");
        data.GetProperty("data").GetProperty("address").ValueKind.ShouldBe(JsonValueKind.Null);
        rest.ShouldContain("id: 4\nevent: decided\n");
        await Calls.UntilAsync(() => host.World.Feed.SubscriberCount == 0);
    }

    [Fact]
    public async Task Stream_resumes_after_Last_Event_ID_and_returns_204_after_the_last_event()
    {
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");

        using var resumed = await host.As("ci").SendAsync("GET", $"/api/approvals/{id}/events", null, ("Last-Event-ID", "2"));
        using var atEnd = await host.As("ci").SendAsync("GET", $"/api/approvals/{id}/events", null, ("Last-Event-ID", "3"));

        var text = await resumed.Content.ReadAsStringAsync();
        text.ShouldStartWith("id: 3\n");
        text.ShouldNotContain("id: 2\n");
        atEnd.StatusCode.ShouldBe(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task Stream_begins_anew_for_a_client_that_has_events_which_a_failover_has_lost()
    {
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        using var resumed = await host.As("ci").SendAsync("GET", $"/api/approvals/{id}/events", null, ("Last-Event-ID", "4"));
        (await resumed.Content.ReadAsStringAsync()).ShouldStartWith("id: 1\n");
    }

    [Fact]
    public async Task Empty_Last_Event_ID_is_none()
    {
        // HttpClient would leave the header out.
        var context = new DefaultHttpContext();
        context.SetCaller(new Caller(Principal.User("ann"), [], Roles.Approver));
        context.Request.RouteValues["id"] = Guid.Empty.ToString();
        context.Request.Headers["Last-Event-ID"] = "";

        (await EventsRequest.BindAsync(context)).After.ShouldBe(0);
    }

    [Fact]
    public async Task Stream_ends_lines_only_where_its_format_does()
    {
        // Some libraries count more characters as line ends than server-sent events do.
        var id = await host.As("ci").CreateAsync("{\"title\":\"t\",\"context\":{\"a\":\"x\u2028y\u2029z\",\"b\":\"p\u0085q\"}}");
        using var cancel = await host.As("ci").PostAsync($"/api/approvals/{id}/cancel");

        using var response = await host.As("ci").GetAsync($"/api/approvals/{id}/events");

        var text = await response.Content.ReadAsStringAsync();
        text.Any(character => character is '\u0085' or '\u2028' or '\u2029').ShouldBeFalse();
        var data = JsonElement.Parse(text.Split('\n').First(line => line.StartsWith("data: ", StringComparison.Ordinal))["data: ".Length..]);
        data.GetProperty("data").GetProperty("event").GetProperty("request").GetProperty("context").GetProperty("a").GetString().ShouldBe("x\u2028y\u2029z");
    }

    [Fact]
    public async Task Stream_format_stays_valid_with_line_breaks_in_the_context()
    {
        var id = await host.As("ci").CreateAsync("{\"title\":\"t\",\"context\":{\n\"a\":\r\n1}}");
        using var cancel = await host.As("ci").PostAsync($"/api/approvals/{id}/cancel");

        using var response = await host.As("ci").GetAsync($"/api/approvals/{id}/events");

        using var reader = new StringReader(await response.Content.ReadAsStringAsync());
        for (var line = await reader.ReadLineAsync(); line is not null; line = await reader.ReadLineAsync())
            (line.Length == 0 || line.StartsWith("id: ", StringComparison.Ordinal) || line.StartsWith("event: ", StringComparison.Ordinal) || line.StartsWith("data: ", StringComparison.Ordinal)).ShouldBeTrue(line);
    }

    [Fact]
    public async Task Stream_without_events_sends_a_heartbeat_every_15_seconds_and_ends_when_the_node_drains()
    {
        var id = await host.As("ci").CreateAsync();
        using var response = await host.As("ci").GetAsync($"/api/approvals/{id}/events", HttpCompletionOption.ResponseHeadersRead);
        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync());
        await BlockAsync(reader);
        await Calls.UntilAsync(() => host.Time.Timers == 1);

        host.Time.Advance(TimeSpan.FromSeconds(15));
        var beat = await BlockAsync(reader);
        await Calls.UntilAsync(() => host.Time.Timers == 1);
        host.Drain.End();

        beat.ShouldBe([":"]);
        (await reader.ReadToEndAsync().WaitAsync(Calls.Patience)).ShouldBeEmpty();
        host.Log.Errors.ShouldBeEmpty();
    }

    [Fact]
    public async Task Stream_of_a_hidden_approval_returns_404()
    {
        var id = await host.As("ci").CreateAsync();

        using var response = await host.As("eve").GetAsync($"/api/approvals/{id}/events");

        await response.ShouldBeProblemAsync(404, "not-found");
    }

    public void Dispose() => host.Dispose();

    private static async Task<List<string>> BlockAsync(StreamReader reader)
    {
        var lines = new List<string>();
        for (var line = await Next(); line is { Length: > 0 }; line = await Next())
            lines.Add(line);
        return lines;

        Task<string?> Next() => reader.ReadLineAsync().WaitAsync(Calls.Patience);
    }
}
