using System.Text;
using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests;

/// <summary>The samples that connect the service with a workflow engine, against a fake of the engine's endpoint.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "System")]
public sealed class EngineSampleTests(LiveService service) : IDisposable
{
    private readonly HttpClient http = new();
    private readonly int azurePort = Ports.Free();

    public void Dispose() => http.Dispose();

    [Fact]
    public async Task Temporal_workflow_gets_a_signal_with_the_decision()
    {
        await using var temporal = await FakeEndpoint.StartAsync();
        await using var sample = Sample.Start(
            service, Sample.Python, ["temporal/signals.py"], ("PORT", $"{service.TemporalPort}"), ("TEMPORAL_URL", temporal.Url), ("WEBHOOK_SECRET", LiveService.WebhookSecret),
            ("REQUESTERS", "service:orders,service:ci"));
        await sample.ListeningAsync();
        await service.ApproveForeignAsync("Ship for nothing", new { title = "Ship for nothing", workflowId = "order/7", callback = "temporal" });
        await service.CreateAsync(
            new { title = "Ship order 7", approvers = new[] { "group:ops" }, workflowId = "order/7", callback = "temporal", tags = new Dictionary<string, string>(StringComparer.Ordinal) { ["temporal-run"] = "run-1" } });
        await service.RejectAsync("Ship order 7", "unpaid");
        var signal = await temporal.NextAsync();
        signal.Path.ShouldBe("/api/v1/namespaces/default/workflows/order%2F7/signal/approval");
        var decision = signal.Body.GetProperty("input")[0];
        decision.GetProperty("outcome").GetString().ShouldBe("rejected");
        decision.GetProperty("reason").GetString().ShouldBe("unpaid");
        signal.Body.GetProperty("workflowExecution").GetRawText().ShouldBe("""{"runId": "run-1"}""", "a later run of the workflow would get it");

        await service.CreateAsync(new { title = "Ship order 8", approvers = new[] { "group:ops" }, workflowId = "order/8", callback = "temporal" });
        await service.ApproveAsync("Ship order 8");
        (await temporal.NextAsync()).Body.TryGetProperty("workflowExecution", out _).ShouldBeFalse();
    }

    [Theory]
    [InlineData(true, "succeeded")]
    [InlineData(false, "failed")]
    public async Task Azure_check_is_completed_by_the_decision(bool approves, string result)
    {
        await using var azure = await FakeEndpoint.StartAsync();
        var title = $"Deploy from Azure, which {result}";
        await using var sample = await StartAzureCheckAsync(azure.Url, title, "plan-" + result);
        var asked = await service.FindAsync(title);
        (asked.GetProperty("initiator").GetString(), asked.GetProperty("concurrency").GetString()).ShouldBe(("user:bob@example.com", $"plan-{result} 1"));
        await (approves ? service.ApproveAsync(title) : service.RejectAsync(title, "no"));
        var answer = await azure.NextAsync();
        answer.Path.ShouldBe($"/project/_apis/distributedtask/hubs/build/plans/plan-{result}/events?api-version=2.0-preview.1");
        answer.Authorization.ShouldBe("Bearer azure-token");
        answer.Body.GetRawText().ShouldBe($$"""{"name": "TaskCompleted", "taskId": "task", "jobId": "job", "result": "{{result}}"}""");
    }

    [Fact]
    public async Task Azure_check_fails_when_the_service_refuses_the_key()
    {
        await using var azure = await FakeEndpoint.StartAsync();
        await using var sample = await StartAzureCheckAsync(azure.Url, "Deploy from Azure without a key", "plan-refused", ("APPROVALS_TOKEN", "ak_a-key-that-nobody-has"));
        (await azure.NextAsync()).Body.GetProperty("result").GetString().ShouldBe("failed");
        await Eventually.Async(() => sample.Output.Contains("API key", StringComparison.Ordinal), because: "the sample did not say why");
    }

