using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Approvals.Channels.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Microsoft.AspNetCore.Http;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Host.Tests.GitHub;

/// <summary>
/// Plays GitHub on this machine: it takes only the calls that GitHub has published, from the app that has the key, with tokens that have not expired. It sends events
/// and remembers those that did not arrive.
/// </summary>
internal sealed class FakeGitHub : IAsyncDisposable
{
    public const string WebhookSecret = "hook-secret";
    private const string AppId = "4711";

    private readonly Receiver receiver;
    private readonly RSA key = Testing.RsaKeys.Rent();
    private readonly Lock gate = new();
    private readonly List<JsonObject> deliveries = [];
    private readonly Dictionary<string, DateTimeOffset> tokens = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<long, FakeRun> runs = new();
    private long lastId = 100;
    private long installation = 7;

    private FakeGitHub(Receiver receiver) => this.receiver = receiver;

    /// <summary>Calls that are not as GitHub has published them.</summary>
    public ConcurrentQueue<string> Faults { get; } = new();

    /// <summary>The app that made each call with its own token, and the call.</summary>
    public ConcurrentQueue<(string App, string Call)> CallsOfApp { get; } = new();

    /// <summary>The workflows that were started: repository, file and what was sent.</summary>
    public ConcurrentQueue<(string Repository, string Workflow, string Body)> Started { get; } = new();

    /// <summary>The states of deployments, by their id.</summary>
    public ConcurrentDictionary<long, List<JsonObject>> States { get; } = new();

    /// <summary>How many calls about a repository are refused from now on, because there were too many.</summary>
    public ConcurrentDictionary<string, int> Limited { get; } = new(StringComparer.Ordinal);

    /// <summary>Repositories about which every call fails.</summary>
    public ConcurrentDictionary<string, bool> Down { get; } = new(StringComparer.Ordinal);

    /// <summary>Repositories for which the app is not installed.</summary>
    public ConcurrentDictionary<string, bool> Uninstalled { get; } = new(StringComparer.Ordinal);

    /// <summary>Runs once, while the next call about a repository waits for its response.</summary>
    public ConcurrentDictionary<string, Func<Task>> BeforeNextResponse { get; } = new(StringComparer.Ordinal);

    public Uri Url => receiver.Url;

    public static async Task<FakeGitHub> StartAsync()
    {
        var github = new FakeGitHub(await Receiver.StartAsync());
        github.receiver.Answer = github.AnswerAsync;
        return github;
    }

    public async ValueTask DisposeAsync()
    {
        await receiver.DisposeAsync();
        Testing.RsaKeys.Return(key);
    }

    /// <summary>The settings of a service that answers this GitHub.</summary>
    public (string Key, string Value)[] SettingsOf(string app = AppId) =>
    [
        ("Integrations:GitHub:AppId", app),
        ("Integrations:GitHub:PrivateKey", key.ExportRSAPrivateKeyPem()),
        ("Integrations:GitHub:WebhookSecret", WebhookSecret),
        ("Integrations:GitHub:BaseUrl", Url.AbsoluteUri),
        ("Integrations:GitHub:Initiator", "{login}@company.com"),
        ("Integrations:GitHub:SweepInterval", "100ms"),
        ("Channels:Retry:Schedule", "100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms,100ms"),
        ("PublicUrl", "https://approvals.company.com"),
    ];

    public FakeRun Run(string repository, string commit, string starter = "ann", string message = "Round amounts")
    {
        var run = new FakeRun(repository, Interlocked.Increment(ref lastId), commit, starter) { Message = message };
        runs[run.Id] = run;
        return run;
    }

    /// <summary>From now on GitHub takes no token that it has given before.</summary>
    public void ExpireTokens()
    {
        lock (gate)
            tokens.Clear();
    }

    /// <summary>Somebody removes the app and installs it again, which gives it another installation.</summary>
    public void Reinstall()
    {
        Interlocked.Increment(ref installation);
        ExpireTokens();
    }

    /// <summary>A job of the run waits for the rule of the app, and the app is told.</summary>
    /// <returns>What the service answered; null if GitHub could not reach it.</returns>
    public Task<Reply?> RequestAsync(Service? service, FakeRun run, string environment = "production", Guid? delivery = null)
    {
        run.Waiting[environment] = true;
        return SendAsync(service, "deployment_protection_rule", RuleRequested(run, environment), delivery);
    }

