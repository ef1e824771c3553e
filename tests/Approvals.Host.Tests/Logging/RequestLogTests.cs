using Approvals.Domain.Principals;
using Approvals.Host.Configuration;
using Approvals.Host.Logging;
using Approvals.Host.Operations;
using Approvals.Http.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Serilog;
using Serilog.Events;

namespace Approvals.Host.Tests.Logging;

public sealed class RequestLogTests
{
    private static readonly TimeSpan Quick = TimeSpan.FromMilliseconds(12);
    private static readonly TimeSpan Slow = TimeSpan.FromSeconds(2);

    private readonly DefaultHttpContext context = new();

    public RequestLogTests() => (context.Request.Method, context.Request.Path) = ("GET", "/api/approvals");

    [Theory]
    [InlineData(200, LogEventLevel.Debug)]
    [InlineData(101, LogEventLevel.Debug)]
    [InlineData(404, LogEventLevel.Information)]
    [InlineData(503, LogEventLevel.Warning)]
    public void Level_follows_the_status(int status, LogEventLevel level)
    {
        context.Response.StatusCode = status;
        LevelAfter(Quick).ShouldBe(level);
    }

    [Theory]
    [InlineData("", LogEventLevel.Information)]
    [InlineData("?wait=30", LogEventLevel.Debug)]
    public void Slow_request_is_information_unless_it_asked_to_wait(string query, LogEventLevel level)
    {
        context.Request.QueryString = new QueryString(query);
        LevelAfter(Slow).ShouldBe(level);
    }

    [Fact]
    public void Events_of_a_request_have_no_path()
    {
        var entry = new LogEvent(DateTimeOffset.UnixEpoch, LogEventLevel.Warning, null, MessageTemplate.Empty, [new LogEventProperty("RequestPath", new ScalarValue("/r/SECRET"))]);
        new LoggingSetup.WithoutPath().Enrich(entry, null!);
        entry.Properties.ShouldBeEmpty();
    }

    [Fact]
    public void Failed_health_check_and_chosen_status_of_a_gate_are_no_failures()
    {
        context.Response.StatusCode = 503;
        context.Response.Headers["Approval-Status"] = "pending";
        LevelAfter(Quick).ShouldBe(LogEventLevel.Debug);
        context.Response.Headers.Clear();
        context.Request.Path = "/health/ready";
        LevelAfter(Quick).ShouldBe(LogEventLevel.Debug);
    }

    [Fact]
    public void Request_of_the_warm_up_is_debug()
    {
        context.Response.StatusCode = 404;
        context.Features.Set(new WarmUpMark());
        LevelAfter(Quick).ShouldBe(LogEventLevel.Debug);
    }

    [Fact]
    public void Event_names_route_caller_and_approval_but_neither_address_nor_query()
    {
        var id = Guid.Parse("019a0000-0000-7000-8000-00000000abcd");
        context.Request.Path = $"/api/approvals/{id}";
        context.Request.QueryString = new QueryString("?token=secret");
        context.Request.RouteValues["id"] = id.ToString();
        context.SetEndpoint(new RouteEndpoint(_ => Task.CompletedTask, RoutePatternFactory.Parse("/api/approvals/{id}"), 0, null, null));
        context.SetCaller(new Caller(Principal.User("ann"), [], Roles.Approver));
        context.TraceIdentifier = "0HN:1";
        TextAfter(Quick, 403).ShouldBe($"\"GET\" \"/api/approvals/{{id}}\" 403 in 12 ms, caller \"user:ann\", approval {id}, request \"0HN:1\"");
    }

    [Fact]
    public void Event_of_an_unknown_path_does_not_repeat_it()
    {
        context.Request.Path = "/forged\n12:00:00 INF";
        TextAfter(Quick, 404).ShouldStartWith("\"GET\" \"(none)\" 404 in 12 ms, caller null, approval null");
    }

    private LogEventLevel LevelAfter(TimeSpan took) => RequestLog.LevelOf(context, took, new LoggingOptions());

    private string TextAfter(TimeSpan took, int status)
    {
        using var logger = new LoggerConfiguration().CreateLogger();
        logger.BindMessageTemplate(RequestLog.Template, RequestLog.ValuesOf(context, took, status), out _, out var properties).ShouldBeTrue();
        return new LogEvent(DateTimeOffset.UnixEpoch, LogEventLevel.Information, null, new Serilog.Parsing.MessageTemplateParser().Parse(RequestLog.Template), properties)
            .RenderMessage(System.Globalization.CultureInfo.InvariantCulture);
    }
}
