using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Channels.Templates.Model;
using Approvals.Host.Tests.Deploy;

namespace Approvals.Host.Tests.Reference;

/// <summary>Renaming a property of <see cref="MessageModel"/> renames its variable, which would break custom templates.</summary>
public sealed partial class TemplateReferenceTests
{
    [Fact]
    public void Every_variable_is_documented()
    {
        var page = File.ReadAllText(Repository.PathOf("docs/reference/message-templates.md"));
        var documented = CodeName().Matches(page).SelectMany(name => name.Groups["name"].Value.Split('.'));
        var variables = VariablesOf(typeof(MessageModel)).ToList();

        variables.ShouldContain("labeled");
        variables.Except(documented, StringComparer.Ordinal).ShouldBeEmpty();
    }

    private static IEnumerable<string> VariablesOf(Type type)
    {
        if (type.IsGenericType)
            return VariablesOf(type.GenericTypeArguments[0]);
        if (type == typeof(string) || type.IsPrimitive)
            return [];
        return type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .SelectMany(property => VariablesOf(property.PropertyType).Prepend(JsonNamingPolicy.CamelCase.ConvertName(property.Name)));
    }

    [GeneratedRegex(@"`(?<name>[\w.]+)`", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CodeName();
}
