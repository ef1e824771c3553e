using System.Buffers;
using System.Collections.Frozen;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using Approvals.Http.Answers;
using Approvals.Http.Errors;
using Approvals.Http.Requests;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.Net.Http.Headers;

namespace Approvals.Http.Binding;

/// <summary>
/// Reads JSON bodies. The binding of the framework is not used, because an idempotency key needs the digest of the whole body, and because it stops at the
/// first field that does not fit, where our answer names all of them.
/// </summary>
public static class BodyReader
{
    public const int MaxBytes = RequestBodies.MaxBytes;

    private static readonly FrozenSet<string> Charsets = FrozenSet.Create(StringComparer.OrdinalIgnoreCase, "utf-8", "utf8", "us-ascii", "ascii");

    private static ReadOnlySpan<byte> ByteOrderMark => [0xEF, 0xBB, 0xBF];

    private static readonly string HashOfNothing = Convert.ToHexStringLower(SHA256.HashData([]));

    /// <summary>Reads the body, and checks the headers Idempotency-Key and If-Match. Without a body the result is undefined.</summary>
    /// <exception cref="ProblemException">The body or a header is malformed (400, 413, 415).</exception>
    public static async ValueTask<JsonElement> ReadAsync(HttpContext context, int maxBytes = MaxBytes)
    {
        RefuseCompressed(context);
        if (maxBytes > MaxBytes && context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
            limit.MaxRequestBodySize = maxBytes;
        var bytes = await ReadBytesAsync(context.Request, maxBytes);
        if (bytes.Length > 0 && !IsJson(context.Request.ContentType))
            throw new ProblemException(Problems.UnsupportedMediaType);
        var body = bytes.Length == 0 ? default : StrictJson.Parse(bytes.AsSpan().StartsWith(ByteOrderMark) ? bytes.AsSpan(ByteOrderMark.Length) : bytes);
        IdempotencyKeyHeader.Read(context.Request);
        // Also where there is no version that could match, because a malformed header is refused at every endpoint.
        EntityTags.IfMatch(context.Request);
        return body;
    }

    /// <param name="notCompared">A member of the body that can differ in a retry with the same idempotency key.</param>
    public static async ValueTask<JsonBody<T>> ReadAsync<T>(HttpContext context, string? notCompared = null)
        where T : class
    {
        var body = await ReadAsync(context);
        return new JsonBody<T>(context, ParseValid<T>(context, body), IdempotencyKeyHeader.Read(context, body, notCompared));
    }

    /// <remarks>
    /// The read does not use the cancellation token of the request, because a cancelled read leaves the connection in the middle of a read when the client
    /// hangs up. Without the token the read ends by itself, with the exception that <see cref="BrokenBody"/> handles.
    /// </remarks>
    private static async ValueTask<byte[]> ReadBytesAsync(HttpRequest request, int maxBytes)
    {
        if (request.ContentLength > maxBytes)
            throw TooLarge(maxBytes, request.ContentLength.Value);
        while (true)
        {
            var read = await request.BodyReader.ReadAsync(CancellationToken.None);
            if (read.IsCompleted || read.Buffer.Length > maxBytes)
            {
                var bytes = read.Buffer.Length > maxBytes ? throw TooLarge(maxBytes) : read.Buffer.ToArray();
                request.BodyReader.AdvanceTo(read.Buffer.End);
                return bytes;
            }

            request.BodyReader.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    private static ProblemException TooLarge(int maxBytes, long size) => new(new Problem(
        ErrorKind.TooLarge,
        string.Create(CultureInfo.InvariantCulture, $"{TooLarge(maxBytes).Problem.Detail} It is {size - maxBytes} bytes too large.")));

    private static ProblemException TooLarge(int maxBytes) => new(maxBytes == MaxBytes
        ? Problems.TooLarge
        : new Problem(ErrorKind.TooLarge, $"The request body must not exceed {maxBytes / 1024} KiB."));

    public static async Task<IFormCollection> ReadFormAsync(HttpContext context)
    {
        try
        {
            return await context.Request.ReadFormAsync(CancellationToken.None);
        }
        catch (Exception malformed) when (malformed is InvalidDataException or IOException and not BadHttpRequestException)
        {
            throw ProblemException.Invalid("The form data could not be read.");
        }
    }

    /// <summary>Deserialises and validates a body.</summary>
    /// <exception cref="ProblemException">The body is missing or has errors (400).</exception>
    public static T ParseValid<T>(HttpContext context, JsonElement body)
        where T : class
    {
        var value = Parse<T>(context, body);
        var errors = new ValidationErrors();
        (value as IRequestBody)?.Check(errors);
        ProblemException.ThrowIfAny(errors);
        return value;
    }

    public static T Parse<T>(HttpContext context, JsonElement body)
        where T : class
    {
        var json = BodyTypes.Of<T>(context);
        if (body.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null)
        {
            return IsOptional<T>() ? JsonSerializer.Deserialize("{}"u8, json)!
                : throw ProblemException.Invalid(body.ValueKind == JsonValueKind.Null ? "The request body must be a JSON object." : "A JSON request body is required.");
        }

        try
        {
            return body.Deserialize(json)!;
        }
        catch (JsonException misfit)
        {
            throw ProblemException.Invalid(JsonMismatches.Of(body, json, misfit));
        }
    }

    /// <summary>
    /// Adds to the metadata of an endpoint which body a parameter takes and whether it may be missing. Routing and the OpenAPI description use this.
    /// </summary>
    public static void Describe<T>(EndpointBuilder builder) => builder.Metadata.Add(new AcceptsMetadata([JsonAnswer.ContentType], typeof(T), IsOptional<T>()));

    private static bool IsOptional<T>() => typeof(T).IsAssignableTo(typeof(IOptionalBody));

    /// <summary>The digest of the parsed body. White space and the order of the fields do not change it, and null is the same as no body.</summary>
    public static string Hash(JsonElement body, string? without = null)
    {
        try
        {
            if (without is not null && body.ValueKind == JsonValueKind.Object)
                return CanonicalJson.HashWithout(body, without);
            return body.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null ? HashOfNothing : CanonicalJson.Hash(body);
        }
        catch (FormatException noForm)
        {
            throw ProblemException.Invalid(noForm.Message);
        }
    }

    /// <summary>
    /// A compressed body is refused before it is read, and never unpacked, so that a small one cannot become a large one here.
    /// </summary>
    private static void RefuseCompressed(HttpContext context)
    {
        if (context.Request.Headers.ContentEncoding is [] or ["identity"] || context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false })
            return;
        context.Response.Headers.AcceptEncoding = "identity";
        throw new ProblemException(Problems.CompressedBody);
    }

    /// <summary>True for JSON in UTF-8, or in ASCII, which is a part of it.</summary>
    public static bool IsJson(string? contentType) =>
        string.Equals(contentType, "application/json", StringComparison.Ordinal)
        || MediaTypeHeaderValue.TryParse(contentType, out var type)
            && (type.MediaType.Equals("application/json", StringComparison.OrdinalIgnoreCase) || type.Suffix.Equals("json", StringComparison.OrdinalIgnoreCase))
            && (!type.Charset.HasValue || Charsets.Contains(HeaderUtilities.RemoveQuotes(type.Charset).ToString()));
}
