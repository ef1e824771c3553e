using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Audit;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Json;

namespace Approvals.Application.Evidence;

/// <summary>Turns the entries of the administration log into the rows of <c>changes.csv</c>.</summary>
internal sealed class ChangeRows(IApprovalReader reader, Parties parties, CancellationToken cancellationToken)
{
    public const string Header = "logPosition,at,type,subject,change,proposedBy,keyCreatedBy,approvedBy,approvedAt,approvalId\r\n";

    /// <summary>Spreadsheets hold 32,767 characters in a cell.</summary>
    private const int MaxChange = 30_000;

    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The entries of one change follow each other.</summary>
    private Approval? lastProposal;

    public async Task<string?[]> OfAsync(AdminRow row)
    {
        var payload = row.ReadPayload();
        var actor = AdminRows.PrincipalOf(row.Actor) is { } name ? await parties.OfAsync(name, payload?.Via) : null;
        if (row.ApprovalId is { } id && id != lastProposal?.Id)
            lastProposal = await reader.FindAsync(id, cancellationToken);
        var decision = row.ApprovalId is null ? null : (lastProposal as Approval.Decided)?.Decision;
        return
        [
            row.Position.ToString(CultureInfo.InvariantCulture), UtcJsonConverter.Text(row.At), row.Type, row.Subject, Describe(payload),
            row.Actor, string.Join('\n', actor?.Creators ?? []), string.Join('\n', decision?.By ?? []),
            decision is null ? null : UtcJsonConverter.Text(decision.At), row.ApprovalId?.ToString(),
        ];
    }

    /// <summary>One line for each field that differs, such as <c>requireMinApprovers: 2 → 1</c>.</summary>
    private static string Describe(AdminPayload? payload)
    {
        var (before, after) = (payload?.Before, payload?.After);
        var lines = (before ?? []).Concat(after ?? []).Select(field => field.Key).Distinct(StringComparer.Ordinal)
            .Where(field => !JsonNode.DeepEquals(before?[field], after?[field]))
            .Select(field => before is null || after is null
                ? $"{field}: {TextOf((before ?? after)![field])}"
                : $"{field}: {TextOf(before[field])} → {TextOf(after[field])}");
        var text = string.Join('\n', lines);
        return text.Length <= MaxChange ? text : "Too long for a spreadsheet. See the administration folder.";
    }

    private static string TextOf(JsonNode? value) => value switch
    {
        null or JsonArray { Count: 0 } => "(none)",
        JsonArray items when items.All(item => item is JsonValue) => string.Join(", ", items.Select(TextOf)),
        _ => AdminRows.TextOf(value) ?? value.ToJsonString(Readable),
    };
}
