using Approvals.Application.Changes;

namespace Approvals.Web.Rendering;

/// <summary>
/// The position in the journal at which a page was rendered. It is read before the data of the page. So every event that the page does not show comes
/// after this position, and a script that subscribes from there misses no event.
/// </summary>
internal static class PagePosition
{
    private static readonly object Key = new();

    public static async ValueTask<object?> ReadAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        context.Items[Key] = await context.RequestServices.GetRequiredService<IEventStream>().GetPositionAsync(context.RequestAborted);
        return await next(invocation);
    }

    /// <summary>Null where no position was read, for example on the sign-in page.</summary>
    public static long? Of(HttpContext context) => CursorOf(context) is { } cursor ? StreamPosition.PositionIn(cursor) : null;

    /// <summary>The position with its check, from which the scripts of the page continue.</summary>
    public static long? CursorOf(HttpContext context) => context.Items[Key] as long?;
}
