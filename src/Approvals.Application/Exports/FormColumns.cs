using System.Globalization;
using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Inputs;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Application.Exports;

/// <summary>
/// The last columns of a policy's history export: the fields of its current form, then those of its earlier forms. A field gets a column
/// for each currency that it has had, so that a sum never mixes currencies.
/// </summary>
public sealed class FormColumns
{
    private readonly List<InputDefinition> columns;
    private readonly HashSet<(int Version, string Name, string? Currency)> defined;

    /// <param name="versions">All versions of one policy.</param>
    public FormColumns(IEnumerable<NamedPolicy> versions)
    {
        var fields = versions.OrderByDescending(policy => policy.Version)
            .SelectMany(policy => policy.FormFields().Select(field => (policy.Version, Field: field))).ToList();
        columns = [.. fields.Select(entry => entry.Field).DistinctBy(field => (field.Name, field.Currency))];
        defined = [.. fields.Select(entry => (entry.Version, entry.Field.Name, entry.Field.Currency))];
    }

    public static FormColumns None { get; } = new([]);

    /// <summary>The header row. A repeated heading is numbered, because many CSV readers require unique names.</summary>
    public string Header()
    {
        var taken = new HashSet<string>(Csv.Header.TrimEnd().Split(','), StringComparer.OrdinalIgnoreCase);
        var cells = new List<string>();
        foreach (var heading in columns.Select(HeadingOf))
        {
            var unique = heading;
            for (var number = 2; !taken.Add(unique); number++)
                unique = string.Create(CultureInfo.InvariantCulture, $"{heading} ({number})");
            cells.Add(TextCell(unique));
        }

        return Extend(Csv.Header, cells);
    }

    /// <param name="request">Null if the request cannot be read.</param>
    internal string AddTo(string row, ApprovalRequest? request)
    {
        if (columns.Count == 0)
            return row;
        var context = request?.Context.Parse() ?? default;
        var version = request?.Policy?.Version ?? 0;
        return Extend(row, columns.Select(field =>
            defined.Contains((version, field.Name, field.Currency)) ? CellOf(context.Member(field.Name)) : TextCell("")));
    }

    private static string Extend(string row, IEnumerable<string> cells) => string.Join(',', cells.Prepend(row.TrimEnd())) + "\r\n";

    private static string HeadingOf(InputDefinition field)
    {
        var label = field.Label ?? field.Name;
        return field.Currency is null || label.Contains(field.Currency, StringComparison.Ordinal) ? label : $"{label} ({field.Currency})";
    }

    /// <summary>A JSON number is never a formula, so a negative amount needs no apostrophe and can be summed.</summary>
    private static string CellOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Undefined or JsonValueKind.Null => TextCell(""),
        JsonValueKind.Number => $"\"{value.GetRawText()}\"",
        _ => TextCell(Credentials.Mask(value.AsString() ?? value.GetRawText())),
    };

    private static string TextCell(string text) => Csv.Field(HiddenCharacters.Mark(text));
}
