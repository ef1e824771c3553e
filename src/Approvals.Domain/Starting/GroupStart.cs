using System.Text.Json.Serialization;

namespace Approvals.Domain.Starting;

/// <summary>A request that a run has started in a <see cref="StartGroup"/>.</summary>
/// <param name="CreatedAt">When the request was created.</param>
/// <param name="Run">Identifies the run. See <see cref="ApprovalCommand.Start.Run"/>.</param>
/// <param name="OrderTimeMs">See <see cref="Requests.ApprovalRequest.OrderTimeMs"/>.</param>
public sealed record GroupStart(Guid Id, DateTimeOffset CreatedAt, string Run, long? OrderTimeMs = null)
{
    /// <summary>The commit of a deployment. A restore carries the group over, so this outlasts a request that the backup lacks.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Commit { get; init; }

    /// <summary>The request's place in the order. Requests with the same place are ordered by their creation.</summary>
    [JsonIgnore]
    public DateTimeOffset OrderTime => OrderTimeMs is { } time ? DateTimeOffset.FromUnixTimeMilliseconds(time) : CreatedAt;

    /// <summary>The <see cref="OrderTime"/> of any request, whether or not it has started.</summary>
    public static DateTimeOffset OrderTimeOf(Approval approval) => Of(approval, run: "").OrderTime;

    internal static GroupStart Of(Approval approval, string run) => new(approval.Id, approval.CreatedAt, run, approval.Request.OrderTimeMs);

    internal bool IsNewerThan(GroupStart other) => (OrderTime, CreatedAt, Id).CompareTo((other.OrderTime, other.CreatedAt, other.Id)) > 0;
}
