using System.Text.Json.Nodes;

namespace Approvals.Api.Scim;

/// <summary>
/// Applies the operations of a PATCH to a resource (RFC 7644, 3.5.2). Attributes that are not kept are ignored, because Entra and Okta send what their
/// administrators have mapped, and would stop at a refusal.
/// </summary>
public static class ScimPatch
{
    private const string Primary = "primary";

    /// <param name="resource">Was cleaned by the schema. It is changed.</param>
    /// <exception cref="ScimException">A value has the wrong type, or a path leads nowhere.</exception>
    public static void Apply(JsonObject resource, ScimSchema schema, IEnumerable<ScimOperation> operations)
    {
        foreach (var operation in operations)
        {
            if (schema.Writable(operation.Path.Attribute) is { } attribute)
                Apply(resource, attribute, operation);
        }
    }

    private static void Apply(JsonObject resource, ScimAttribute attribute, ScimOperation operation)
    {
        if (attribute.IsMultiValued)
            ApplyToValues(resource, attribute, operation);
        else if (operation.Path.Filter is not null)
            throw ScimException.InvalidPath($"{attribute.Name} is single-valued and does not support filters.");
        else if (attribute.Parts.Count > 0)
            Set(resource, attribute.Name, Merge(resource[attribute.Name] as JsonObject ?? new JsonObject(ScimSchema.AnyCase), attribute, operation));
        else if (operation.Path.Sub is not null)
            throw ScimException.InvalidPath($"{attribute.Name} has no sub-attributes.");
        else
            Set(resource, attribute.Name, operation.Kind == ScimOperation.Verb.Remove ? null : attribute.Clean(operation.Value));
    }

    private static void ApplyToValues(JsonObject resource, ScimAttribute attribute, ScimOperation operation)
    {
        var (path, isRemoval) = (operation.Path, operation.Kind == ScimOperation.Verb.Remove);
        var values = (resource[attribute.Name] as JsonArray)?.OfType<JsonObject>().ToList() ?? [];
        var meant = path.Filter is { } filter ? values.FindAll(filter.Matches) : values;
        List<JsonObject> touched = [];
        if (path is { Filter: null, Sub: null })
        {
            var given = (attribute.Clean(operation.Value) as JsonArray)?.OfType<JsonObject>().Select(value => (JsonObject)value.DeepClone()).ToList() ?? [];
            if (isRemoval)
                values.RemoveAll(value => operation.Value is null || given.Exists(other => IsSameValue(value, other)));
            else if (operation.Kind == ScimOperation.Verb.Replace)
                values = touched = given;
            else
                values.AddRange(touched = given.FindAll(value => !values.Exists(other => JsonNode.DeepEquals(value, other))));
        }
        else if (isRemoval && path.Sub is null)
        {
            values.RemoveAll(meant.Contains);
        }
        else
        {
            // Entra sets the address of a type also when there is none of this type yet.
            if (meant.Count == 0 && !isRemoval)
                values.AddRange(meant = [NewValue(attribute, path.Filter)]);
            foreach (var value in touched = meant)
                Merge(value, attribute, operation);
            values.RemoveAll(value => value.Count == 0);
        }

        if (touched.Exists(value => value[Primary]?.GetValue<bool>() == true))
        {
            foreach (var other in values.Except(touched).Where(value => value.ContainsKey(Primary)))
                other[Primary] = false;
        }

        Set(resource, attribute.Name, values.Count == 0 ? null : new JsonArray([.. values.Select(value => value.DeepClone())]));
    }

    /// <summary>Changes the parts of a complex value. Returns null when none are left.</summary>
    private static JsonObject? Merge(JsonObject value, ScimAttribute attribute, ScimOperation operation)
    {
        if (operation.Path.Sub is { } sub)
        {
            if (attribute.PartOf(sub) is { } part)
                Set(value, part.Name, operation.Kind == ScimOperation.Verb.Remove ? null : part.Clean(operation.Value));
        }
        else if (operation.Kind == ScimOperation.Verb.Remove || operation.Value is null)
        {
            value.Clear();
        }
        else
        {
            // What is not named stays.
            var given = operation.Value as JsonObject ?? throw ScimException.InvalidValue($"{attribute.Name} must be an object.");
            foreach (var part in attribute.Parts.Where(part => given.ContainsKey(part.Name)))
                Set(value, part.Name, part.Clean(given[part.Name]));
        }

        return value.Count == 0 ? null : value;
    }

    /// <summary>The value that the filter describes: <c>[type eq "work"]</c> gives <c>{"type": "work"}</c>.</summary>
    private static JsonObject NewValue(ScimAttribute attribute, ScimFilter? filter)
    {
        var value = new JsonObject(ScimSchema.AnyCase);
        foreach (var comparison in filter?.Required ?? [])
        {
            if (comparison.Path is { Attribute: { } name, Filter: null, Sub: null } && attribute.PartOf(name) is { } part)
                value[part.Name] = part.Clean(JsonValue.Create(comparison.Value));
        }

        return filter is null || filter.Matches(value)
            ? value
            : throw new ScimException(StatusCodes.Status400BadRequest, "noTarget", $"No value of {attribute.Name} matches the filter in the path.");
    }

    private static bool IsSameValue(JsonObject one, JsonObject other) => JsonNode.DeepEquals(one["value"], other["value"]);

    private static void Set(JsonObject target, string name, JsonNode? value)
    {
        if (value is null)
            target.Remove(name);
        else if (!ReferenceEquals(target[name], value))
            target[name] = value;
    }
}
