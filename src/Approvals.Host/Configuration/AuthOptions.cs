using Approvals.Application.Access;
using Approvals.Domain.Principals;

namespace Approvals.Host.Configuration;

/// <summary>The section <c>Auth</c>.</summary>
public sealed class AuthOptions
{
    public IReadOnlyList<ApiKeyOptions> ApiKeys { get; init; } = [];

    public JwtOptions Jwt { get; init; } = new();

    public OidcOptions? Oidc { get; init; }

    /// <summary>The company's directory; null when none is connected.</summary>
    public ScimOptions? Scim { get; init; }

    /// <summary>Who has a role without a token that says so.</summary>
    public RoleGrants Roles { get; init; } = RoleGrants.None;

    /// <summary>Enables the sign-in form that accepts every name. Only allowed in Development.</summary>
    public bool DevSignIn { get; init; }

    /// <summary>A session that is not used for this long ends. Null: only with its lifetime.</summary>
    public TimeSpan? IdleTimeout { get; init; }

    /// <summary>
    /// How long the groups in a person's newest credential are trusted in channels where the person shows none, such as Slack and mail links.
    /// </summary>
    public TimeSpan MembershipTrust { get; init; } = AccessOptions.DefaultMembershipTrust;

    public static AuthOptions Read(SectionReader section, bool development)
    {
        var options = new AuthOptions
        {
            ApiKeys = ReadKeys(section),
            Jwt = JwtOptions.Read(section.Section(nameof(Jwt)), section, development),
            Oidc = OidcOptions.Read(section.Section(nameof(Oidc))),
            Scim = ScimOptions.Read(section.Section(nameof(Scim))),
            Roles = ReadGrants(section.Section(nameof(Roles))),
            DevSignIn = section.Flag(nameof(DevSignIn)) ?? development,
            IdleTimeout = section.PositiveDuration(nameof(IdleTimeout)),
            MembershipTrust = section.PositiveDuration(nameof(MembershipTrust)) ?? AccessOptions.DefaultMembershipTrust,
        };
        if (options.DevSignIn && !development)
            section.AddError(nameof(DevSignIn), "is allowed only in the Development environment. Remove it and set up single sign-on with Auth:Oidc");
        return options;
    }

    private static RoleGrants ReadGrants(SectionReader section)
    {
        var grants = new List<(PrincipalPattern, Roles)>();
        foreach (var role in Enum.GetValues<Roles>().Where(role => role != Domain.Principals.Roles.None))
        {
            var name = role.ToString().ToLowerInvariant();
            foreach (var text in section.List(name))
            {
                // A service has an API key, whose roles are its own.
                if (!text.StartsWith("service:", StringComparison.OrdinalIgnoreCase) && PrincipalPattern.TryParse(text, out var who))
                    grants.Add((who, role));
                else
                    section.AddInvalidValue(name, text, "group:NAME or user:NAME");
            }
        }

        return new RoleGrants(grants);
    }

    private static List<ApiKeyOptions> ReadKeys(SectionReader section)
    {
        var keys = new List<ApiKeyOptions>();
        foreach (var child in section.Children(nameof(ApiKeys)))
        {
            if (ApiKeyOptions.Read(child) is not { } key)
                continue;
            if (keys.Exists(other => other.Digest.AsSpan().SequenceEqual(key.Digest)))
                child.AddError("Key", $"is already used by {keys.Find(other => other.Digest.AsSpan().SequenceEqual(key.Digest))!.Self}. Give each entry a unique key");
            keys.Add(key);
        }

        return keys;
    }
}
