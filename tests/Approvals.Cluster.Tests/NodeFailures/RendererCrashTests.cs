using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>A custom template overflows the stack for one workflow, which kills the process that renders it.</summary>
[Trait("Tier", "Release")]
public sealed class RendererCrashTests(ITestOutputHelper output)
{
    /// <summary>Handlebars limits the depth of partials, but not that of a partial block that calls itself.</summary>
    private const string Template = """
        {{#*inline "loop"}}{{#with @root}}{{#with @root}}{{> @partial-block}}{{/with}}{{/with}}{{/inline}}
        {{#is approval.workflow "poison"}}{{#> loop}}{{> @partial-block}}{{/loop}}{{/is}}
        { "content": "Full message: {{approval.title}}" }
        """;

    private static readonly Person Requester = Person.Of("ci@company.com", "requester");
    private static readonly string[] Chats = ["teams", "discord"];

    [Fact]
    public async Task Cluster_of_three_recovers_from_a_renderer_that_kills_its_node_and_other_deliveries_continue()
    {
        await using var receiver = await Receiver.StartAsync();
        await using var site = await NodesOnDatabase.PostgresAsync();
        var templates = Path.Combine(site.Directory, "templates");
        foreach (var chat in Chats)
            await File.WriteAllTextAsync(Path.Combine(Directory.CreateDirectory(Path.Combine(templates, chat)).FullName, "approval-requested.json.hbs"), Template);
        var nodes = new List<HostProcess>();
        for (var i = 0; i < 3; i++)
        {
            nodes.Add(await site.StartNodeAsync(
                ("PublicUrl", "https://approvals.company.com"), ("Templates__Directory", templates), ("Channels__Digest__After", "0"),
                ("Channels__Teams__WebhookUrl", receiver.Address + "teams"), ("Channels__Discord__WebhookUrl", receiver.Address + "discord"),
                ("Channels__Delivery__SendTimeout", "3s"), ("Channels__Delivery__Lease", "5s"), ("Cluster__HeartbeatInterval", "500ms"), ("Cluster__NodeTimeout", "2s")));
        }

        var poison = await CreateAsync(nodes, "poison");
        var others = Enumerable.Range(0, 10).Select(number => $"other{number}").ToList();
        foreach (var other in others)
            await CreateAsync(nodes, other);

        await Eventually.Async(
            async () =>
            {
                await RestartAsync(nodes);
                return await site.ReadAsync("SELECT count(*) FROM approval_notifications WHERE status = 'sent' AND channel <> 'in-app'") is ["22"];
            },
            TimeSpan.FromSeconds(120),
            "not every message was sent");
        var crashes = nodes.Sum(node => node.StackOverflows);
        output.WriteLine($"{crashes} crashes");
        // The first crash makes suspects, and the second identifies the request. A third happens only if the machine is too slow to crash within the brief isolation.
        crashes.ShouldBeInRange(2, 3);
        var minimal = receiver.ChatMessages.Where(message => message.Contains("The details could not be shown", StringComparison.Ordinal)).Distinct(StringComparer.Ordinal).ToList();
        minimal.Count.ShouldBe(Chats.Length);
        minimal.ShouldAllBe(message => message.Contains($"/approvals/{poison}", StringComparison.Ordinal));
        others.ShouldAllBe(title => receiver.ChatMessages.Count(message => message.Contains("Full message: " + title, StringComparison.Ordinal)) >= Chats.Length);
        await RestartAsync(nodes);
        foreach (var node in nodes)
            await node.ReadyAsync();
    }

    /// <summary>Starts the nodes that have exited, as a service manager does.</summary>
    private static async Task RestartAsync(List<HostProcess> nodes)
    {
        foreach (var node in nodes.Where(node => !node.IsRunning))
        {
            try
            {
                await node.StartAsync();
            }
            catch (InvalidOperationException) when (!node.IsRunning)
            {
                // The node took over the request and crashed before it was ready. The next call starts it again.
            }
        }
    }

    /// <summary>Creates a request with this title and workflow, and retries while nodes crash.</summary>
    private static async Task<string> CreateAsync(List<HostProcess> nodes, string name)
    {
        var body = new { title = name, workflowId = name, approvers = new[] { "user:ann@company.com" }, notifyChannels = Chats };
        Reply? reply = null;
        await Eventually.Async(
            async () =>
            {
                try
                {
                    await RestartAsync(nodes);
                    reply = await Requester.PostAsync(nodes[0].Client, "/api/approvals", body, key: name);
                    return reply.Status is 200 or 201;
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            TimeSpan.FromSeconds(120));
        return reply!.Text("id");
    }
}
