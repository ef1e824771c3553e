using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.GitHub;

/// <summary>Gives each test a repository and a commit, and finds the requests about them.</summary>
public abstract class DeploymentScenario(GitHubSite site) : IAsyncLifetime
{
    private protected static readonly User Root = User.Of("root@company.com", ["operator"]);
    private protected static readonly User Ann = User.Approver("ann@company.com");
    private protected static readonly User Bob = User.Approver("bob@company.com");
    private protected static readonly User Dana = User.Approver("dana@company.com");

    private protected readonly string repository = "acme/r" + Guid.NewGuid().ToString("N");
    private protected readonly string commit = Guid.NewGuid().ToString("N");

    private protected FakeGitHub GitHub => site.GitHub;

    private protected Service Service => site.Service;

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync()
    {
        GitHub.Faults.ShouldBeEmpty("every call is one that GitHub has published");
        return Task.CompletedTask;
    }

    /// <summary>Waits for the one request about a repository.</summary>
    private protected async Task<Approval> OnlyAsync(string? about = null)
    {
        IReadOnlyList<JsonElement> found = [];
        await Eventually.Async(async () => (found = await PendingAsync(about)).Count > 0, because: "nobody was asked");
        return new Approval(Service, found.ShouldHaveSingleItem().GetProperty("id").GetString()!);
    }

    private protected async Task<IReadOnlyList<JsonElement>> PendingAsync(string? about = null) =>
        [.. (await Service.GetAsync(Root, $"/api/approvals/pending?workflowId={Uri.EscapeDataString(about ?? repository)}")).Expect(200).Json.GetProperty("items").EnumerateArray()];

    private protected async Task<IReadOnlyList<JsonElement>> DeliveriesAsync(Approval approval) =>
        [.. (await approval.Get(Root, "/notifications")).Expect(200).Json.GetProperty("items").EnumerateArray().Where(delivery => delivery.GetProperty("channel").GetString() == "github")];

    private protected async Task PutPolicyAsync(string name, string document)
    {
        var reply = await Service.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, JsonElement.Parse(document));
        reply.Status.ShouldBeInRange(200, 201, reply.Text);
    }

    private protected static Task AnsweredAsync(FakeRun run, params string[] answers) => Eventually.Async(() => run.Answers.SequenceEqual(answers), because: $"GitHub was told {string.Join(", ", run.Answers)}");
}
