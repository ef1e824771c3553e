namespace Approvals.Http.Requests;

/// <summary>Marks an endpoint that needs neither the database nor a caller, so that it answers during an upgrade or an outage.</summary>
public sealed record WorksWithoutDatabase
{
    public static bool IsSetFor(HttpRequest request) =>
        request.HttpContext.GetEndpoint()?.Metadata.GetMetadata<WorksWithoutDatabase>() is not null;
}
