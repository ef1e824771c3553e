using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>A complete HTTP response, which can be held before it is passed on.</summary>
internal sealed record RelayedAnswer(int Status, IReadOnlyDictionary<string, string> Headers, byte[] Body)
{
    public bool IsExpired => Status == StatusCodes.Status409Conflict && JsonElement.Parse(Body).GetProperty("code").ValueEquals("expired");

    /// <summary>Whether this answer to a call of <paramref name="path"/> reveals that the request is no longer pending.</summary>
    public bool RevealsDecision(string id, string path)
    {
        var isAboutRequest = path.Contains(id, StringComparison.Ordinal);
        if (isAboutRequest && Headers.TryGetValue("Approval-Status", out var status))
            return status != "pending";
        if (isAboutRequest && Status == StatusCodes.Status410Gone)
            return true;
        return Approvals().Any(item => item.GetProperty("id").ValueEquals(id) && !item.GetProperty("status").ValueEquals("pending"));
    }

    public async Task WriteAsync(HttpContext context)
    {
        context.Response.StatusCode = Status;
        foreach (var (name, value) in Headers)
            context.Response.Headers[name] = value;
        if (Body.Length == 0)
            return;
        context.Response.ContentLength = Body.Length;
        await context.Response.Body.WriteAsync(Body, context.RequestAborted);
    }

    /// <summary>The approval in the body, or those of a list.</summary>
    private IEnumerable<JsonElement> Approvals()
    {
        if (Headers.GetValueOrDefault("Content-Type")?.StartsWith("application/json", StringComparison.Ordinal) != true)
            return [];
        var body = JsonElement.Parse(Body);
        JsonElement[] objects = body.TryGetProperty("items", out var items) ? [.. items.EnumerateArray()] : [body];
        return objects.Where(item => item.TryGetProperty("id", out _) && item.TryGetProperty("status", out _));
    }
}
