using System.Text.Json.Nodes;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Approvals.Domain.Json;

namespace Approvals.Api.Audit;

/// <summary>An entry of the administration log. The actor or subject is null if that person was erased.</summary>
public sealed record AdminEntry(
    long Position, DateTimeOffset At, string? Actor, string Type, string? Subject, RawJson? Before, RawJson? After, Guid? ApprovalId,
    string PrevHash, string Hash)
{
    /// <summary>A damaged payload gives an entry without values, so that the rest of the log stays readable.</summary>
    public static AdminEntry Of(AdminRow row)
    {
        var payload = row.ReadPayload();
        return new AdminEntry(
            row.Position, row.At, row.Actor, row.Type, row.Subject, RawOf(payload?.Before), RawOf(payload?.After), row.ApprovalId,
            row.PrevHash, row.Hash);
    }

    private static RawJson? RawOf(JsonObject? value) => value is null ? null : new RawJson(value.ToJsonString());
}
