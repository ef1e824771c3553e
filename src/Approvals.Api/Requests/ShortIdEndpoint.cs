using Approvals.Application.Reading;
using Approvals.Domain.Search;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;

namespace Approvals.Api.Requests;

/// <summary>Resolves the short IDs that the CLI shows.</summary>
internal static class ShortIdEndpoint
{
    private const string Parameter = "endsWith";

    public static void MapShortIds(this RouteGroupBuilder approvals) => approvals.MapGet("/ids", Find).WithName("FindIds")
        .WithSummary("Lists the IDs of the approvals that you can read and that end in a short ID.")
        .WithQuery(Parameter, "The last 8 to 12 hexadecimal digits of the ID.");

    private static async Task<JsonAnswer<IdList>> Find(HttpContext context, IShortIds ids, IApprovalReader reader)
    {
        var end = context.Request.Query[Parameter].ToString().ToLowerInvariant();
        if (!SearchWords.IsShortId(end))
            throw ProblemException.Invalid($"{Parameter} must be 8 to 12 hexadecimal digits.");
        List<Guid> readable = [];
        foreach (var id in await ids.FindAsync(end, context.RequestAborted))
        {
            if (await reader.FindAsync(id, context.GetRequiredCaller(), context.RequestAborted) is not null)
                readable.Add(id);
        }

        return JsonAnswer.Of(new IdList(readable));
    }
}
