using Approvals.Application;
using Approvals.Http.Errors;
using Approvals.Http.Requests;

namespace Approvals.Host.Operations;

public static class SchemaGateMiddleware
{
    /// <summary>Returns 503 for everything that needs the database until the <see cref="SchemaGate"/> opens.</summary>
    public static void UseSchemaGate(this WebApplication app)
    {
        var schema = app.Services.GetRequiredService<SchemaGate>();
        app.Use((context, next) => schema.IsOpen || context.Request.IsProbe() ? next(context) : AnswerEarlyAsync(context));
    }

    private static Task AnswerEarlyAsync(HttpContext context)
    {
        // The rest of the pipeline is skipped, because authentication reads the database.
        if (WorksWithoutDatabase.IsSetFor(context.Request) && context.Request.HasValidHost())
            return context.GetEndpoint()!.RequestDelegate!(context);
        return Problems.NotPrepared.ExecuteAsync(context);
    }
}