    [Fact]
    public async Task Azure_check_asks_once_for_each_attempt_of_a_stage_until_it_ends()
    {
        const string title = "Deploy from Azure, again and again";
        await using var azure = await FakeEndpoint.StartAsync();
        await using var sample = await StartAzureCheckAsync(azure.Url, title, "plan-again");
        var first = await service.FindAsync(title);
        await SendAzureCheckAsync(azure.Url, title, "plan-again");
        await SendAzureCheckAsync(azure.Url, title, "plan-again", attempt: "2");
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
        await using var sample = await StartAzureCheckAsync(azure.Url, "Deploy from Azure, undecided", "plan-late", ("LONGEST", "1"));
        (await azure.NextAsync()).Body.GetProperty("result").GetString().ShouldBe("failed");
        (await service.PendingAsync("Deploy from Azure, undecided")).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task GitLab_job_waits_without_a_runner_until_people_have_approved(bool isProtected, bool approves)
    {
        var project = $"acme/{(isProtected ? "protected" : "manual")}-{approves}";
        var job = JsonSerializer.Serialize(new
        {
            id = 7,
            name = "deploy",
            @ref = "main",
            commit = new { id = "8ac41f0", message = "Round amounts" },
            user = new { username = "octocat" },
            pipeline = new { web_url = "https://gitlab.example.com/pipelines/6" },
        });
        var isWaiting = true;
        await using var gitlab = await FakeEndpoint.StartAsync(call =>
        {
            isWaiting &= call.Method == "GET";
            return (call.Path.Split('?')[0].Split('/')[5..], isWaiting) switch
            {
                (["deployments"], true) when isProtected => $$"""[{"id":42,"deployable":{{job}}}]""",
                (["pipelines", "latest"], _) => """{"id":6}""",
                (["pipelines", "6", "jobs"], true) when !isProtected => $"[{job}]",
                _ => "[]",
            };
        });
        await using var sample = Sample.Start(
            service, Sample.Python, ["gitlab/deployments.py"], ("GITLAB_URL", gitlab.Url), ("GITLAB_TOKEN", "glpat-token"), ("PROJECTS", project), ("JOB", "deploy"), ("INTERVAL", "0.1"));
        var title = $"Deploy {project} to production";
        (await service.FindAsync(title)).GetProperty("initiator").GetString().ShouldBe("user:octocat");
        await (approves ? service.ApproveAsync(title) : service.RejectAsync(title, "Tests are red."));
        var told = await AnswerAsync();
        if (isProtected)
        {
            told.Path.ShouldBe($"/api/v4/projects/{project.Replace("/", "%2F", StringComparison.Ordinal)}/deployments/42/approval");
            told.Body.GetProperty("status").GetString().ShouldBe(approves ? "approved" : "rejected");
        }

        if (!approves)
            return;
        told = isProtected ? await AnswerAsync() : told;
        told.Path.ShouldBe($"/api/v4/projects/{project.Replace("/", "%2F", StringComparison.Ordinal)}/jobs/7/play");
        told.Authorization.ShouldBe("Bearer glpat-token");

        async Task<ReceivedRequest> AnswerAsync()
        {
            while (true)
            {
                if (await gitlab.NextAsync() is { Method: "POST" } answer)
                    return answer;
            }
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
        await using var sample = await StartAzureCheckAsync(azure.Urls.Single(), "Deploy from Azure, which moved", "plan-moved");
        await service.ApproveAsync("Deploy from Azure, which moved");
        await Eventually.Async(() => sample.Output.Contains("HTTP Error 302", StringComparison.Ordinal), because: "the sample followed the redirect");
    }

    /// <summary>A small stand-in for the engine runs the file, and treats HTTP answers as the engine does.</summary>
    [Theory]
    [InlineData("argo", "workflow.yaml", true)]
    [InlineData("argo", "workflow.yaml", false)]
    public async Task Workflow_file_deploys_only_after_an_approval(string engine, string file, bool approves)
    {
        var name = $"{engine}-{(approves ? "good" : "bad")}";
        await using var run = StartEngine(engine, file, name);
        await (approves ? service.ApproveAsync("Deploy " + name) : service.RejectAsync("Deploy " + name, "no"));
        (await run.ExitAsync() == 0).ShouldBe(approves, run.Output);
        run.Output.Contains("deploying", StringComparison.Ordinal).ShouldBe(approves);
    }

    [Theory]
    [InlineData("octocat.at.example.com", "user:octocat@example.com")]
    [InlineData("", null)]
    public async Task Argo_workflow_says_who_created_it(string label, string? initiator)
    {
        var name = "argo-by-" + initiator;
        await using var run = StartEngine("argo", "workflow.yaml", name, ("CREATOR", label));
        (await service.FindAsync("Deploy " + name)).GetProperty("initiator").GetString().ShouldBe(initiator);
    }

    [Fact]
    public async Task Argo_workflow_does_not_take_the_page_of_a_proxy_for_an_approval()
    {
        await using var proxy = await FakeProxy.StartAsync(app =>
        {
            app.MapPost("/api/approvals", () => Results.Created("/api/approvals/4711", new { id = "4711" }));
            app.MapGet("/{**path}", () => "<html>Sign in to this network first.</html>");
        });
        await using var run = StartEngine("argo", "workflow.yaml", "proxy", ("APPROVALS_URL", proxy.Urls.Single()));
        (await run.ExitAsync()).ShouldNotBe(0, run.Output);
        run.Output.ShouldNotContain("deploying");
    }

    private Sample StartEngine(string engine, string file, string name, params (string Name, string Value)[] environment)
    {
        var program = Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/Engines", engine + "_engine.py");
        return Sample.Start(service, Sample.Python, [program, Path.Combine(engine, file), name], environment);
    }

    /// <summary>Starts the sample for Azure Pipelines, and sends it a check as Azure does.</summary>
    private async Task<Sample> StartAzureCheckAsync(string azure, string title, string plan, params (string Name, string Value)[] environment)
    {
        var sample = Sample.Start(service, Sample.Python, ["azure-devops/check.py"], [("PORT", $"{azurePort}"), ("AZURE_URL", azure), ("CHECK_SECRET", "a secret"), .. environment]);
        await sample.ListeningAsync();
        await SendAzureCheckAsync(azure, title, plan);
        return sample;
    }

    private async Task SendAzureCheckAsync(string azure, string title, string plan, string attempt = "1")
    {
        var body = JsonSerializer.Serialize(new
        {
            Title = title,
            PlanUrl = azure,
            ProjectId = "project",
            HubName = "build",
            PlanId = plan,
            JobId = "job",
            TaskInstanceId = "task",
            StageAttempt = attempt,
            StartedBy = "bob@example.com",
            Concurrency = $"{plan} {attempt}",
            AuthToken = "azure-token",
        });
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        using var check = new HttpRequestMessage(HttpMethod.Post, $"http://127.0.0.1:{azurePort}/") { Content = content };
        check.Headers.Add("X-Check-Secret", "a secret");
        using var reply = await http.SendAsync(check);
        ((int)reply.StatusCode).ShouldBe(200);
    }
}
