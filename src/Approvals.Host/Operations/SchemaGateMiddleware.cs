using Approvals.Application;
using Approvals.Http.Errors;
using Approvals.Http.Requests;

namespace Approvals.Host.Operations;

public static class SchemaGateMiddleware
{
    /// <summary>Returns 503 for everything but probes until the <see cref="SchemaGate"/> opens.</summary>
    public static void UseSchemaGate(this WebApplication app)
    {
        var schema = app.Services.GetRequiredService<SchemaGate>();
        app.Use((context, next) => schema.IsOpen || context.Request.IsProbe() ? next(context) : RefuseAsync(context));
    }

    private static Task RefuseAsync(HttpContext context)
    {
        var problem = Problems.NotPrepared;
        if (!RefusalPage.IsWantedBy(context.Request))
            return problem.ExecuteAsync(context);
        return RefusalPage.WriteAsync(context, StatusCodes.Status503ServiceUnavailable, "Approvals is not ready", problem.Detail);
    }
}
