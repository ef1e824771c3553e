using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json;
using Approvals.Api.OpenApi;
using Approvals.Channels;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Testing;

namespace Approvals.Host.Tests.Reference;

/// <summary>
/// Generates the tables in <c>docs/reference/requests.md</c> and <c>docs/reference/policy-fields.md</c> from the types that a request and a
/// policy are read into. A field or operator without a description fails.
/// </summary>
public sealed class RequestsReferenceTests
{
    private static readonly IReadOnlyDictionary<string, SchemaDescription> Descriptions = SchemaDescription.ReadAll();

    private static readonly (string Name, string Text)[] Operators =
    [
        ("eq", "The value equals `value`. Arrays and objects are compared as a whole."),
        ("ne", "The value has the same type as `value` but does not equal it."),
        ("lt", "The number, date or timestamp is less than `value`."),
        ("le", "The number, date or timestamp is less than or equal to `value`."),
        ("gt", "The number, date or timestamp is greater than `value`."),
        ("ge", "The number, date or timestamp is greater than or equal to `value`."),
        ("in", "The value equals an element of the array `value`."),
        ("contains", "The string contains `value`, or the array has an element that equals `value`."),
        ("startsWith", "The string starts with `value`."),
        ("matches", "The [regular expression](#regular-expressions) `value` matches any part of the string."),
        ("exists", "The path has a value, even if that value is `null`."),
        ("runsOnly", "Every command in the shell line starts with one of the [listed commands](#allow-a-list-of-commands)."),
    ];

    [Fact]
    public void Page_is_up_to_date()
    {
        Operators.Select(entry => entry.Name).ShouldBe(ConditionValidator.Operators, ignoreOrder: true);
        ReferencePage.Verify(
            "reference/requests.md",
            ("request", Table<CreateApprovalRequest>()),
            ("stage", Table<StageSpec>()),
            ("rule", Table<RuleSpec>()),
            ("escalation", Table<EscalationSpec>()),
            ("highlight", Table<HighlightSpec>()),
            ("input", Table<InputSpec>()),
            ("condition", Table<Condition>()),
            ("operators", ReferencePage.Table(["Operator", "True when"], Operators.Select(entry => new[] { $"`{entry.Name}`", entry.Text }))));
    }

    [Fact]
    public void Policy_page_is_up_to_date()
    {
        var fields = FieldsOf<PolicyDocument>()
            .Where(entry => !entry.Text.Contains("ignored in a request body", StringComparison.OrdinalIgnoreCase))
            .ToLookup(entry => entry.Property.DeclaringType == typeof(RequestTerms));
        ReferencePage.Verify(
            "reference/policy-fields.md",
            ("policy", Table(fields[false], "policy-fields.md")),
            ("shared", ReferencePage.CodeList(fields[true].Select(entry => entry.Name)) + "\n"));
    }

    [Fact]
    public void Descriptions_list_every_allowed_value()
    {
        var fields = Descriptions[nameof(CreateApprovalRequest)].Fields.ToDictionary(StringComparer.Ordinal);
        fields["priority"].ShouldContain(ValuesOf<Priority>());
        fields["timeoutAction"].ShouldContain(ValuesOf<TimeoutAction>());
        fields["notifyChannels"].ShouldContain(ReferencePage.CodeList(ChannelTypes.Names));
    }

    private static string Table<T>() => Table(FieldsOf<T>(), "requests.md");

    private static string Table(IEnumerable<(string Name, PropertyInfo Property, string Text)> fields, string page) =>
        ReferencePage.Table(["Field", "Type", "Description"], fields.Select(entry => RowOf(entry.Name, entry.Property, entry.Text, page)));

    private static IEnumerable<(string Name, PropertyInfo Property, string Text)> FieldsOf<T>()
    {
        var fields = Descriptions[typeof(T).Name].Fields;
        var properties = typeof(T).GetProperties().ToDictionary(property => JsonNamingPolicy.CamelCase.ConvertName(property.Name), StringComparer.Ordinal);
        fields.Select(field => field.Name).ShouldBe(properties.Keys, ignoreOrder: true, $"describe every field of {typeof(T).Name}");
        return fields.Select(field => (field.Name, properties[field.Name], field.Text));
    }

    private static string[] RowOf(string name, PropertyInfo property, string text, string page)
    {
        var type = property.DeclaringType == typeof(Condition) && property.PropertyType == typeof(RawJson) ? "any" : TypeOf(property.PropertyType);
        text = text.Replace($"({page}#", "(#", StringComparison.Ordinal);
        return [$"`{name}`", type, property.IsDefined(typeof(RequiredAttribute)) ? $"**Required.** {text}" : text];
    }

    private static string TypeOf(Type type) => (Nullable.GetUnderlyingType(type) ?? type) switch
    {
        var text when text == typeof(string) => "string",
        var flag when flag == typeof(bool) => "boolean",
        var number when number == typeof(int) || number == typeof(long) || number == typeof(TimeoutSpec) => "integer",
        { GenericTypeArguments: [{ GenericTypeArguments: [var element] }] } => $"array of arrays of {TypeOf(element)}s",
        { GenericTypeArguments: [var element] } => $"array of {TypeOf(element)}s",
        _ => "object",
    };

    private static string ValuesOf<T>()
        where T : struct, Enum =>
        ReferencePage.CodeList(Enum.GetNames<T>().Select(JsonNamingPolicy.CamelCase.ConvertName));
}
