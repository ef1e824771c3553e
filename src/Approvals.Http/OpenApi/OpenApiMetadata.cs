using Approvals.Http.Errors;

namespace Approvals.Http.OpenApi;

/// <summary>Adds metadata to routes that the generator cannot find in the handlers.</summary>
public static class OpenApiMetadata
{
    public static RouteHandlerBuilder WithQuery(this RouteHandlerBuilder route, string name, string description, IEnumerable<string>? words = null) =>
        route.WithMetadata(new QueryParameter(name, description, words?.ToList()));

    public static RouteHandlerBuilder WithHeader(this RouteHandlerBuilder route, string name, string description) =>
        route.WithMetadata(new HeaderParameter(name, description));

    public static RouteHandlerBuilder WithResponseHeader(this RouteHandlerBuilder route, string status, string name, string description) =>
        route.WithMetadata(new ResponseHeader(status, name, description));

    /// <summary>Describes an answer without a body. The generator leaves out such answers or does not explain them.</summary>
    public static RouteHandlerBuilder Produces(this RouteHandlerBuilder route, int status, string description) =>
        route.WithMetadata(new EmptyResponse(status, description));

    public static RouteHandlerBuilder ProducesProblem(this RouteHandlerBuilder route, params ErrorKind[] kinds) =>
        route.WithMetadata([.. kinds.Select(kind => new RefusalMetadata(kind))]);
}
