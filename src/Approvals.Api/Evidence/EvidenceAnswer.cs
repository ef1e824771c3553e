using Approvals.Application.Evidence;
using Approvals.Domain.Principals;

namespace Approvals.Api.Evidence;

/// <summary>Sends the evidence archive as a download.</summary>
/// <param name="caller">An auditor or operator.</param>
public sealed class EvidenceAnswer(EvidenceExport export, Caller caller, EvidencePeriod period) : IResult
{
    public const string ContentType = "application/zip";

    public Task ExecuteAsync(HttpContext httpContext) =>
        export.WriteAsync(caller, period, fileName => StartDownload(httpContext.Response, fileName), httpContext.RequestAborted);

    private static Stream StartDownload(HttpResponse response, string fileName)
    {
        response.ContentType = ContentType;
        response.Headers.ContentDisposition = $"attachment; filename=\"{fileName}\"";
        return response.Body;
    }
}
