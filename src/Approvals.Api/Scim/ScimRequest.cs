using System.Buffers;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Http.Binding;
using Approvals.Http.Errors;

namespace Approvals.Api.Scim;

/// <summary>Reads the parts of a SCIM request.</summary>
internal static class ScimRequest
{
    /// <summary>More than elsewhere, because Okta sends all members of a group with each change. This is enough for some 40,000.</summary>
    public const int MaxBytes = 4 * 1024 * 1024;

    /// <exception cref="ScimException">The id is none of ours, so nothing has it.</exception>
    public static Guid IdOf(HttpContext context, string kind)
    {
        var text = context.Request.RouteValues["id"] as string ?? "";
        return Guid.TryParseExact(text, "D", out var id) ? id : throw ScimException.NotFound(kind, text);
    }

    /// <summary>Reads the body, whose names are compared without regard to case.</summary>
    /// <exception cref="ScimException">The body is no JSON object.</exception>
    /// <exception cref="ProblemException">The body is no JSON.</exception>
    public static async Task<JsonObject> ReadBodyAsync(HttpContext context)
    {
        var bytes = await ReadBytesAsync(context.Request.BodyReader);
        if (bytes.Length > 0 && context.Request.ContentType is { } type && !BodyReader.IsJson(type))
            throw new ScimException(StatusCodes.Status415UnsupportedMediaType, null, "Send the request body as application/scim+json, encoded in UTF-8.");
        var body = bytes.Length > 0 && StrictJson.Parse(bytes) is { ValueKind: JsonValueKind.Object } json ? JsonObject.Create(json, ScimSchema.AnyCase) : null;
        return body is not null && HasEachNameOnce(body) ? body : throw ScimException.InvalidSyntax("The request body must be a JSON object with no duplicate attributes.");
    }

    /// <summary>True if the client names the version that it has read, or none.</summary>
    public static void CheckVersion(HttpContext context, string version)
    {
        var tags = context.Request.Headers.IfMatch;
        if (tags.Count > 0 && !IsNamed(version, tags.ToString()))
            throw new ScimException(StatusCodes.Status412PreconditionFailed, null, "The resource has changed since you last read it. Fetch it again and retry.");
    }

    /// <summary>True if the client has this version already.</summary>
    public static bool HasVersion(HttpContext context, string version) => context.Request.Headers.IfNoneMatch is { Count: > 0 } tags && IsNamed(version, tags.ToString());

    private static bool IsNamed(string version, string tags) => tags.Split(',', StringSplitOptions.TrimEntries).Any(tag => tag == "*" || tag == version);

    /// <summary>Not cancelled with the request; see <see cref="BodyReader"/>.</summary>
    private static async Task<byte[]> ReadBytesAsync(System.IO.Pipelines.PipeReader body)
    {
        while (true)
        {
            var read = await body.ReadAsync(CancellationToken.None);
            if (read.Buffer.Length > MaxBytes)
                throw new ScimException(StatusCodes.Status413PayloadTooLarge, null, string.Create(CultureInfo.InvariantCulture, $"The request body must not exceed {MaxBytes} bytes."));
            if (read.IsCompleted)
            {
                var bytes = read.Buffer.ToArray();
                body.AdvanceTo(read.Buffer.End);
                return bytes;
            }

            body.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    /// <summary>Looks at every object, because each reads its names only when it is used, and then fails at the second one.</summary>
    private static bool HasEachNameOnce(JsonNode? node)
    {
        try
        {
            return node switch
            {
                JsonObject complex => complex.All(property => HasEachNameOnce(property.Value)),
                JsonArray values => values.All(HasEachNameOnce),
                _ => true,
            };
        }
        catch (ArgumentException)
        {
            return false;
        }
    }
}
