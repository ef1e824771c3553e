using Approvals.Application.Lifecycle;

namespace Approvals.Host.Operations;

public static class ConnectionDraining
{
    /// <summary>A leaving node closes each connection after its answer, so that clients connect to a node that stays.</summary>
    public static void UseConnectionDraining(this WebApplication app)
    {
        var drain = app.Services.GetRequiredService<DrainState>();
        app.Use((context, next) =>
        {
            if (drain.IsDraining && HttpProtocol.IsHttp11(context.Request.Protocol) && !context.Request.Headers.ContainsKey("Upgrade"))
                context.Response.Headers.Connection = "close";
            return next(context);
        });
    }
}
