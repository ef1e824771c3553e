using System.CommandLine;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.ToolCalls;
using Approvals.Host.Auth;
using Approvals.Host.CommandLine;
using Approvals.Http.Authentication.Tokens;
using Approvals.Web.SignIn;

namespace Approvals.Host.Demo;

/// <summary>
/// The command <c>demo --url http://localhost:8080</c> fills an empty service with realistic requests. It uses the API in the names of the people in
/// these requests, so that journal, rights and messages are real. It needs <c>Auth:Jwt:SigningKey</c>.
/// </summary>
public static class DemoCommand
{
    public const string Verb = "demo";

    /// <returns>The exit code.</returns>
    public static Task<int> RunAsync(string[] args, JwtOptions jwt, TimeProvider time, TextWriter output, TextWriter errors) =>
        CommandParser.Parse([Build(() => jwt, time, output, errors)], args)
            .InvokeAsync(new InvocationConfiguration { Output = output, Error = errors, EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null });

    internal static Command Build(Func<JwtOptions> options, TimeProvider time, TextWriter output, TextWriter errors)
    {
        var url = new Option<string?>("--url") { Description = "The URL of the server, such as http://localhost:8080. Required.", HelpName = "URL" };
        var command = new Command(Verb, "Add sample data to a running server that has no requests. Needs Auth:Jwt:SigningKey.") { url };
        command.SetAction((parsed, _) => FillAsync(parsed.GetValue(url), options(), time, output, errors));
        return command;
    }

    /// <summary>One line for each approver in the sample data, with the values for the sign-in form.</summary>
    internal static string DescribeApprovers() => string.Join('\n', ReadApprovers()
        .Select(person => $"  {person.Name,-22} roles: {string.Join(", ", person.Roles),-39} groups: {string.Join(", ", person.Groups)}"));

    internal static IReadOnlyList<SampleUser> ReadApprovers() =>
    [
        .. DemoScript.Load().People.Where(person => person.Roles.Contains("approver"))
            .Select(person => new SampleUser(person.Name, person.Roles, person.Groups)),
    ];

    internal static IReadOnlyList<string> ReadPolicyNames() => [.. DemoScript.Load().Policies.Select(policy => policy.Name)];

    private static async Task<int> FillAsync(string? url, JwtOptions jwt, TimeProvider time, TextWriter output, TextWriter errors)
    {
        var error = jwt.SigningKey is null ? "The demo requires Auth:Jwt:SigningKey to be set."
            : Uri.TryCreate(url, UriKind.Absolute, out _) ? null
            : "Usage: demo --url http://localhost:8080";
        if (error is not null)
        {
            await errors.WriteLineAsync(error);
            return 1;
        }

        using var http = new HttpClient { BaseAddress = new Uri(url!) };
        var script = DemoScript.Load();
        var stage = new DemoStage(http, script, jwt, time);
        await stage.ReadyAsync();
        if (!await stage.IsEmptyAsync())
        {
            await output.WriteLineAsync("The database already contains requests, so no demo data was added.");
            return 0;
        }

        foreach (var policy in script.Policies)
            await stage.WriteAsync(policy);
        foreach (var service in script.Services)
            await stage.AddKeyAsync(service, agent: null);
        // One after the other, because a request is compared with those that were approved before it.
        foreach (var request in script.Requests)
            await stage.PlayAsync(request);
        foreach (var agent in script.Agents)
            await stage.PlayAsync(agent);
        await output.WriteLineAsync($"The demo is ready: {script.Requests.Count} requests and {script.People.Count} users.");
        return 0;
    }
}

