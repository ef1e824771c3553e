using System.Globalization;
using Approvals.Http.Queries;

namespace Approvals.Api.Changes;

/// <param name="Since">The last position that the client has; null for none.</param>
public sealed record StreamRequest(HttpContext Context, long? Since)
{
    public static ValueTask<StreamRequest> BindAsync(HttpContext context)
    {
        var query = new QueryReader(context.Request);
        long? since = null;
        if (query.Text("since") is { } text)
        {
            if (long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var position))
                since = position;
            else
                query.Fail("since", "Must be a stream position (a whole number).");
        }

        query.ThrowIfInvalid();
        return ValueTask.FromResult(new StreamRequest(context, since));
    }
}
