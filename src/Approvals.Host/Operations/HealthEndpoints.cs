using Approvals.Actors;
using Approvals.Application.Lifecycle;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Approvals.Host.Operations;

public static class HealthEndpoints
{
    public static void MapHealth(this IEndpointRouteBuilder app)
    {
        var health = app.MapGroup("/health").ExcludeFromDescription();
        health.MapGet("/live", Live);
        health.MapGet("/ready", Ready);
    }

    /// <summary>Answers 503 when the actor system has ended but the process has not, so that the orchestrator starts it again.</summary>
    private static async Task<IResult> Live(HealthCheckService health, CancellationToken cancellationToken)
    {
        var report = await health.CheckHealthAsync(check => check.Tags.Contains(ApprovalsServiceCollectionExtensions.LivenessTag), cancellationToken);
        var isLive = report.Status != HealthStatus.Unhealthy;
        return Results.Json(
            new { status = isLive ? "live" : "not-live", parts = new { actors = isLive ? "up" : "down" } },
            statusCode: isLive ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable);
    }

    private static async Task<IResult> Ready(Readiness readiness, CancellationToken cancellationToken)
    {
        var report = await readiness.CheckAsync(cancellationToken);
        var body = new
        {
            status = report.IsReady ? "ready" : "not-ready",
            parts = new
            {
                schema = report.Schema ? "prepared" : "preparing",
                database = report.Database ? "up" : "down",
                node = report.Draining ? "draining" : report.Warm ? "serving" : "warming-up",
            },
        };
        return Results.Json(body, statusCode: report.IsReady ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable);
    }
}