    /// <summary>The run ends, for example because somebody cancelled it.</summary>
    public Task<Reply?> EndAsync(Service service, FakeRun run)
    {
        run.HasEnded = true;
        run.Waiting.Clear();
        return SendAsync(service, "workflow_run", new() { ["action"] = "completed", ["workflow_run"] = new JsonObject { ["id"] = run.Id }, ["repository"] = RepositoryOf(run.Repository) });
    }

    /// <summary>Somebody creates a deployment that names a workflow.</summary>
    public async Task<long> DeployAsync(Service service, FakeRun by, string workflow, string? commit = null)
    {
        var id = Interlocked.Increment(ref lastId);
        States[id] = [];
        (await SendAsync(service, "deployment", new()
        {
            ["action"] = "created",
            ["deployment"] = new JsonObject
            {
                ["id"] = id,
                ["environment"] = "production",
                ["task"] = workflow,
                ["sha"] = commit ?? by.Commit,
                ["creator"] = new JsonObject { ["login"] = "github-actions[bot]", ["type"] = "Bot" },
                ["payload"] = new JsonObject { ["run"] = by.Id.ToString(CultureInfo.InvariantCulture) },
            },
            ["repository"] = RepositoryOf(by.Repository),
        }))!.Expect(202);
        return id;
    }

    public JsonObject RuleRequested(FakeRun run, string environment) => new()
    {
        ["action"] = "requested",
        ["environment"] = environment,
        ["event"] = "push",
        ["deployment_callback_url"] = $"{Url}repos/{run.Repository}/actions/runs/{run.Id}/deployment_protection_rule",
        ["repository"] = RepositoryOf(run.Repository),
        ["installation"] = new JsonObject { ["id"] = 7 },
    };

    /// <param name="service">Null: GitHub cannot reach it.</param>
    /// <param name="delivery">The id of an event that is delivered again.</param>
    /// <param name="lostStatus">The status that GitHub records when it cannot reach the service.</param>
    public async Task<Reply?> SendAsync(Service? service, string name, JsonObject payload, Guid? delivery = null, int lostStatus = 502)
    {
        var body = payload.ToJsonString();
        GitHubDescription.Published.FaultInEvent(name, body).ShouldBeNull();
        var id = delivery ?? Guid.NewGuid();
        var reply = service is null ? null : await PostAsync(service, name, body, id, GitHubSignature.Of(WebhookSecret, Encoding.UTF8.GetBytes(body)));
        lock (gate)
        {
            deliveries.Insert(0, new JsonObject
            {
                ["id"] = Interlocked.Increment(ref lastId),
                ["guid"] = id.ToString(),
                ["delivered_at"] = TimeProvider.System.GetUtcNow().ToString("O"),
                ["status_code"] = reply?.Status ?? lostStatus,
                ["event"] = name,
                ["request"] = new JsonObject { ["payload"] = payload.DeepClone() },
            });
        }

        return reply;
    }

