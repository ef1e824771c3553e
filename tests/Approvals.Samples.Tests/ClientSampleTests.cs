using System.Collections.Concurrent;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests;

/// <summary>The samples that ask, wait and go on by themselves, each run as it is against the real service.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "System")]
public sealed class ClientSampleTests(LiveService service)
{
    [Fact]
    public async Task Python_client_exits_0_when_approved_and_10_when_rejected()
    {
        await using var first = Sample.Start(service, Sample.Python, ["python/approvals.py", "Deploy with Python", "group:ops"]);
        await service.ApproveAsync("Deploy with Python");
        (await first.ExitAsync()).ShouldBe(0, first.Output);
        await using var second = Sample.Start(service, Sample.Python, ["python/approvals.py", "Deploy again with Python", "group:ops"]);
        await service.RejectAsync("Deploy again with Python", "not on a Friday");
        (await second.ExitAsync()).ShouldBe(10, second.Output);
        second.Output.ShouldContain("not on a Friday");
    }

    [Fact]
    public async Task Python_client_names_the_field_that_the_service_refuses()
    {
        await using var run = Sample.Start(service, Sample.Python, ["python/approvals.py", "Deploy with a mistake", "ops"]);
        (await run.ExitAsync()).ShouldBe(1);
        run.Output.ShouldContain("approvers");
    }

    [Theory]
    [InlineData("ak_a-key-that-nobody-has", "sh", "shell/approved.sh", "Deploy", "echo", "the command ran")]
    [InlineData("", "sh", "shell/approved.sh", "Deploy", "echo", "the command ran")]
    [InlineData("ak_a-key-that-nobody-has", Sample.Python, "python/approvals.py", "Deploy")]
    [InlineData("", Sample.Python, "python/approvals.py", "Deploy")]
    public async Task Program_with_a_wrong_or_missing_key_says_so(string key, string program, params string[] arguments)
    {
        await using var run = Sample.Start(service, program, arguments, ("APPROVALS_TOKEN", key));
        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain("API key");
        run.Output.ShouldNotContain("the command ran");
    }

    [Theory]
    [InlineData("sh", "shell/approved.sh", "Deploy", "echo", "the command ran")]
    [InlineData(Sample.Python, "python/approvals.py", "Deploy")]
    public async Task Program_says_that_nobody_decided_in_time(string program, params string[] arguments)
    {
        var decision = new { outcome = "rejected", cause = "timeout", by = Array.Empty<string>(), reason = (string?)null };
        var timedOut = new { id = "4711", status = "rejected", effectiveStatus = "rejected", attempts = 0, decision };
        await using var decided = await FakeProxy.StartAsync(app =>
        {
            app.MapPost("/api/approvals", () => Results.Created("/api/approvals/4711", timedOut));
            app.MapGet("/{**path}", (HttpContext context) =>
            {
                context.Response.Headers["Approval-Status"] = "rejected";
                return Results.Json(timedOut);
            });
        });
        await using var run = Sample.Start(service, program, arguments, ("APPROVALS_URL", decided.Urls.Single()));
        (await run.ExitAsync()).ShouldBe(10, run.Output);
        run.Output.ShouldContain(": timeout\n");
        run.Output.ShouldNotContain("the command ran");
    }

    [Theory]
    [InlineData(0, "build++", "sh", "shell/approved.sh", "Deploy", "echo", "the command ran")]
    [InlineData(14, "build+", Sample.Python, "python/approvals.py", "Deploy")]
    public async Task Expired_approval_is_never_used(int exitCode, string lastKey, string program, params string[] arguments)
    {
        // The kept approval has expired, and the next one expires before the program is told.
        var keys = new ConcurrentQueue<string>();
        await using var expiring = await FakeProxy.StartAsync(app =>
        {
            app.MapPost("/api/approvals", (HttpContext context) =>
            {
                var key = context.Request.Headers["Idempotency-Key"].ToString();
                keys.Enqueue(key);
                return key == "build" || (key == "build+" && keys.Count(one => one == key) > 1)
                    ? Expired(StatusCodes.Status409Conflict)
                    : Results.Created($"/api/approvals/{key.Length}", new { id = $"{key.Length}", attempts = 0 });
            });
            app.Map("/api/approvals/{id}/{call}", (string id, HttpContext context) =>
            {
                var isExpired = id == $"{"build+".Length}";
                context.Response.Headers["Approval-Status"] = isExpired ? "expired" : "approved";
                return isExpired ? Expired(StatusCodes.Status410Gone) : Results.Json(new { status = "approved", decision = new { reason = "Fine.", cause = "votes" } });
            });
        });
        await using var run = Sample.Start(service, program, arguments, ("APPROVALS_URL", expiring.Urls.Single()), ("APPROVAL_KEY", "build"));
        (await run.ExitAsync()).ShouldBe(exitCode, run.Output);
        keys.Last().ShouldBe(lastKey);

        static IResult Expired(int status) => Results.Json(new { status, code = "expired", detail = "The approval has expired." }, statusCode: status, contentType: "application/problem+json");
    }

    [Theory]
    [InlineData("sh", "shell/approved.sh", "Deploy", "echo", "the command ran")]
    [InlineData(Sample.Python, "python/approvals.py", "Deploy")]
    public async Task Program_whose_request_was_replaced_names_the_newer_one(string program, params string[] arguments)
    {
        var decision = new { cause = "superseded", by = Array.Empty<string>(), reason = (string?)null, supersededBy = "4712" };
        var replaced = new { id = "4711", status = "cancelled", effectiveStatus = "cancelled", attempts = 0, decision };
        await using var decided = await FakeProxy.StartAsync(app =>
        {
            app.MapPost("/api/approvals", () => Results.Created("/api/approvals/4711", new { id = "4711", attempts = 0 }));
            app.MapGet("/{**path}", (HttpContext context) =>
            {
                context.Response.Headers["Approval-Status"] = "cancelled";
                return Results.Json(replaced);
            });
        });
        await using var run = Sample.Start(service, program, arguments, ("APPROVALS_URL", decided.Urls.Single()));
        (await run.ExitAsync()).ShouldBe(12, run.Output);
        run.Output.ShouldMatch(@": replaced by (\S+/)?4712\n");
        run.Output.ShouldNotContain("the command ran");
    }