/// <summary>Sends the requests of the script to a service, each step in the name of the person who takes it.</summary>
internal sealed class DemoStage(HttpClient http, DemoScript script, JwtOptions jwt, TimeProvider time)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    /// <summary>Contexts are shown as they were sent, so quotes and accents are not escaped.</summary>
    private static readonly JsonSerializerOptions AsWritten = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Dictionary<string, string> tokens = script.People.ToDictionary(
        person => person.Name,
        person => TokenIssuer.Make(jwt, person.Name, person.Roles, person.Groups, TimeSpan.FromMinutes(10), time),
        StringComparer.Ordinal);

    private string OperatorName => script.People.First(person => person.Roles.Contains("operator")).Name;

    public Task ReadyAsync() => UntilAsync("the server is ready", async () =>
    {
        try
        {
            using var answer = await http.GetAsync(new Uri("/health/ready", UriKind.Relative));
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            // The service does not listen yet.
            return false;
        }
    });

    public async Task<bool> IsEmptyAsync() => await CountAsync("/api/approvals/pending?limit=1") + await CountAsync("/api/approvals/history?limit=1") == 0;

    public async Task WriteAsync(DemoPolicy policy)
    {
        foreach (var version in policy.Versions)
            await SendAsync(HttpMethod.Put, OperatorName, "/api/policies/" + policy.Name, JsonNode.Parse(version.GetRawText()));
    }

    public async Task AddKeyAsync(string name, JsonNode? agent)
    {
        var key = new JsonObject { ["name"] = name, ["roles"] = new JsonArray("requester"), ["agent"] = agent };
        tokens[name] = (await SendAsync(HttpMethod.Post, OperatorName, "/api/keys", key)).GetProperty("key").GetString()!;
    }

    public async Task PlayAsync(DemoRequest request)
    {
        // Only within the service, because messages through channels that nobody has configured would fail.
        var body = JsonNode.Parse(request.Body.GetRawText())!.AsObject();
        body["notifyChannels"] = new JsonArray("in-app");
        var created = await SendAsync(HttpMethod.Post, request.By, "/api/approvals", body);
        var path = "/api/approvals/" + created.GetProperty("id").GetString();
        foreach (var step in request.Steps ?? [])
        {
            if (step.Until is { } state)
                await UntilAsync(state, async () => Is(state, await SendAsync(HttpMethod.Get, request.By, path, null)));
            else
                await SendAsync(HttpMethod.Post, step.By!, path + step.Post, JsonNode.Parse(step.Body?.GetRawText() ?? "null"));
        }
    }

    /// <summary>Makes the policy and the key of an agent, and asks what it has open.</summary>
    public async Task PlayAsync(DemoAgent agent)
    {
        await SendAsync(HttpMethod.Put, OperatorName, "/api/policies/" + agent.Name, JsonNode.Parse(agent.Policy.GetRawText()));
        await AddKeyAsync(agent.Name, JsonNode.Parse(agent.Profile.GetRawText()));
        foreach (var (calls, arguments) in agent.Calls.SelectMany(calls => calls.All.Take(calls.Open), (calls, arguments) => (calls, arguments)))
        {
            var call = new ToolCall { Name = calls.Tool, Arguments = arguments.EnumerateObject().ToDictionary(argument => argument.Name, argument => argument.Value, StringComparer.Ordinal) };
            var context = call.AddTo(new JsonObject { ["folder"] = calls.Folder });
            var body = new JsonObject { ["title"] = CallTitle.Of(call), ["workflowId"] = "claude-code", ["context"] = context, ["notifyChannels"] = new JsonArray("in-app") };
            await SendAsync(HttpMethod.Post, agent.Name, "/api/approvals", body);
        }
    }

    private static bool Is(string state, JsonElement approval) => approval.GetProperty("status").GetString() != "pending"
        || (state == "escalated" && approval.GetProperty("escalationLevel").GetInt32() > 0);

    private async Task<int> CountAsync(string list) => (await SendAsync(HttpMethod.Get, OperatorName, list, null)).GetProperty("items").GetArrayLength();

    private async Task<JsonElement> SendAsync(HttpMethod method, string by, string path, JsonNode? body)
    {
        using var request = new HttpRequestMessage(method, path) { Headers = { Authorization = new AuthenticationHeaderValue("Bearer", tokens[by]) } };
        if (body is not null)
            request.Content = new StringContent(body.ToJsonString(AsWritten), Encoding.UTF8, "application/json");
        using var answer = await http.SendAsync(request);
        var text = await answer.Content.ReadAsStringAsync();
        return answer.IsSuccessStatusCode
            ? JsonElement.Parse(text)
            : throw new InvalidOperationException($"{method} {path} by {by} returned {(int)answer.StatusCode}: {text}");
    }

    private async Task UntilAsync(string what, Func<Task<bool>> condition)
    {
        var end = time.GetUtcNow() + Timeout;
        while (!await condition())
        {
            if (time.GetUtcNow() > end)
                throw new TimeoutException($"Timed out after {(int)Timeout.TotalSeconds} s waiting until {what}.");
            await Task.Delay(PollInterval, time);
        }
    }
}
