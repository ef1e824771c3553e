using System.Globalization;
using System.Text.Json.Nodes;
using Approvals.Api.Reading;
using Approvals.Domain;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Approvals.Api.OpenApi;

/// <summary>
/// Adds to the generated description of each operation the metadata of its route, and the headers and errors that all operations of its kind have.
/// </summary>
internal static class OpenApiOperations
{
    private static readonly ErrorKind[] CommonErrors =
    [
        ErrorKind.Forbidden, ErrorKind.NotFound, ErrorKind.TooLarge, ErrorKind.UnsupportedMediaType, ErrorKind.IdempotencyKeyReused,
        ErrorKind.RateLimited, ErrorKind.VersionMismatch, ErrorKind.InvalidRequest, ErrorKind.Unauthenticated, ErrorKind.Unavailable,
        ErrorKind.InFlight,
    ];

    /// <summary>The combinations of errors that several operations have, each with the error that names it.</summary>
    private static readonly (ErrorKind Name, ErrorKind[] Kinds)[] CommonCombinations =
    [
        (ErrorKind.ApprovalRequired, [ErrorKind.Forbidden, ErrorKind.ApprovalRequired, ErrorKind.SignInRequired]),
        (ErrorKind.PolicyViolation, [ErrorKind.Forbidden, ErrorKind.PolicyViolation]),
        (ErrorKind.AlreadyDecided, [ErrorKind.InFlight, ErrorKind.AlreadyDecided]),
        (ErrorKind.NotDecided, [ErrorKind.InFlight, ErrorKind.NotDecided]),
        (ErrorKind.ChangeRefused, [ErrorKind.InFlight, ErrorKind.ChangeRefused]),
        (ErrorKind.TooMany, [ErrorKind.InFlight, ErrorKind.AlreadyDecided, ErrorKind.TooMany]),
        (ErrorKind.InvalidInputs, [ErrorKind.IdempotencyKeyReused, ErrorKind.CommentRequired, ErrorKind.InvalidInputs]),
        (ErrorKind.Expired, [ErrorKind.Expired, ErrorKind.Erased]),
    ];

    /// <summary>A start is checked again instead of being replayed, so the usual rules for keys do not apply to it.</summary>
    private const string StartRoute = "/api/approvals/{id}/start";

    private static readonly ResponseHeader RetryConflictAfter = new("409", "Retry-After", "In seconds, if temporary.");

    private static readonly HeaderParameter IdempotencyKey =
        new("Idempotency-Key", "1 to 255 visible ASCII characters. Retries with the same key take effect once.");

    private static readonly HeaderParameter IfMatch = new("If-Match", "The expected version, in quotes.");

