using System.Security.Cryptography;
using System.Text;
using Approvals.Domain.Principals;

namespace Approvals.Host.Configuration;

/// <summary>An API key of the configuration. Only its digest is kept in memory.</summary>
public sealed class ApiKeyOptions
{
    public const string Prefix = "ak_";
    public const int MinLength = 20;

    public required byte[] Digest { get; init; }

    public required Principal Self { get; init; }

    public required IReadOnlyList<Principal> Groups { get; init; }

    public required Roles Roles { get; init; }

    /// <summary>Whether the holder, which is the server of another application, may say which person uses an embedded card.</summary>
    public bool Embeds { get; init; }

    public static ApiKeyOptions? Read(SectionReader section)
    {
        var key = section.Secret("Key");
        var name = section.Text("Name");
        var roles = section.Roles(nameof(Roles));
        var groups = section.Groups(nameof(Groups));
        var embeds = section.Flag(nameof(Embeds)) ?? false;
        if (key is null || !key.StartsWith(Prefix, StringComparison.Ordinal) || key.Length < MinLength)
            section.AddError("Key", $"must start with {Prefix} and be at least {MinLength} characters long");
        if (!Principal.TryParse("service:" + name, out var self))
        {
            if (name is null)
                section.AddError("Name", "is missing. Set it to the name of the service that uses the key");
            else
                section.AddInvalidValue("Name", name, "a service name such as ci");
        }

        return key is null || self is null
            ? null
            : new() { Digest = SHA256.HashData(Encoding.UTF8.GetBytes(key)), Self = self, Groups = groups, Roles = roles, Embeds = embeds };
    }
}