    [Fact]
    public async Task Shell_runs_the_command_only_when_approved()
    {
        const string title = """Deploy "4711" \ now""";
        await using var first = Sample.Start(service, "sh", ["shell/approved.sh", title, "echo", "the command ran"]);
        await service.ApproveAsync(title);
        (await first.ExitAsync()).ShouldBe(0, first.Output);
        first.Output.ShouldContain("the command ran");
        await using var second = Sample.Start(service, "sh", ["shell/approved.sh", "Deploy 4712", "echo", "the command ran"]);
        await service.RejectAsync("Deploy 4712", "no");
        (await second.ExitAsync()).ShouldBe(10, second.Output);
        second.Output.ShouldContain("Rejected: Deploy 4712: no\n");
        second.Output.ShouldNotContain("the command ran");
    }

    [Fact]
    public async Task Shell_does_not_take_the_page_of_a_proxy_for_an_approval()
    {
        await using var proxy = await FakeProxy.StartAsync(app =>
        {
            app.MapPost("/api/approvals", () => Results.Created("/api/approvals/4711", new { id = "4711", attempts = 0 }));
            app.MapGet("/{**path}", () => "<html>Sign in to this network first.</html>");
        });

        await using var run = Sample.Start(service, "sh", ["shell/approved.sh", "Deploy 4713", "echo", "the command ran"], ("APPROVALS_URL", proxy.Urls.Single()));

        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain("did not include the status");
        run.Output.ShouldNotContain("the command ran");
    }

    [Fact]
    public Task CLI_that_is_redirected_names_the_new_address() =>
        Program_that_is_led_to_another_address_names_it(TestedPrograms.Cli, "request", "--title", "Deploy");

    [Theory]
    [InlineData("sh", "shell/approved.sh", "Deploy")]
    [InlineData(Sample.Python, "python/approvals.py", "Deploy")]
    public async Task Program_that_is_led_to_another_address_names_it(string program, params string[] arguments)
    {
        await using var balancer = await FakeProxy.RedirectAsync(service.Url);
        await using var run = Sample.Start(service, program, arguments, ("APPROVALS_URL", balancer.Urls.Single()));
        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain($"The server redirected to {service.Url}");
    }

    [Theory]
    [InlineData("POST", "sh", "shell/approved.sh", "Deploy")]
    [InlineData("GET", "sh", "shell/approved.sh", "Deploy")]
    [InlineData("POST", Sample.Python, "python/approvals.py", "Deploy")]
    [InlineData("GET", Sample.Python, "python/approvals.py", "Deploy")]
    public async Task Program_ends_where_a_balancer_leads_from_http_to_https(string method, string program, params string[] arguments)
    {
        await using var balancer = await FakeProxy.StartAsync(proxy => proxy.Run(context =>
        {
            var request = context.Request;
            var answer = request.Method == method
                ? Results.Redirect($"https://{request.Host}{request.Path}{request.QueryString}")
                : Results.Created("/api/approvals/4711", new { id = "4711", attempts = 0 });
            return answer.ExecuteAsync(context);
        }));
        var address = balancer.Urls.Single();
        await using var run = Sample.Start(service, program, arguments, ("APPROVALS_URL", address));
        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain($"The server redirected to {address.Replace("http:", "https:", StringComparison.Ordinal)}. ");
    }

    [Theory]
    [InlineData("sh", "shell/approved.sh", "Deploy")]
    [InlineData(Sample.Python, "python/approvals.py", "Deploy")]
    public async Task Wait_goes_on_after_a_balancer_led_to_a_page_about_maintenance(string program, params string[] arguments)
    {
        await using var balancer = await FakeProxy.ApproveAfterAsync(Results.Redirect("/maintenance"));
        await using var run = Sample.Start(service, program, arguments, ("APPROVALS_URL", balancer.Urls.Single()));
        (await run.ExitAsync()).ShouldBe(0, run.Output);
    }

    [Fact]
    public async Task Python_client_waits_on_after_the_page_of_a_proxy()
    {
        await using var proxy = await FakeProxy.ApproveAfterAsync(Results.Content("<html>Sign in to this network first.</html>", "text/html"));
        await using var run = Sample.Start(service, Sample.Python, ["python/approvals.py", "Deploy"], ("APPROVALS_URL", proxy.Urls.Single()));
        (await run.ExitAsync()).ShouldBe(0, run.Output);
    }

    [Theory]
    [InlineData("/sign-in?to=")]
    [InlineData("/sign-in")]
    public async Task Shell_does_not_take_the_sign_in_page_of_a_proxy_for_the_service(string page)
    {
        await using var proxy = await FakeProxy.StartAsync(app => app.Run(context =>
        {
            context.Response.StatusCode = StatusCodes.Status301MovedPermanently;
            context.Response.Headers.Location = "https://login.example.com" + page + (page.EndsWith('=') ? context.Request.Path.Value : "");
            return Task.CompletedTask;
        }));
        await using var run = Sample.Start(service, "sh", ["shell/approved.sh", "Deploy 4714"], ("APPROVALS_URL", proxy.Urls.Single()));
        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldBe("A proxy intercepted the call and redirected to https://login.example.com/sign-in\n");
    }
}
