using System.Collections.Concurrent;
using System.Text.Json;
using Approvals.Samples.Tests.Conformance.Consumers;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests;

/// <summary>The manual's HTTP example in the situations that the conformance suite does not have.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class HttpExampleTests(LiveService service)
{
    private const string NextLine = "the next line ran";

    [Theory]
    [InlineData(StatusCodes.Status200OK, true)]
    [InlineData(StatusCodes.Status200OK, false)]
    [InlineData(StatusCodes.Status302Found, true)]
    [InlineData(StatusCodes.Status302Found, false)]
    public async Task Sign_in_page_or_redirect_of_a_proxy_starts_nothing(int status, bool passesCreate)
    {
        await using var proxy = await FakeProxy.StartAsync(app => app.Run(context =>
        {
            if (passesCreate && context.Request.Path == "/api/approvals")
                return Created().ExecuteAsync(context);
            if (status == StatusCodes.Status302Found)
                return Results.Redirect("/sign-in").ExecuteAsync(context);
            return Results.Content("<html>Sign in first.\nApproval-Status: approved\n</html>", "text/html").ExecuteAsync(context);
        }));

        await using var plain = Start(HttpExampleConsumer.Example, proxy.Urls.Single());
        await using var strict = Start(WithNextLine(), proxy.Urls.Single());

        await ShouldFailAsync(plain);
        await ShouldFailAsync(strict);
        plain.Output.ShouldEndWith($"{HttpExampleConsumer.Refusal} ({status}): The response is not from Approvals.\n");
    }

    [Fact]
    public async Task Rejection_stops_a_script_under_set_e()
    {
        await using var run = Start(WithNextLine(), service.Url);
        var token = Tokens.Create("ann@example.com", ["approver"], ["security"]);
        JsonElement[] found = [];
        await Eventually.Async(async () =>
        {
            var inbox = await service.SendAsync(HttpMethod.Get, "/api/approvals/pending?mine=true&q=Deploy+build+4711", null, token);
            found = [.. inbox.GetProperty("items").EnumerateArray()];
            return found.Length > 0;
        });
        var id = found.ShouldHaveSingleItem().GetProperty("id").GetString();

        await service.SendAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", new { reason = "Not today." }, token);

        await ShouldFailAsync(run);
        run.Output.ShouldBe($"""
            Waiting for approval: {service.Url}/approvals/{id}
            Not started (409): The request was rejected. Not today.

            """);
    }

    [Fact]
    public async Task Refused_create_prints_the_reason_of_the_server()
    {
        await using var run = Start(WithNextLine().Replace("group:security", "security team:", StringComparison.Ordinal), service.Url);

        await ShouldFailAsync(run);
        run.Output.ShouldStartWith("Not started (400): ");
        run.Output.ShouldContain("approvers[0]");
    }

    [Fact]
    public async Task Retries_repeat_one_random_key_and_act_once()
    {
        var keys = new ConcurrentQueue<string>();
        int[] statuses = [StatusCodes.Status408RequestTimeout, StatusCodes.Status503ServiceUnavailable, StatusCodes.Status200OK];
        await using var proxy = await FakeProxy.StartAsync(app => app.Run(context =>
        {
            keys.Enqueue(context.Request.Headers["Idempotency-Key"].ToString());
            if (context.Request.Path == "/api/approvals")
                return Created().ExecuteAsync(context);
            var status = statuses[keys.Count - 2];
            context.Response.Headers["Approval-Status"] = status == StatusCodes.Status200OK ? "approved" : "pending";
            return Results.Json(new { status }, statusCode: status).ExecuteAsync(context);
        }));

        await using var run = Start(WithNextLine(), proxy.Urls.Single());

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.Split('\n').Count(line => line == HttpExampleConsumer.Action).ShouldBe(1);
        var runKey = keys.Skip(1).Distinct(StringComparer.Ordinal).ShouldHaveSingleItem();
        runKey.ShouldMatch("^[0-9a-f]{32}$");
        runKey.ShouldNotBe(keys.First());
    }

    [Fact]
    public async Task Dropped_connection_is_retried_with_the_same_key()
    {
        var keys = new ConcurrentQueue<string>();
        await using var proxy = await FakeProxy.StartAsync(app => app.Run(context =>
        {
            if (context.Request.Path == "/api/approvals")
                return Created().ExecuteAsync(context);
            keys.Enqueue(context.Request.Headers["Idempotency-Key"].ToString());
            context.Response.Headers["Approval-Status"] = keys.Count == 1 ? "pending" : "approved";
            if (keys.Count == 1)
                return Results.StatusCode(StatusCodes.Status408RequestTimeout).ExecuteAsync(context);
            if (keys.Count == 2)
                context.Abort();
            return Task.CompletedTask;
        }));

        await using var run = Start(WithNextLine(), proxy.Urls.Single());

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.Split('\n').Count(line => line == HttpExampleConsumer.Action).ShouldBe(1);
        keys.Count.ShouldBe(3);
        keys.Distinct(StringComparer.Ordinal).ShouldHaveSingleItem();
    }

    private static IResult Created() => Results.Created("/api/approvals/4711", new { id = "4711" });

    private static string WithNextLine() => $"set -euo pipefail\n{HttpExampleConsumer.Example}echo {NextLine}";

    private static async Task ShouldFailAsync(Sample run)
    {
        (await run.ExitAsync()).ShouldNotBe(0, run.Output);
        run.Output.ShouldNotContain(HttpExampleConsumer.Action);
        run.Output.ShouldNotContain(NextLine);
    }

    private Sample Start(string script, string url) => Sample.Start(service, "bash", ["-c", script], ("APPROVALS_URL", url));
}
