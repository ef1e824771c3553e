using System.Text.Json.Nodes;
using Approvals.Domain.Text;

namespace Approvals.Application.Facts.Secrets;

/// <summary>Numbers distinct secrets in the order in which they are found. A number reveals nothing about the value, as a hash would.</summary>
internal sealed class SecretMarkers
{
    private readonly Dictionary<string, int> numbers = new(StringComparer.Ordinal);

    /// <summary>How many markers have been handed out, including repeats.</summary>
    public int Uses { get; private set; }

    public string For(string secret)
    {
        Uses++;
        numbers.TryAdd(secret, numbers.Count + 1);
        return Credentials.Marker(numbers[secret]);
    }

    public string For(JsonNode secret) => For(secret.AsString() ?? secret.ToJsonString());
}
