using System.Text.Json.Serialization;
using Approvals.Domain;

namespace Approvals.Http.Errors;

public sealed record ProblemDocument
{
    public required string Type { get; init; }

    public required string Title { get; init; }

    public required int Status { get; init; }

    public required string Detail { get; init; }

    public required string Code { get; init; }

    public required string TraceId { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string[]>? Errors { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ApprovalView? Approval { get; init; }

    /// <summary>True if the server applies the change as soon as it is approved. Otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? AppliesItself { get; init; }

    /// <summary>With <c>in-progress</c>, the ID of the request whose run holds the concurrency group. Otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? Running { get; init; }
}
