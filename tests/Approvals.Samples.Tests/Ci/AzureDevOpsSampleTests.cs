using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The Azure Pipelines sample, against the real service and a fake of Azure's callback endpoint.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class AzureDevOpsSampleTests(LiveService service)
{
    private readonly int port = Ports.Free();

    [Theory]
    [InlineData(true, "succeeded")]
    [InlineData(false, "failed")]
    public async Task Azure_check_is_completed_by_the_decision(bool approves, string result)
    {
        await using var azure = await FakeEndpoint.StartAsync();
        var title = $"Deploy from Azure, which {result}";
        await using var sample = await StartAsync(azure.Url, title, "plan-" + result);
        var asked = await service.FindAsync(title);
        asked.GetProperty("initiator").GetString().ShouldBe("user:bob@example.com");
        asked.GetProperty("concurrency").GetString().ShouldBe($"plan-{result} 1");
        await (approves ? service.ApproveAsync(title) : service.RejectAsync(title, "no"));
        var answer = await azure.NextAsync();
        answer.Path.ShouldBe($"/project/_apis/distributedtask/hubs/build/plans/plan-{result}/events?api-version=2.0-preview.1");
        answer.Authorization.ShouldBe("Bearer azure-token");
        answer.Body.GetRawText().ShouldBe($$"""{"name": "TaskCompleted", "taskId": "task", "jobId": "job", "result": "{{result}}"}""");
    }

    [Fact]
    public async Task Service_reaches_the_server_which_refuses_it_without_an_environment()
    {
        await using var azure = await FakeEndpoint.StartAsync();
        var check = new AzureCheck(azure.Url, port);
        await using var sample = Sample.Start(service, Sample.Python, ["azure-devops/check.py"], check.Variables);
        await sample.ListeningAsync();

        await check.PostAsync("Deploy a service from Azure", "plan-service", members: """, "Service": "shop" """);

        (await azure.NextAsync()).Body.GetProperty("result").GetString().ShouldBe("failed");
        sample.Output.ShouldContain("Name a policy that has an environment");
    }

    [Fact]
    public async Task Result_is_sent_again_if_Azure_is_unavailable()
    {
        const string Title = "Deploy while Azure is unavailable";
        await using var azure = await FakeEndpoint.StartAsync();
        azure.Statuses.Enqueue(503);
        await using var sample = await StartAsync(azure.Url, Title, "plan-unavailable");

        await service.ApproveAsync(Title);

        var (first, second) = (await azure.NextAsync(), await azure.NextAsync());
        second.Body.GetRawText().ShouldBe(first.Body.GetRawText());
        second.Body.GetProperty("result").GetString().ShouldBe("succeeded");
        sample.Output.ShouldNotContain("Traceback");
    }

    [Fact]
    public async Task Azure_check_fails_when_the_service_refuses_the_key()
    {
        await using var azure = await FakeEndpoint.StartAsync();
        await using var sample = await StartAsync(
            azure.Url, "Deploy from Azure without a key", "plan-refused", ("APPROVALS_TOKEN", "ak_a-key-that-nobody-has"));
        (await azure.NextAsync()).Body.GetProperty("result").GetString().ShouldBe("failed");
        await Eventually.Async(() => sample.Output.Contains("API key", StringComparison.Ordinal), because: "the sample did not say why");
    }

    [Fact]
    public async Task Azure_check_asks_once_for_each_attempt_of_a_stage_until_it_ends()
    {
        const string title = "Deploy from Azure, again and again";
        await using var azure = await FakeEndpoint.StartAsync();
        await using var sample = await StartAsync(azure.Url, title, "plan-again");
        var first = await service.FindAsync(title);
        await new AzureCheck(azure.Url, port).SendAsync(title, "plan-again");
        await new AzureCheck(azure.Url, port).SendAsync(title, "plan-again", attempt: "2");
        var both = await service.FindAsync(title, 2);
        both.Length.ShouldBe(2);

        await sample.TerminateAsync();
        foreach (var _ in (string[])["first attempt", "its repetition", "second attempt"])
            (await azure.NextAsync()).Body.GetProperty("result").GetString().ShouldBe("failed");
        (await sample.ExitAsync()).ShouldBe(0, sample.Output);
        (await service.GetAsync(first.GetProperty("id").GetString()!)).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Fact]
    public async Task Azure_check_fails_while_Azure_still_takes_an_answer()
    {
        await using var azure = await FakeEndpoint.StartAsync();
        await using var sample = await StartAsync(azure.Url, "Deploy from Azure, undecided", "plan-late", ("LONGEST", "1"));
        (await azure.NextAsync()).Body.GetProperty("result").GetString().ShouldBe("failed");
        (await service.PendingAsync("Deploy from Azure, undecided")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Shutdown_during_a_freeze_fails_the_check_and_revokes_its_approval()
    {
        const string Title = "Deploy from Azure during a freeze";
        // The freeze covers every request, so it needs its own server.
        var frozen = new LiveService();
        await frozen.InitializeAsync();
        try
        {
            await using var azure = await FakeEndpoint.StartAsync();
            string id;
            await using (await StartAsync(azure.Url, Title, "plan-frozen", ("APPROVALS_URL", frozen.Url)))
                id = (await frozen.FindAsync(Title)).GetProperty("id").GetString()!;
            await frozen.DecideAsync(id);
            var operatorToken = Tokens.Create("root@example.com", ["operator"], []);
            await frozen.SendAsync(HttpMethod.Post, "/api/freezes", new { reason = "Incident 7" }, operatorToken);
            await using var sample = await StartAsync(azure.Url, Title, "plan-frozen", ("APPROVALS_URL", frozen.Url));
            await Eventually.Async(
                () => sample.Output.Contains("Incident 7", StringComparison.Ordinal), because: "the sample did not say why it waits");

            await sample.TerminateAsync();

            (await azure.NextAsync()).Body.GetProperty("result").GetString().ShouldBe("failed");
            (await sample.ExitAsync()).ShouldBe(0, sample.Output);
            (await frozen.GetAsync(id)).GetProperty("effectiveStatus").GetString().ShouldBe("revoked");
        }
        finally
        {
            await frozen.DisposeAsync();
        }
    }

    [Fact]
    public async Task Token_of_Azure_is_not_sent_to_where_a_proxy_leads()
    {
        await using var azure = await FakeProxy.StartAsync(app => app.Run(context =>
        {
            context.Response.Redirect(service.Url);
            return Task.CompletedTask;
        }));
        await using var sample = await StartAsync(azure.Urls.Single(), "Deploy from Azure, which moved", "plan-moved");
        await service.ApproveAsync("Deploy from Azure, which moved");
        await Eventually.Async(
            () => sample.Output.Contains("HTTP Error 302", StringComparison.Ordinal), because: "the sample followed the redirect");
    }

    /// <summary>Starts the sample, and sends it a check as Azure does.</summary>
    private async Task<Sample> StartAsync(string azure, string title, string plan, params (string Name, string Value)[] environment)
    {
        var check = new AzureCheck(azure, port);
        var sample = Sample.Start(service, Sample.Python, ["azure-devops/check.py"], [.. check.Variables, .. environment]);
        await sample.ListeningAsync();
        await check.SendAsync(title, plan);
        return sample;
    }
}
