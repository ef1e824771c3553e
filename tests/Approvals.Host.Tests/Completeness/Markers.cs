using System.Collections;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Host.Tests.Completeness;

/// <summary>Creates records in which each string is a marker that names its property, and each principal is the same person.</summary>
internal static partial class Markers
{
    public const string PersonName = "user:marked";

    public static Principal Person { get; } = Principal.Parse(PersonName);

    public static Guid PersonId { get; } = Guid.Parse("0199a0b0-0000-7000-8000-00000000face");

    public static object Fill(Type type) => Record(type, "", []);

    /// <summary>The property paths whose markers occur in the text, such as <c>Request.Title</c>.</summary>
    public static IReadOnlyList<string> In(string text) =>
        [.. Marker().Matches(text).Select(match => match.Groups["path"].Value).Distinct(StringComparer.Ordinal)];

    private static object Record(Type type, string prefix, Type[] parents)
    {
        var record = RuntimeHelpers.GetUninitializedObject(type);
        foreach (var property in type.GetProperties().Where(property => property.CanWrite))
            property.SetValue(record, Value(property.PropertyType, prefix + property.Name, [.. parents, type]));
        return record;
    }

    private static object? Value(Type type, string path, Type[] parents)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        // The leading slash makes a marker a valid JSON Pointer.
        var marker = $"/MARKER({path})";
        if (type == typeof(string))
            return marker;
        if (type == typeof(RawJson))
            return new RawJson($$"""{"value":"{{marker}}"}""");
        if (type == typeof(IReadOnlyDictionary<string, string>))
            return new Dictionary<string, string>(StringComparer.Ordinal) { [marker] = marker };
        if (type == typeof(Principal))
            return Person;
        if (type == typeof(Guid) && path.EndsWith("Person", StringComparison.Ordinal))
            return PersonId;
        if (type.IsValueType)
            return Activator.CreateInstance(type);
        if (type.IsAssignableTo(typeof(IEnumerable)))
            return ListOf(type.GenericTypeArguments.Single(), path, parents);
        return parents.Contains(type) ? null : Record(type, path + ".", parents);
    }

    private static Array? ListOf(Type itemType, string path, Type[] parents)
    {
        if (Value(itemType, path, parents) is not { } item)
            return null;
        var list = Array.CreateInstance(itemType, 1);
        list.SetValue(item, 0);
        return list;
    }

    [GeneratedRegex(@"MARKER\((?<path>[\w.]+)\)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Marker();
}
