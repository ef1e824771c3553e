using System.Text.Json;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>A response with its whole text.</summary>
public sealed class BrowserResponse(HttpResponseMessage response, string text)
{
    private readonly Dictionary<string, string[]> headers = response.Headers.Concat(response.Content.Headers)
        .ToDictionary(header => header.Key, header => header.Value.ToArray(), StringComparer.OrdinalIgnoreCase);

    public int Status { get; } = (int)response.StatusCode;

    public string Text => text;

    public JsonElement Json => JsonElement.Parse(text);

    public string? Header(string name) => headers.TryGetValue(name, out var values) ? string.Join(", ", values) : null;

    /// <summary>The value of the Set-Cookie header for this cookie, with its attributes. Null if the response does not set the cookie.</summary>
    public string? SetCookie(string name) =>
        headers.GetValueOrDefault("Set-Cookie", []).FirstOrDefault(cookie => cookie.StartsWith(name + "=", StringComparison.Ordinal));
}