    public static Task Describe(OpenApiOperation operation, OpenApiOperationTransformerContext context, CancellationToken cancellationToken)
    {
        var metadata = context.Description.ActionDescriptor.EndpointMetadata;
        var route = "/" + context.Description.RelativePath;
        var method = context.Description.HttpMethod;
        operation.Parameters ??= [];
        if (route.Contains("/policies/{name}", StringComparison.Ordinal))
            operation.Parameters.Add(Parameter("name", ParameterLocation.Path, "The name of the policy: 1 to 100 lowercase letters, digits, periods, underscores, or hyphens."));
        if (route.Contains("/agents/{name}", StringComparison.Ordinal))
            operation.Parameters.Add(Parameter("name", ParameterLocation.Path, "The name of the agent's API key, with or without the service: prefix."));
        foreach (var bound in operation.Parameters)
            bound.Description ??= DescriptionOfName(route, bound.Name);
        if (route.Contains("{id}", StringComparison.Ordinal))
            operation.Parameters.Add(IdOf(route, context.Document!));
        foreach (var query in metadata.OfType<QueryParameter>())
            operation.Parameters.Add(Parameter(query.Name, ParameterLocation.Query, query.Description, QueryValues.Of(query)));
        foreach (var header in HeadersOf(route, method).Concat(metadata.OfType<HeaderParameter>()))
            operation.Parameters.Add(SharedIfCommon(header, context.Document!));
        if (Examples.Of(operation.OperationId) is { } example && JsonBodyOf(operation) is { } body)
            body.Example = JsonNode.Parse(example);
        operation.Responses ??= [];
        foreach (var empty in metadata.OfType<EmptyResponse>())
            operation.Responses[Text(empty.Status)] = new OpenApiResponse { Description = empty.Description };
        // The generator adds 200 to every handler that does not say what it returns.
        if (operation.Responses.ContainsKey("101"))
            operation.Responses.Remove("200");
        // A reference, because the generator would repeat the whole schema at every error. The component exists, because the answer to a batch
        // contains problems.
        var problem = new OpenApiSchemaReference(nameof(ProblemDocument), context.Document);
        var refusals = metadata.OfType<RefusalMetadata>().Select(refused => refused.Kind).ToList();
        // Every protected call also checks the sign-in.
        if (refusals.Contains(ErrorKind.ApprovalRequired))
            refusals.Add(ErrorKind.SignInRequired);
        foreach (var kinds in KindsOf(route, method).Concat(refusals).Distinct().GroupBy(kind => kind.Status))
            operation.Responses.TryAdd(Text(kinds.Key), SharedIfCommon([.. kinds], problem, context.Document!));
        foreach (var further in metadata.OfType<FurtherContent>())
            Add(operation.Responses, further, context.Document);
        foreach (var header in ResponseHeadersOf(metadata, method).Concat(metadata.OfType<ResponseHeader>()))
            Add(operation.Responses, header, context.Document!);
        AddResponseExamples(operation);
        var successes = metadata.OfType<IProducesResponseTypeMetadata>().Where(produced => produced.StatusCode == 200);
        if (successes.Any(produced => produced.Type == typeof(ApprovalView)))
            ShareApproval(operation.Responses, context.Document!);
        return Task.CompletedTask;
    }

    /// <summary>Most commands return the approval with its ETag and nothing else, so that response is defined once.</summary>
    private static void ShareApproval(OpenApiResponses responses, OpenApiDocument document)
    {
        const string Name = "approval";
        if (responses["200"] is not { Description: "OK", Headers.Count: 1, Content.Count: 1 } response)
            return;
        var json = (OpenApiMediaType)response.Content.Values.Single();
        if (json.Example is not null)
            return;
        json.Schema = new OpenApiSchemaReference(nameof(ApprovalView), document);
        document.AddComponent(Name, response);
        responses["200"] = new OpenApiResponseReference(Name, document);
    }

    private static OpenApiMediaType? JsonBodyOf(OpenApiOperation operation) =>
        operation.RequestBody?.Content?.FirstOrDefault(content => content.Key == "application/json").Value as OpenApiMediaType;

    private static void AddResponseExamples(OpenApiOperation operation)
    {
        foreach (var (status, response) in operation.Responses!)
        {
            if (ResponseExamples.Of(operation.OperationId, status) is { } example)
                ((OpenApiMediaType)response.Content!.Values.Single()).Example = example;
        }
    }

    private static string? DescriptionOfName(string route, string? parameter) => (route.Split('/')[2], parameter) switch
    {
        ("people", "name") => "The name of the user, such as ann@example.com.",
        ("groups", "name") => "The name of the local group, such as security.",
        ("groups", "member") => "The name of the local account, such as ann@example.com.",
        ("webhooks", "name") => "The name of an endpoint under Channels:Webhook:Endpoints.",
        _ => null,
    };

    private static void Add(OpenApiResponses responses, FurtherContent further, OpenApiDocument? document)
    {
        if (!responses.TryGetValue(further.Status, out var response))
        {
            var content = new Dictionary<string, IOpenApiMediaType>(StringComparer.Ordinal);
            responses[further.Status] = response = new OpenApiResponse { Description = further.Description, Content = content };
        }

        response.Content?.TryAdd(further.ContentType, new OpenApiMediaType { Schema = further.Schema is { } name ? new OpenApiSchemaReference(name, document) : QueryValues.Text });
    }

    private static void Add(OpenApiResponses responses, ResponseHeader header, OpenApiDocument document)
    {
        if (responses.TryGetValue(header.Status, out var found) && found is OpenApiResponse response)
            Add(response, header, document);
    }

