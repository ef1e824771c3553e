using Approvals.Application.Evidence;
using Approvals.Domain.Principals;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Approvals.Http.Queries;

namespace Approvals.Api.Evidence;

/// <summary>Serves the evidence export.</summary>
internal static class EvidenceEndpoint
{
    public static IServiceCollection AddEvidence(this IServiceCollection services) =>
        services.AddSingleton<EvidenceExport>().AddSingleton<AccessReport>();

    public static void MapEvidence(this RouteGroupBuilder api) =>
        api.MapGet("/audit/export", Export).RequireRole(Roles.Auditor | Roles.Operator, "auditor or operator").WithName("ExportEvidence")
            .WithSummary("Streams a ZIP archive with the evidence for the requests decided in a period, and a signed manifest. Requires the auditor or operator role.")
            .Produces<Stream>(StatusCodes.Status200OK, EvidenceAnswer.ContentType)
            .WithQuery("from", "Includes only requests decided at or after this time.").WithQuery("to", "Includes only requests decided before this time.");

    private static EvidenceAnswer Export(HttpContext context, EvidenceExport export)
    {
        var query = new QueryReader(context.Request);
        var (from, to) = query.Span();
        query.ThrowIfInvalid();
        return new EvidenceAnswer(export, context.GetRequiredCaller(), new EvidencePeriod(from, to));
    }
}
