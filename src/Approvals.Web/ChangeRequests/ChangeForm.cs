using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Api.Voting;
using Approvals.Domain.Context;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using Approvals.Domain.Voting;
using Approvals.Facts.Suggestions;

namespace Approvals.Web.ChangeRequests;

/// <summary>The fields of a request for changes, as typed.</summary>
/// <param name="Omitted">How many editable values have no field.</param>
public sealed record ChangeForm(string Feedback, IReadOnlyList<ValueField> Fields, int Omitted)
{
    private const int MaxFields = 100;

    /// <summary>Keeps the form within the size limit of a request, although a browser sends up to six bytes for each byte.</summary>
    private const int MaxBytes = 2 * RequestedChanges.MaxSize;

    /// <summary>Escapes would count toward the size limit of a suggestion.</summary>
    private static readonly JsonSerializerOptions Unescaped = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The revision that the approver saw; null until the form has been sent.</summary>
    public int? Revision { get; private init; }

    /// <param name="inputs">The fields of the form of the request's policy.</param>
    public static ChangeForm Of(ApprovalRequest request, IReadOnlyList<InputDefinition> inputs, CancellationToken cancellationToken)
    {
        var values = EditableValues.Of(request, cancellationToken);
        List<ValueField> fields = [];
        var bytesLeft = MaxBytes;
        foreach (var (index, value) in values.Index().TakeWhile(_ => fields.Count < MaxFields))
        {
            var field = new ValueField(FormattableString.Invariant($"value-{index}"), value) { Input = InputOf(value, inputs) };
            var bytes = Encoding.UTF8.GetByteCount(field.Original);
            if (bytes > Math.Min(bytesLeft, RequestedChanges.MaxSize) || !field.FitsControl)
                continue;
            fields.Add(field);
            bytesLeft -= bytes;
        }

        return new ChangeForm("", fields, values.Count - fields.Count);
    }

    /// <summary>The feedback has the name of the vote form's comment, so that a comment that was typed there is carried over.</summary>
    public ChangeForm Read(IFormCollection form) => this with
    {
        Feedback = form["comment"].ToString().ReplaceLineEndings("\n").Trim(),
        Fields = [.. Fields.Select(field => field.Read(form))],
        Revision = int.TryParse(form["revision"], CultureInfo.InvariantCulture, out var revision) ? revision : null,
    };

    /// <summary>The rejection, with only the values that were edited.</summary>
    public RejectBody ToBody()
    {
        var values = new JsonObject();
        foreach (var field in Fields)
        {
            if (field.Suggestion is { } value)
                values[field.Current.Pointer] = value;
        }

        var suggestion = values.Count == 0 ? null : new RawJson(values.ToJsonString(Unescaped));
        return new RejectBody(Feedback, Comment: null, Inputs: null, Revision) { ChangesRequested = true, Suggestion = suggestion };
    }

    /// <summary>A suggestion keeps the JSON type of its value, so it could never satisfy a field of another type.</summary>
    private static InputDefinition? InputOf(EditableValue value, IReadOnlyList<InputDefinition> inputs)
    {
        var input = inputs.FirstOrDefault(input => ContextPlace.Root.Member(input.Name).Pointer == value.Pointer);
        var fits = input?.Type switch
        {
            InputType.Number or InputType.Money => value.Value.ValueKind == JsonValueKind.Number,
            InputType.Boolean => value.Value.ValueKind is JsonValueKind.True or JsonValueKind.False,
            _ => value.Value.ValueKind == JsonValueKind.String,
        };
        return fits ? input : null;
    }
}
