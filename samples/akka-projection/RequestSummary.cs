using System.Text.Json.Nodes;

namespace AkkaProjection;

/// <summary>The projected state of one request.</summary>
internal sealed record RequestSummary(string Title, string Status, int VotesCast)
{
    /// <summary>An erased request keeps this title, because its events have no payload.</summary>
    public static RequestSummary Empty { get; } = new("(erased)", "pending", 0);

    /// <summary>Ignores other event types, including any that a later server version adds.</summary>
    public RequestSummary Apply(JournalEvent next) => next switch
    {
        { Type: "requested", Payload: { } payload } => this with { Title = (string)JsonNode.Parse(payload)!["event"]!["request"]!["title"]! },
        { Type: "vote-cast" } => this with { VotesCast = VotesCast + 1 },
        { Type: "decided" } => this with { Status = (string)JsonNode.Parse(next.Record)!["outcome"]! },
        { Type: "erased" } => this with { Title = Empty.Title },
        _ => this,
    };
}
