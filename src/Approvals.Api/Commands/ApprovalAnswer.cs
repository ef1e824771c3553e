using System.Reflection;
using Approvals.Domain;
using Approvals.Http.Addresses;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Microsoft.AspNetCore.Http.Metadata;

namespace Approvals.Api.Commands;

/// <summary>An approval as JSON, with its version as ETag.</summary>
public sealed class ApprovalAnswer(Approval approval, int status = StatusCodes.Status200OK) : IResult, IEndpointMetadataProvider
{
    /// <summary>The path of a new approval, from the service's own root; null: no Location header.</summary>
    public string? Location { get; init; }

    public Task ExecuteAsync(HttpContext httpContext)
    {
        var response = httpContext.Response;
        response.StatusCode = status;
        response.Headers.ETag = EntityTags.Of(approval.Version);
        if (Location is not null)
            response.Headers.Location = httpContext.Links().To(Location);
        // Answers with these status codes have no body (RFC 9110). The caller of a gate may choose such a code.
        return status is StatusCodes.Status204NoContent or StatusCodes.Status205ResetContent or StatusCodes.Status304NotModified
            ? Task.CompletedTask
            : JsonAnswer.WriteAsync(httpContext, JsonAnswer.ContentType, httpContext.StartCheck().ViewOf(approval));
    }

    static void IEndpointMetadataProvider.PopulateMetadata(MethodInfo method, EndpointBuilder builder) => JsonAnswer.Describe<ApprovalView>(builder);
}
