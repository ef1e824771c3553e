using Approvals.Channels;
using Approvals.Domain.Principals;

namespace Approvals.Host.Configuration;

/// <summary>Reads principals, roles, channels and enum values from a section.</summary>
public static class SectionVocabulary
{
    public static T Choice<T>(this SectionReader section, string key, T fallback)
        where T : struct, Enum
    {
        if (section.Text(key) is not { } text)
            return fallback;
        if (TryChoose<T>(text, out var value))
            return value;
        section.AddInvalidValue(key, text, $"one of: {Known<T>()}");
        return fallback;
    }

    public static IReadOnlyList<Principal> Principals(this SectionReader section, string key)
    {
        var principals = new List<Principal>();
        foreach (var text in section.List(key))
        {
            if (Principal.TryParse(text, out var principal))
                principals.Add(principal);
            else
                section.AddInvalidValue(key, text, "user:NAME, group:NAME or service:NAME");
        }

        return principals;
    }

    /// <summary>Groups as <c>NAME</c> or <c>group:NAME</c>.</summary>
    public static IReadOnlyList<Principal> Groups(this SectionReader section, string key)
    {
        var groups = new List<Principal>();
        foreach (var text in section.List(key))
        {
            var name = text.StartsWith("group:", StringComparison.OrdinalIgnoreCase) ? text["group:".Length..] : text;
            if (Principal.TryParse("group:" + name, out var group))
                groups.Add(group);
            else
                section.AddInvalidValue(key, text, "a group name");
        }

        return groups;
    }

    public static Roles Roles(this SectionReader section, string key)
    {
        var roles = Domain.Principals.Roles.None;
        foreach (var text in section.List(key))
        {
            if (TryChoose<Roles>(text, out var role) && role != Domain.Principals.Roles.None)
                roles |= role;
            else
                section.AddInvalidValue(key, text, "one of: requester, approver, auditor, operator");
        }

        return roles;
    }

    public static IReadOnlyList<string> Channels(this SectionReader section, string key)
    {
        var names = section.List(key).Select(name => name.ToLowerInvariant()).ToList();
        foreach (var name in names)
            section.CheckChannel(key, name);
        return names;
    }

    /// <summary>Adds an error if no channel has this name.</summary>
    /// <param name="name">In lower case.</param>
    public static void CheckChannel(this SectionReader section, string key, string name)
    {
        if (!ChannelTypes.Names.Contains(name))
            section.AddInvalidValue(key, name, $"one of: {string.Join(", ", ChannelTypes.Names)}");
    }

    /// <summary>Accepts exactly one name, because Enum.TryParse also accepts numbers and lists.</summary>
    private static bool TryChoose<T>(string text, out T value)
        where T : struct, Enum =>
        Enum.TryParse(text, ignoreCase: true, out value) && Enum.GetNames<T>().Contains(text, StringComparer.OrdinalIgnoreCase);

    private static string Known<T>()
        where T : struct, Enum =>
        string.Join(", ", Enum.GetNames<T>().Select(name => name.ToLowerInvariant()));
}
