using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Api.Scim;

/// <summary>An attribute that this service keeps, as <c>/Schemas</c> describes it (RFC 7643, 7).</summary>
/// <param name="Type"><c>string</c>, <c>boolean</c>, <c>reference</c> or <c>complex</c>.</param>
public sealed record ScimAttribute(string Name, string Type, string Description)
{
    private const int MaxText = 1_000;
    private const int MaxValues = 100;

    public bool IsMultiValued { get; init; }

    public bool IsRequired { get; init; }

    public bool IsReadOnly { get; init; }

    public bool IsUnique { get; init; }

    public IReadOnlyList<ScimAttribute> Parts { get; init; } = [];

    private bool IsComplex => Type == "complex";

    public ScimAttribute? PartOf(string name) => Parts.FirstOrDefault(part => part.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>The value with the names of the schema and the parts that are kept. Null for a value that is the same as none (RFC 7643, 2.5).</summary>
    /// <exception cref="ScimException">The value has another type.</exception>
    public JsonNode? Clean(JsonNode? value)
    {
        if (!IsMultiValued)
            return CleanOne(value);
        var values = value is JsonArray array ? array.Select(CleanOne).OfType<JsonNode>().ToArray() : CleanOne(value) is { } one ? [one] : [];
        if (values.Length > MaxValues)
            throw ScimException.InvalidValue($"{Name} must have at most {MaxValues} values.");
        return values.Length == 0 ? null : new JsonArray(values);
    }

    public JsonNode? CleanOne(JsonNode? value) => (Type, value) switch
    {
        (_, null) => null,
        ("complex", JsonObject complex) => CleanParts(complex),
        // Some clients send the value alone.
        ("complex", JsonValue simple) when IsMultiValued => CleanParts(new JsonObject { ["value"] = simple.DeepClone() }),
        ("boolean", JsonValue flag) when flag.GetValueKind() is JsonValueKind.True or JsonValueKind.False => flag.GetValueKind() == JsonValueKind.True,
        // Entra sends "True" and "False".
        ("boolean", JsonValue text) when text.TryGetValue(out string? word) && bool.TryParse(word, out var flag) => flag,
        ("string" or "reference", JsonValue text) when text.TryGetValue(out string? word) => word.Length <= MaxText ? word : throw ScimException.InvalidValue($"{Name} must be at most {MaxText} characters long."),
        _ => throw ScimException.InvalidValue($"{Name} must be {(IsComplex ? "an object" : Type == "boolean" ? "true or false" : "a string")}."),
    };

    public JsonObject Describe()
    {
        var description = new JsonObject
        {
            ["name"] = Name,
            ["type"] = Type,
            ["multiValued"] = IsMultiValued,
            ["description"] = Description,
            ["required"] = IsRequired,
            ["caseExact"] = false,
            ["mutability"] = IsReadOnly ? "readOnly" : "readWrite",
            ["returned"] = "default",
            ["uniqueness"] = IsUnique ? "server" : "none",
        };
        if (IsComplex)
            description["subAttributes"] = new JsonArray([.. Parts.Select(part => part.Describe())]);
        return description;
    }

    private JsonObject? CleanParts(JsonObject complex)
    {
        var clean = new JsonObject(ScimSchema.AnyCase);
        foreach (var part in Parts)
        {
            if (part.Clean(complex[part.Name]) is { } value)
                clean[part.Name] = value;
        }

        return clean.Count == 0 ? null : clean;
    }
}
