using System.Security.Cryptography;
using System.Text;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication.ApiKeys;

namespace Approvals.Host.Configuration;

/// <summary>Reads one entry of <c>Auth:ApiKeys</c>.</summary>
internal static class ApiKeySection
{
    public static ApiKeyOptions? Read(SectionReader section)
    {
        var key = section.Secret("Key");
        var name = section.Text("Name");
        var roles = section.Roles(nameof(ApiKeyOptions.Roles));
        var groups = section.Groups(nameof(ApiKeyOptions.Groups));
        var embeds = section.Flag(nameof(ApiKeyOptions.Embeds)) ?? false;
        if (key is null || !key.StartsWith(ApiKeyOptions.Prefix, StringComparison.Ordinal) || key.Length < ApiKeyOptions.MinLength)
            section.AddError("Key", $"must start with {ApiKeyOptions.Prefix} and be at least {ApiKeyOptions.MinLength} characters long");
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
