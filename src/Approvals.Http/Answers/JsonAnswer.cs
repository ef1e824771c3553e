using System.Reflection;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Metadata;

namespace Approvals.Http.Answers;

/// <summary>A JSON answer with a Content-Length. TypedResults.Json is not used, because it sends chunks without a length.</summary>
public sealed class JsonAnswer<T>(T value, int status) : IResult, IEndpointMetadataProvider
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Response.StatusCode = status;
        return JsonAnswer.WriteAsync(httpContext, JsonAnswer.ContentType, value);
    }

    static void IEndpointMetadataProvider.PopulateMetadata(MethodInfo method, EndpointBuilder builder) => JsonAnswer.Describe<T>(builder);
}

public static class JsonAnswer
{
    public const string ContentType = "application/json";

    public static JsonAnswer<T> Of<T>(T value, int status = StatusCodes.Status200OK) => new(value, status);

    public static Task WriteAsync<T>(HttpContext context, string contentType, T value)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(value, BodyTypes.Of<T>(context));
        context.Response.ContentType = contentType;
        context.Response.ContentLength = bytes.Length;
        return context.Response.Body.WriteAsync(bytes, context.RequestAborted).AsTask();
    }

    /// <summary>Adds to the OpenAPI description that the handler answers 200 with this type.</summary>
    public static void Describe<T>(EndpointBuilder builder) =>
        builder.Metadata.Add(new ProducesResponseTypeMetadata(StatusCodes.Status200OK, typeof(T), [ContentType]));
}
