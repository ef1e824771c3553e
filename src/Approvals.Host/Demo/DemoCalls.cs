using System.Globalization;
using System.Text.Json;

namespace Approvals.Host.Demo;

/// <summary>Calls that are alike. In their arguments <c>{n}</c> stands for the number of each.</summary>
public sealed record DemoCalls(string Tool, string Folder, JsonElement Arguments, int Times)
{
    /// <summary>Whether the agent makes them together, and not one after the other.</summary>
    public bool AtOnce { get; init; }

    /// <summary>How many of them wait in the demonstration.</summary>
    public int Open { get; init; }

    /// <summary>The arguments of each call.</summary>
    public IEnumerable<JsonElement> All => Enumerable.Range(1, Times)
        .Select(number => Arguments.GetRawText().Replace("{n}", number.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal))
        .Select(text => JsonElement.Parse(text));
}
