using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;

namespace Approvals.Channels.Templates;

/// <summary>
/// The properties of a model, by their names in camel case. Templates get these dictionaries instead of the model, so that a custom
/// template cannot reach any other member of an object.
/// </summary>
internal sealed class TemplateVariables : Dictionary<string, object?>
{
    private static readonly ConcurrentDictionary<Type, (string Name, PropertyInfo Property)[]> Properties = new();

    private readonly object model;

    public TemplateVariables(object model)
        : base(StringComparer.Ordinal)
    {
        this.model = model;
        foreach (var (name, property) in Properties.GetOrAdd(model.GetType(), PropertiesOf))
            Add(name, VariableOf(property.GetValue(model)));
    }

    /// <summary>The typed items of a list that a template passes to a helper. Empty if the argument is not such a list.</summary>
    public static IEnumerable<T> ItemsOf<T>(object? argument) =>
        (argument as IEnumerable<object?> ?? []).Select(item => item is TemplateVariables variables ? variables.model : item).OfType<T>();

    private static (string Name, PropertyInfo Property)[] PropertiesOf(Type type) =>
    [
        .. type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Select(property => (JsonNamingPolicy.CamelCase.ConvertName(property.Name), property)),
    ];

    private static object? VariableOf(object? value) => value switch
    {
        null or string or ValueType => value,
        IEnumerable items => items.Cast<object?>().Select(VariableOf).ToList(),
        _ => new TemplateVariables(value),
    };
}
