using System.Globalization;
using Approvals.Http.Binding;
using Approvals.Http.Errors;

namespace Approvals.Api.Audit;

/// <param name="After">The last version that the client has; 0 for none.</param>
public sealed record EventsRequest(HttpContext Context, Guid Id, int After)
{
    public static ValueTask<EventsRequest> BindAsync(HttpContext context)
    {
        // Some clients send the header without a value until they have an event.
        var header = context.Request.Headers["Last-Event-ID"].ToString();
        var after = 0;
        if (header.Length > 0 && !int.TryParse(header, NumberStyles.None, CultureInfo.InvariantCulture, out after))
            throw ProblemException.Invalid("Last-Event-ID must be a version number.");
        return ValueTask.FromResult(new EventsRequest(context, context.GetRequiredId(), after));
    }
}