    private static void Add(OpenApiResponse response, ResponseHeader header, OpenApiDocument document)
    {
        response.Headers ??= new Dictionary<string, IOpenApiHeader>(StringComparer.Ordinal);
        response.Headers.TryAdd(header.Name, SharedIfCommon(header, document));
    }

    /// <summary>Headers that are the same in many operations are defined once.</summary>
    private static IOpenApiHeader SharedIfCommon(ResponseHeader header, OpenApiDocument document)
    {
        var described = new OpenApiHeader
        {
            Description = header.Description,
            Schema = header.Name == "Retry-After" ? new OpenApiSchema { Type = JsonSchemaType.Integer } : QueryValues.Text,
        };
        if (header != RetryConflictAfter && header.Description != ResponseHeader.Version)
            return described;
        document.AddComponent<IOpenApiHeader>(header.Name, described);
        return new OpenApiHeaderReference(header.Name, document);
    }

    private static IEnumerable<ResponseHeader> ResponseHeadersOf(IEnumerable<object> metadata, string? method)
    {
        if (method is "POST" or "DELETE")
            yield return RetryConflictAfter;
        foreach (var approval in metadata.OfType<IProducesResponseTypeMetadata>().Where(produced => produced.Type == typeof(ApprovalView)))
            yield return new ResponseHeader(Text(approval.StatusCode), "ETag", ResponseHeader.Version);
    }

    private static IOpenApiParameter SharedIfCommon(HeaderParameter header, OpenApiDocument document)
    {
        var parameter = Parameter(header.Name, ParameterLocation.Header, header.Description);
        return header == IdempotencyKey || header == IfMatch ? Share(header.Name, parameter, document) : parameter;
    }

    private static IOpenApiParameter IdOf(string route, OpenApiDocument document)
    {
        var parameter = Parameter("id", ParameterLocation.Path, DescriptionOfId(route), QueryValues.Id);
        return route.StartsWith("/api/approvals/", StringComparison.Ordinal) ? Share("approvalId", parameter, document) : parameter;
    }

    /// <summary>Defines a parameter once for all the operations that have it.</summary>
    private static OpenApiParameterReference Share(string name, OpenApiParameter parameter, OpenApiDocument document)
    {
        document.AddComponent<IOpenApiParameter>(name, parameter);
        return new OpenApiParameterReference(name, document);
    }

    private static string DescriptionOfId(string route) => route.Split('/')[2] switch
    {
        "approvals" => "The ID of the approval.",
        "freezes" => "The ID of the freeze.",
        "freeze-schedules" => "The ID of the freeze schedule.",
        "keys" => "The ID of the API key.",
        "notifications" => "The ID of the notification.",
        _ => "The ID of the delivery.",
    };

    private static IEnumerable<HeaderParameter> HeadersOf(string route, string? method)
    {
        if (method is not ("POST" or "DELETE"))
            yield break;
        if (route == StartRoute)
        {
            yield return new HeaderParameter("Idempotency-Key", "A random key for this run. Only calls with the same key can start again.");
            yield break;
        }

        yield return IdempotencyKey;
        if (route.StartsWith("/api/approvals/{id}", StringComparison.Ordinal))
            yield return IfMatch;
    }

    private static IEnumerable<ErrorKind> KindsOf(string route, string? method)
    {
        yield return ErrorKind.InvalidRequest;
        yield return ErrorKind.Unauthenticated;
        // At every address, because a token for embedded cards is good for a few calls only.
        yield return ErrorKind.Forbidden;
        if (route.Contains("{id}", StringComparison.Ordinal))
            yield return ErrorKind.NotFound;
        if (method is "POST" or "DELETE" && route != StartRoute)
        {
            yield return ErrorKind.InFlight;
            yield return ErrorKind.IdempotencyKeyReused;
        }

        if (method is "POST" or "DELETE" or "PUT" or "PATCH")
        {
            yield return ErrorKind.TooLarge;
            yield return ErrorKind.UnsupportedMediaType;
        }

        yield return ErrorKind.RateLimited;
        yield return ErrorKind.Unavailable;
    }

