using System.Text.Json.Serialization;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Comments;

/// <summary>A comment on an approval.</summary>
/// <param name="Channel">The channel through which it came.</param>
public sealed record Comment(Principal By, string Text, Channel Channel, DateTimeOffset At)
{
    /// <summary>
    /// True if the author could vote in the open or a later stage. Null if a version before 0.7.0 stored the comment or a later one.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? CouldVote { get; init; }
}
