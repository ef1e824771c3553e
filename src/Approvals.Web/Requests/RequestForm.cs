using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Context;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Facts.Notices;
using Approvals.Facts.Suggestions;
using Approvals.Http.Binding;
using Approvals.Web.Components;

namespace Approvals.Web.Requests;

/// <summary>The fields of a new request, as typed.</summary>
/// <param name="Values">The values of the policy's form, by input name.</param>
public sealed record RequestForm(NamedPolicy Policy, string Title, string Description, IReadOnlyDictionary<string, string?> Values)
{
    /// <summary>The request that this one repeats. Its approvers are shown why that one was rejected.</summary>
    public Guid? Previous { get; init; }

    public TypedTime Start { get; init; } = TypedTime.Empty;

    public IReadOnlyList<InputDefinition> Fields { get; } = Policy.FormFields();

    /// <summary>The chosen reading of each ambiguous number, by input name. A prefilled number already is its own reading.</summary>
    public IReadOnlyDictionary<string, string?> Meanings { get; init; } = Values;

    /// <summary>Changes whenever the preview could change.</summary>
    public string Digest => HashChain.Sha256(string.Join('\0', Policy.Name, Policy.Version, Title, Description, Context?.Text, NotBefore));

    private string? NotBefore => Start.Latest is { } start ? DisplayText.Iso(start) : null;

    private RawJson? Context => TypedInputs.Read(Fields, input => Values.GetValueOrDefault(input.Name), Parse);

    public static RequestForm Empty(NamedPolicy policy) =>
        new(policy, "", "", policy.FormFields().ToDictionary(field => field.Name, field => TypedInputs.NeedsYesOrNo(field) ? null : field.Default, StringComparer.Ordinal));

    /// <summary>
    /// A form that is prefilled from an earlier request and the values that its approver suggested. An amount stays blank if its field's
    /// currency has changed.
    /// </summary>
    public static RequestForm Like(NamedPolicy policy, Approval earlier)
    {
        var request = earlier.Request;
        var suggestion = (earlier as Approval.Decided)?.Decision.Suggestion;
        var values = SuggestedValues.Apply(request.Context, suggestion).Parse().EnumerateObject()
            .ToDictionary(member => member.Name, member => TypedTextOf(member.Value), StringComparer.Ordinal);
        var earlierForm = new FormLabels(request.Form);
        foreach (var field in policy.FormFields())
        {
            if (earlierForm.At(ContextPlace.Root.Member(field.Name).Pointer)?.Currency is { } currency && currency != field.Currency)
                values.Remove(field.Name);
        }

        return new RequestForm(policy, request.Title, request.Description ?? "", values) { Previous = earlier.Id };
    }

    public static RequestForm Read(NamedPolicy policy, IFormCollection form)
    {
        var fields = policy.FormFields();
        var values = fields.ToDictionary(field => field.Name, field => (string?)form[InputField.NameOf(field, fields)].ToString().Trim(), StringComparer.Ordinal);
        var read = new RequestForm(policy, form["title"].ToString().Trim(), form["description"].ToString().ReplaceLineEndings("\n").Trim(), values);
        return read with
        {
            Start = TypedTime.Read(form, "notBefore"),
            Previous = Guid.TryParseExact(form["previous"], "D", out var previous) ? previous : null,
            Meanings = fields.ToDictionary(field => field.Name, field => (string?)form[read.MeaningNameOf(field)], StringComparer.Ordinal),
        };
    }

    /// <returns>Messages by field, such as <c>inputs.NAME</c>.</returns>
    public IReadOnlyDictionary<string, string[]> Validate()
    {
        var errors = InputValidator.Validate(Fields, Context, complete: true).ToDictionary(StringComparer.Ordinal);
        foreach (var field in Fields.Where(field => ReadingsOf(field).Count > 1 && NumberIn(field) is null))
            errors["inputs." + field.Name] = [NumberQuestion.Error];
        if (Start.Error is { } error)
            errors["notBefore"] = [error];
        return errors;
    }

    /// <summary>True if the form has a field for the value at this JSON Pointer, and that field's content is valid.</summary>
    public bool HasValidValueAt(string path) =>
        Fields.FirstOrDefault(field => ContextPlace.Root.Member(field.Name).Pointer == path) is { } input
        && Values.ContainsKey(input.Name)
        && !Validate().ContainsKey("inputs." + input.Name);

    /// <summary>The name of the control that asks what an ambiguous number means.</summary>
    public string MeaningNameOf(InputDefinition field) => "meaning." + InputField.NameOf(field, Fields);

    /// <summary>The JSON numbers that the text of a field can mean.</summary>
    public IReadOnlyList<string> ReadingsOf(InputDefinition field) => field.Type is InputType.Number or InputType.Money
        ? TypedNumber.Read(Values.GetValueOrDefault(field.Name) ?? "", field.Currency).Readings
        : [];

    /// <summary>The numbers, amounts and dates as approvers will see them, so that the requester can check how they were read.</summary>
    public IEnumerable<string> FormattedValues()
    {
        foreach (var fact in ContextFacts.Of(Context ?? RawJson.EmptyObject).WithForm(FormFormats.Of(Fields)).All)
        {
            if (fact.Field?.Format(fact.Value) is { } text)
                yield return $"{fact.Name}: {text}";
        }
    }

    public CreateApprovalRequest ToDraft() => new()
    {
        Policy = Policy.Name,
        Title = Title,
        Description = Description.Length == 0 ? null : Description,
        Context = Context,
        NotBefore = NotBefore,
        Tags = Previous is { } id
            ? new Dictionary<string, string?>(StringComparer.Ordinal) { [RequestNotices.PreviousTag] = id.ToString() }
            : null,
    };

    /// <summary>An invalid or ambiguous number remains a string, which the validation refuses.</summary>
    private JsonNode Parse(InputDefinition field, string typed)
    {
        if (field.Type is not (InputType.Number or InputType.Money))
            return field.ValueOf(typed);
        return NumberIn(field) is { } number ? JsonNode.Parse(number)! : JsonValue.Create(typed);
    }

    private string? NumberIn(InputDefinition field)
    {
        var readings = ReadingsOf(field);
        return readings.Count == 1 ? readings[0] : readings.FirstOrDefault(reading => reading == Meanings.GetValueOrDefault(field.Name));
    }

    private static string? TypedTextOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => value.GetString(),
        JsonValueKind.Null => null,
        _ => value.GetRawText(),
    };
}