    /// <summary>Errors that are the same in many operations are defined once.</summary>
    private static IOpenApiResponse SharedIfCommon(IReadOnlyList<ErrorKind> kinds, IOpenApiSchema problem, OpenApiDocument document)
    {
        var response = Refusal(kinds, problem);
        if (kinds.Contains(ErrorKind.Unauthenticated))
            Add(response, new ResponseHeader("401", "WWW-Authenticate", "Always Bearer."), document);
        if (kinds.Contains(ErrorKind.RateLimited) || kinds.Contains(ErrorKind.Unavailable))
            Add(response, new ResponseHeader(Text(kinds[0].Status), "Retry-After", "In seconds."), document);
        if (kinds.Contains(ErrorKind.InFlight))
            Add(response, RetryConflictAfter, document);
        if (SharedNameOf(kinds) is not { } name)
            return response;
        document.AddComponent<IOpenApiResponse>(name, response);
        return new OpenApiResponseReference(name, document);
    }

    /// <returns>Null if few operations have these errors.</returns>
    private static string? SharedNameOf(IReadOnlyList<ErrorKind> kinds)
    {
        if (kinds is [var kind])
            return CommonErrors.Contains(kind) ? kind.Code : null;
        return CommonCombinations.Where(common => kinds.SequenceEqual(common.Kinds)).Select(common => common.Name.Code).FirstOrDefault();
    }

    private static OpenApiResponse Refusal(IReadOnlyList<ErrorKind> kinds, IOpenApiSchema problem) => new()
    {
        Description = string.Join("; ", kinds.Select(kind => $"{kind.Code}: {kind.Title}")),
        Content = new Dictionary<string, IOpenApiMediaType>(StringComparer.Ordinal)
        {
            [Problem.ContentType] = new OpenApiMediaType { Schema = problem },
        },
    };

    private static OpenApiParameter Parameter(string name, ParameterLocation place, string description, OpenApiSchema? schema = null) => new()
    {
        Name = name,
        In = place,
        Required = place == ParameterLocation.Path,
        Description = description,
        Schema = schema ?? QueryValues.Text,
    };

    private static string Text(int status) => status.ToString(CultureInfo.InvariantCulture);
}

/// <summary>The schemas of path and query parameters.</summary>
internal static class QueryValues
{
    public static OpenApiSchema Text => new() { Type = JsonSchemaType.String };

    public static OpenApiSchema Id => new() { Type = JsonSchemaType.String, Format = "uuid" };

    public static OpenApiSchema Of(QueryParameter query) => query.Words is { } words ? Words(words) : query.Name switch
    {
        "version" => new OpenApiSchema { Type = JsonSchemaType.Integer, Minimum = "1" },
        "limit" => Number(1, Lists.MaxLimit, Lists.DefaultLimit),
        "wait" => Number(0, 60, 0),
        "approved" => Number(200, 599, 200),
        "pending" => Number(200, 599, 404),
        "rejected" => Number(200, 599, 403),
        "cancelled" => Number(200, 599, 410),
        "mine" or "own" or "all" or "unread" or "dryRun" or "untilCollected" or "warnings" or "changesRequested" =>
            new OpenApiSchema { Type = JsonSchemaType.Boolean, Default = JsonValue.Create(false) },
        "automatic" => new OpenApiSchema { Type = JsonSchemaType.Boolean },
        "from" or "to" or "createdFrom" or "createdTo" => new OpenApiSchema { Type = JsonSchemaType.String, Format = "date-time" },
        "since" => new OpenApiSchema { Type = JsonSchemaType.Integer, Format = "int64", Minimum = "0" },
        _ => Text,
    };

    private static OpenApiSchema Number(int least, int most, int absent) => new()
    {
        Type = JsonSchemaType.Integer,
        Minimum = least.ToString(CultureInfo.InvariantCulture),
        Maximum = most.ToString(CultureInfo.InvariantCulture),
        Default = JsonValue.Create(absent),
    };

    private static OpenApiSchema Words(IEnumerable<string> words) => new() { Type = JsonSchemaType.String, Enum = [.. words.Select(word => (JsonNode)JsonValue.Create(word))] };
}
