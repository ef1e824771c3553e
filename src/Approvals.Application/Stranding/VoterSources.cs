using Approvals.Domain.Principals;

namespace Approvals.Application.Stranding;

/// <summary>The settings that let someone vote whom the server does not know yet.</summary>
public sealed record VoterSources
{
    /// <summary>True if a sign-in or token from an identity provider can present any name, group and role.</summary>
    public bool HasIdentityProvider { get; init; }

    /// <summary>True if tokens from any source are accepted, including those signed with <c>Auth:Jwt:SigningKey</c>.</summary>
    public bool AcceptsTokens { get; init; }

    /// <summary>True if SCIM decides the groups of its users.</summary>
    public bool HasDirectory { get; init; }

    /// <summary>True if a named approver can vote without an account, in Slack or through an email link.</summary>
    public bool AcceptsNames { get; init; }

    /// <summary>True if every member of the Slack workspace has the approver role.</summary>
    public bool MembersAreApprovers { get; init; }

    /// <summary>The API keys of the configuration.</summary>
    public IReadOnlyList<Caller> ConfiguredKeys { get; init; } = [];
}
