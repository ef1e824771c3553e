using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.PersonalData;
using Approvals.Http.Answers;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Audit;

/// <summary>The events of an approval: as a list, and as a stream of server-sent events.</summary>
internal static class AuditEndpoints
{
    public static IServiceCollection AddAudit(this IServiceCollection services) => services.AddSingleton<ServerSentEvents>();

    public static void MapAudit(this RouteGroupBuilder approvals)
    {
        approvals.MapGet("/{id}/audit", Audit).WithName("Audit").WithSummary("Lists the audit log of an approval, with the hash chain entry for each event.");
        approvals.MapGet("/{id}/events", Events).WithName("Events")
            .WithSummary("Streams the events of an approval as server-sent events. Set Last-Event-ID to a version to resume on any node. Returns 204 when there will be no more events.")
            .Produces<string>(200, "text/event-stream").Produces(204, "There will be no more events.")
            .WithHeader("Last-Event-ID", "The last version that you received. The stream resumes after it.");
    }

    private static async Task<Results<JsonAnswer<AuditPage>, Problem>> Audit(ReadRequest request, IApprovalReader reader)
    {
        if (await request.FindAsync(reader) is null)
            return Problems.NotFound;
        var rows = await reader.AuditAsync(request.Id, 0, request.Context.RequestAborted);
        var seesEverything = request.Caller.ReadsEverything;
        var pseudonyms = seesEverything ? Pseudonyms.None : Pseudonyms.In(rows);
        return JsonAnswer.Of(new AuditPage([.. rows.Select(row => AuditEntry.Of(row, seesEverything, pseudonyms))]));
    }

    private static async Task<IResult> Events(EventsRequest request, ServerSentEvents stream, CredentialLifetimes lifetimes, IApprovalReader reader)
    {
        using var lifetime = lifetimes.Begin(request.Context);
        using var subscription = stream.Subscribe(request.Id);
        if (await reader.FindAsync(request.Id, lifetime.Caller, request.Context.RequestAborted) is not { } approval)
            return Problems.NotFound;
        // Who has more events than there are got some that a failover of the database has lost, and gets the true ones from the first.
        if (request.After > approval.Version)
            request = request with { After = 0 };
        // 204 tells an EventSource not to connect again.
        if (approval is Approval.Decided && request.After == approval.Version)
            return TypedResults.NoContent();
        await stream.RunAsync(request, lifetime, subscription, approval is Approval.Decided);
        return Results.Empty;
    }
}
