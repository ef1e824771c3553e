using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Approvals.Http.Addresses;

namespace Approvals.Api.Scim;

/// <summary>An answer in the form of SCIM.</summary>
/// <param name="body">Null: the answer has none.</param>
internal sealed class ScimAnswer(int status, JsonObject? body = null) : IResult
{
    private const string ContentType = "application/scim+json";

    public static ScimAnswer Unauthenticated { get; } = Error(StatusCodes.Status401Unauthorized, null, "Send the token configured in Auth:Scim:Token in the Authorization: Bearer header.");

    /// <summary>The path of the resource that was created; null: none was.</summary>
    public string? Created { get; init; }

    private int? RetryAfter { get; init; }

    public static ScimAnswer Ok(JsonObject body) => new(StatusCodes.Status200OK, body);

    /// <summary>An error as in RFC 7644, 3.12.</summary>
    /// <param name="type">See <see cref="ScimException.Type"/>.</param>
    /// <param name="retryAfter">Seconds.</param>
    public static ScimAnswer Error(int status, string? type, string detail, int? retryAfter = null) => new(status, new JsonObject
    {
        ["schemas"] = new JsonArray("urn:ietf:params:scim:api:messages:2.0:Error"),
        ["scimType"] = type,
        ["status"] = status.ToString(CultureInfo.InvariantCulture),
        ["detail"] = detail,
    })
    {
        RetryAfter = retryAfter,
    };

    public Task ExecuteAsync(HttpContext httpContext)
    {
        var response = httpContext.Response;
        response.StatusCode = status;
        if (status == StatusCodes.Status401Unauthorized)
            response.Headers.WWWAuthenticate = "Bearer";
        // The rest of the body is not read, so the next request needs another connection.
        if (status == StatusCodes.Status413PayloadTooLarge && HttpProtocol.IsHttp11(httpContext.Request.Protocol))
            response.Headers.Connection = "close";
        if (RetryAfter is { } seconds)
            response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        if (Created is { } path)
            response.Headers.Location = httpContext.Links().To(path, httpContext.Request);
        if (body?["meta"]?["version"] is { } version)
            response.Headers.ETag = version.GetValue<string>();
        if (body is null)
            return Task.CompletedTask;
        // An answer without a value leaves it out, because some clients fail at null.
        foreach (var name in body.Where(property => property.Value is null).Select(property => property.Key).ToList())
            body.Remove(name);
        var bytes = Encoding.UTF8.GetBytes(body.ToJsonString());
        response.ContentType = ContentType;
        response.ContentLength = bytes.Length;
        return response.Body.WriteAsync(bytes, httpContext.RequestAborted).AsTask();
    }
}
