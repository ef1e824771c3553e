namespace Approvals.Client.Workflows;

/// <summary>The state of the files that the jobs of an approval use.</summary>
/// <param name="Coverage">Tells approvers what is pinned, in one line of plain text; null if there is nothing to say.</param>
/// <param name="Digests">The digests by path. Approvers do not see them.</param>
internal sealed record JobPins(string? Coverage, Dictionary<string, string> Digests)
{
    /// <summary>Keyed digests for the pins whose values can be guessed. They replace those digests in every hash that is sent.</summary>
    public Dictionary<string, string> KeyedDigests { get; init; } = new(StringComparer.Ordinal);

    public IEnumerable<KeyValuePair<string, string>> SentDigests =>
        Digests.Select(pin => KeyValuePair.Create(pin.Key, KeyedDigests.GetValueOrDefault(pin.Key, pin.Value)));
}
