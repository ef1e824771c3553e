using System.Globalization;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Host.Demo;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Agents;

/// <summary>
/// The day of an approver with three agents, which ask for the 300 tool calls of the demonstration through their hooks. Everything is decided with the forms of the pages, and each form that is
/// sent is a press. Looking costs none, because the desk goes on by itself. It measures a figure: other tests show what allowances and groups do.
/// </summary>
[Trait("Tier", "Release")]
public sealed partial class AgentDayTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const int AtMostOneIn = 20;

    private static readonly User Root = User.Of("olivia@example.com", ["operator"]);
    private static readonly User Ann = User.Of("ann@example.com", ["approver"], "security");

    private readonly IReadOnlyList<DemoAgent> agents = DemoScript.Load().Agents;
    private readonly Service service = new("sqlite", null, ("RateLimits:CreatesPerMinute", "0"));
    private string formToken = "";
    private int presses;
    private int waiting;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public async Task Allowances_and_groups_leave_a_twentieth_of_the_presses()
    {
        formToken = TokenField().Match((await service.GetAsync(Ann, "/settings")).Text).Groups["token"].Value;
        var before = await PlayAsync(hasAllowances: false, async (_, ids) =>
        {
            foreach (var id in ids)
                await DecideAsync(id, "approve", "");
        });
        var after = await PlayAsync(hasAllowances: true, (_, ids) => ids.Count > 1 ? DecideTogetherAsync(ids) : DecideAsync(ids[0], "allow", "&uses=100"));
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{agents.Sum(agent => agent.Calls.Sum(calls => calls.Times))} calls: {before} presses before, {after} with allowances and groups"));
        (after * AtMostOneIn).ShouldBeLessThanOrEqualTo(before);
    }

    /// <param name="decide">Gets the questions of one agent that wait together.</param>
    /// <returns>The presses of the day.</returns>
    private async Task<int> PlayAsync(bool hasAllowances, Func<string, IReadOnlyList<string>, Task> decide)
    {
        presses = 0;
        var working = Task.WhenAll(agents.Select(agent => WorkAsync(agent, hasAllowances)));
        while (!working.IsCompleted)
        {
            // The approver comes when every agent waits, so that the figure does not depend on who is faster.
            List<(string Id, string Requester)> pending = [];
            await Eventually.Async(async () => working.IsCompleted || (pending = await PendingAsync()).Count > 0 && pending.Count == Volatile.Read(ref waiting));
            if (working.IsCompleted)
                break;
            foreach (var own in pending.GroupBy(question => question.Requester, question => question.Id, StringComparer.Ordinal))
                await decide(own.Key, [.. own]);
        }

        await working;
        return presses;
    }

    private async Task WorkAsync(DemoAgent agent, bool hasAllowances)
    {
        var (name, policy) = (agent.Name + (hasAllowances ? "-after" : "-before"), JsonNode.Parse(agent.Policy.GetRawText())!.AsObject());
        policy["requesters"] = new JsonArray("service:" + name);
        if (!hasAllowances)
            policy.Remove("allowance");
        (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, policy)).Expect(201);
        var key = await service.PostAsync(Root, "/api/keys", new { name, roles = new[] { "requester" }, agent = new { owner = "user:ann@example.com" } });
        var user = new User(name, key.Expect(201).String("key"));
        foreach (var calls in agent.Calls)
        {
            var started = calls.All.Select((arguments, i) => (Func<Task>)(() => CallAsync(user, calls, arguments, i)));
            if (calls.AtOnce)
                await Task.WhenAll(started.Select(start => start()));
            else
                foreach (var start in started)
                    await start();
        }
    }

    private async Task CallAsync(User agent, DemoCalls calls, JsonElement arguments, int number)
    {
        Interlocked.Increment(ref waiting);
        var input = new { session_id = "day", hook_event_name = "PreToolUse", cwd = calls.Folder, tool_name = calls.Tool, tool_input = arguments, tool_use_id = $"{number} {arguments}" };
        var answer = (await service.PostAsync(agent, "/api/hooks/claude-code", input)).Expect(200);
        Interlocked.Decrement(ref waiting);
        answer.Json.GetProperty("hookSpecificOutput").GetProperty("permissionDecision").GetString().ShouldBe("allow", answer.Text);
    }

    private async Task<List<(string Id, string Requester)>> PendingAsync() =>
        [.. (await service.GetAsync(Ann, "/api/approvals/pending?mine=true&limit=200")).Expect(200).Json.GetProperty("items").EnumerateArray()
            .Select(item => (item.GetProperty("id").GetString()!, item.GetProperty("requester").GetString()!))];

    /// <summary>The button, and "Confirm".</summary>
    private async Task DecideAsync(string id, string verdict, string fields)
    {
        await PressAsync($"/approvals/{id}/decide", $"verdict={verdict}&revision=1{fields}");
        await PressAsync($"/approvals/{id}/{verdict}", $"confirmed=yes&revision=1{fields}");
    }

    /// <summary>The box of the group, which sends nothing, "Approve selected" and "Approve 6".</summary>
    private async Task DecideTogetherAsync(IReadOnlyList<string> ids)
    {
        presses++;
        var selected = string.Concat(ids.Select(id => $"&ids={id}:1"));
        await PressAsync("/approvals/batch", "verdict=approve" + selected);
        await PressAsync("/approvals/batch", "verdict=approve&confirmed=yes" + selected);
    }

    private async Task PressAsync(string path, string form)
    {
        presses++;
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Headers = { Authorization = new AuthenticationHeaderValue("Bearer", Ann.Token) } };
        request.Content = new StringContent($"{form}&__RequestVerificationToken={Uri.EscapeDataString(formToken)}", null, "application/x-www-form-urlencoded");
        using var answer = await service.Client.SendAsync(request);
        ((int)answer.StatusCode).ShouldBeLessThan(400, path);
    }

    [GeneratedRegex("""name="__RequestVerificationToken" value="(?<token>[^"]+)""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex TokenField();
}