    public static async Task<Reply> PostAsync(Service service, string name, string body, Guid delivery, string? signature)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/github/webhooks") { Content = new StringContent(body, Encoding.UTF8, "application/json") };
        request.Headers.Add("X-GitHub-Event", name);
        request.Headers.Add("X-GitHub-Delivery", delivery.ToString());
        if (signature is not null)
            request.Headers.Add("X-Hub-Signature-256", signature);
        using var response = await service.Client.SendAsync(request);
        return new Reply((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    private static JsonObject RepositoryOf(string name) => new() { ["full_name"] = name, ["html_url"] = "https://github.com/" + name, ["default_branch"] = "main" };

    private async Task AnswerAsync(HttpContext context)
    {
        var call = context.Features.Get<Received>()!;
        var (method, path, query) = (call.Method, call.Path, context.Request.Query.Keys);
        var (status, answer) = RefusalOf(context, call) ?? (GitHubDescription.Published.FaultIn(method, path, query, call.Text) is { } fault ? Fault($"{method} {path} {fault}: {call.Text}") : await AnswerAsync(call, context.Request.Query));
        if (status < 300 && GitHubDescription.Published.FaultInAnswer(method, path, answer) is { } own)
            Fault($"the fake: {method} {path} {own}");
        context.Response.StatusCode = status;
        if (answer.Length == 0)
            return;
        context.Response.ContentType = "application/json; charset=utf-8";
        await context.Response.WriteAsync(answer);
    }

    private (int Status, string Answer)? RefusalOf(HttpContext context, Received call)
    {
        if (!call.Headers.ContainsKey("User-Agent") || call.Headers["Accept"] != "application/vnd.github+json" || call.Headers["X-GitHub-Api-Version"] != "2022-11-28")
            return Fault($"{call.Method} {call.Path} has not the headers that GitHub asks for");
        var token = call.Headers["Authorization"]["Bearer ".Length..];
        var isOfApp = call.Path == "/app" || call.Path.StartsWith("/app/", StringComparison.Ordinal) || call.Path.EndsWith("/installation", StringComparison.Ordinal);
        if (isOfApp ? !IsOfApp(token, $"{call.Method} {call.Path}") : !IsValid(token))
            return Refuse(401, "Bad credentials");
        var repository = call.Path.Split('/') is [_, "repos", var owner, var name, ..] ? $"{owner}/{name}" : "";
        if (Uninstalled.ContainsKey(repository))
            return Refuse(404, "Not Found");
        if (Down.ContainsKey(repository))
            return Refuse(502, "Server Error");
        if (!Limited.TryGetValue(repository, out var left) || left <= 0)
            return null;
        Limited[repository] = left - 1;
        context.Response.Headers["x-ratelimit-remaining"] = "0";
        context.Response.Headers["x-ratelimit-reset"] = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        return Refuse(403, "API rate limit exceeded for installation.");
    }

    private async Task<(int Status, string Answer)> AnswerAsync(Received call, IQueryCollection query)
    {
        var status = GitHubDescription.Published.StatusOf(call.Method, call.Path);
        var parts = call.Path.Split('/');
        if (parts is [_, "repos", _, _, ..] && BeforeNextResponse.TryRemove($"{parts[2]}/{parts[3]}", out var interruption))
            await interruption();
        var run = parts is [_, "repos", _, _, "actions", "runs", var id, ..] ? runs.GetValueOrDefault(long.Parse(id, CultureInfo.InvariantCulture)) : null;
        switch (GitHubDescription.Published.PathOf(call.Method, call.Path))
        {
            case "/app":
                return (status, """{"slug":"approvals","permissions":{"actions":"read","deployments":"read"},"events":["deployment_protection_rule"]}""");
            case "/repos/{owner}/{repo}/installation":
                return (status, new JsonObject { ["id"] = Interlocked.Read(ref installation) }.ToJsonString());
            case "/app/installations/{installation_id}/access_tokens":
                return long.Parse(parts[^2], CultureInfo.InvariantCulture) == Interlocked.Read(ref installation) ? (status, NewToken().ToJsonString()) : Refuse(404, "Not Found");
            case "/app/hook/deliveries":
                lock (gate)
                    return (status, new JsonArray([.. deliveries.Where(one => Matches(query["status"], one["status_code"]!.GetValue<int>())).Select(one => Without(one, "request"))]).ToJsonString());
            case "/app/hook/deliveries/{delivery_id}":
                lock (gate)
                    return (status, deliveries.Single(one => one["id"]!.ToString() == parts[^1]).ToJsonString());
            case "/repos/{owner}/{repo}/actions/runs/{run_id}":
                return run is null ? Refuse(404, "Not Found") : (status, Describe(run).ToJsonString());
            case "/repos/{owner}/{repo}/actions/runs/{run_id}/pending_deployments":
                return (status, new JsonArray([.. run!.Waiting.Keys.Select(environment => new JsonObject { ["environment"] = new JsonObject { ["name"] = environment } })]).ToJsonString());
            case "/repos/{owner}/{repo}/actions/runs/{run_id}/deployment_protection_rule":
                return Review(run!, JsonNode.Parse(call.Text)!.AsObject(), status);
            case "/repos/{owner}/{repo}/actions/workflows/{workflow_id}/dispatches":
                Started.Enqueue(($"{parts[2]}/{parts[3]}", parts[^2], call.Text));
                return (status, "");
            case "/repos/{owner}/{repo}/deployments/{deployment_id}/statuses":
                var states = States[long.Parse(parts[^2], CultureInfo.InvariantCulture)];
                if (call.Method == "GET")
                    return (status, new JsonArray([.. states.Select(state => state.DeepClone())]).ToJsonString());
                states.Insert(0, InResponseOrder(JsonNode.Parse(call.Text)!.AsObject()));
                return (status, states[0].ToJsonString());
            default:
                await Task.CompletedTask;
                return Fault($"{call.Method} {call.Path} is not played");
        }
    }

    /// <summary>A deployment status with its fields in a fixed order, regardless of their order in the request.</summary>
    private static JsonObject InResponseOrder(JsonObject status) =>
        new(status.OrderBy(field => field.Key != "state").ThenBy(field => field.Key, StringComparer.Ordinal).Select(field => KeyValuePair.Create(field.Key, field.Value?.DeepClone())));

    /// <summary>The <c>status</c> filter of the delivery list, as GitHub documents it.</summary>
    private static bool Matches(string? filter, int status) => filter switch
    {
        "success" => status is >= 200 and <= 399,
        "failure" => status is >= 400 and <= 599,
        _ => true,
    };

    private static (int Status, string Answer) Review(FakeRun run, JsonObject review, int status)
    {
        var (environment, comment) = (review["environment_name"]!.ToString(), review["comment"]?.ToString() ?? "");
        if (comment.Length > 1_024 || !run.Waiting.ContainsKey(environment))
            return Refuse(422, "Validation Failed");
        run.Comments.Enqueue(comment);
        if (review["state"] is { } state)
        {
            run.Waiting.TryRemove(environment, out _);
            run.Answers.Enqueue(state.ToString());
        }

        return (status, "");
    }

    private static JsonObject Describe(FakeRun run) => new()
    {
        ["id"] = run.Id,
        ["head_sha"] = run.Commit,
        ["head_branch"] = run.Branch,
        ["event"] = run.Event,
        ["path"] = run.Workflow,
        ["display_title"] = run.Title ?? run.Message.Split('\n')[0],
        ["actor"] = new JsonObject { ["login"] = run.Actor, ["type"] = "User" },
        ["status"] = run.HasEnded ? "completed" : "waiting",
        ["html_url"] = $"https://github.com/{run.Repository}/actions/runs/{run.Id}",
        ["run_started_at"] = run.StartedAt.ToString("O"),
        ["triggering_actor"] = new JsonObject { ["login"] = run.Starter, ["type"] = "User" },
        ["head_commit"] = new JsonObject { ["message"] = run.Message, ["author"] = new JsonObject { ["name"] = "Ann" } },
        ["pull_requests"] = new JsonArray(new JsonObject { ["number"] = 42 }),
        ["repository"] = new JsonObject { ["html_url"] = "https://github.com/" + run.Repository },
    };

    private JsonObject NewToken()
    {
        var (token, end) = ("ghs_" + Guid.NewGuid().ToString("N"), TimeProvider.System.GetUtcNow().AddHours(1));
        lock (gate)
            tokens[token] = end;
        return new JsonObject { ["token"] = token, ["expires_at"] = end.ToString("O") };
    }

    private bool IsValid(string token)
    {
        lock (gate)
            return tokens.TryGetValue(token, out var end) && end > TimeProvider.System.GetUtcNow();
    }

    private bool IsOfApp(string token, string call)
    {
        var result = new JsonWebTokenHandler().ValidateTokenAsync(token, new TokenValidationParameters
        {
            IssuerSigningKey = new RsaSecurityKey(key.ExportParameters(includePrivateParameters: false)),
            ValidAlgorithms = ["RS256"],
            ValidateAudience = false,
            ValidateIssuer = false,
        }).GetAwaiter().GetResult();
        if (!result.IsValid || result.SecurityToken is not JsonWebToken jwt || jwt.ValidTo > TimeProvider.System.GetUtcNow().UtcDateTime.AddMinutes(10) || jwt.IssuedAt > TimeProvider.System.GetUtcNow().UtcDateTime)
            return false;
        CallsOfApp.Enqueue((jwt.Issuer, call));
        return true;
    }

    private (int Status, string Answer) Fault(string fault)
    {
        Faults.Enqueue(fault);
        return Refuse(400, fault);
    }

    private static (int Status, string Answer) Refuse(int status, string message) => (status, new JsonObject { ["message"] = message }.ToJsonString());

    private static JsonObject Without(JsonObject whole, string member)
    {
        var rest = whole.DeepClone().AsObject();
        rest.Remove(member);
        return rest;
    }
}
