namespace Approvals.Domain.Principals;

/// <summary>The roles that people have by their name or their groups, whatever their tokens say.</summary>
public sealed record RoleGrants(IReadOnlyList<(PrincipalPattern Who, Roles Role)> Grants)
{
    public static RoleGrants None { get; } = new([]);

    /// <summary>True if the role is granted to at least one name or group.</summary>
    public bool Assigns(Roles role) => Grants.Any(grant => grant.Role == role);

    /// <summary>None for a service, whose API key has its own roles.</summary>
    public Roles Of(Principal self, IEnumerable<Principal> groups)
    {
        if (Grants.Count == 0 || !self.IsUser)
            return Roles.None;
        IReadOnlyCollection<Principal> all = [self, .. groups];
        return Grants.Where(grant => all.Any(grant.Who.Matches)).Aggregate(Roles.None, (roles, grant) => roles | grant.Role);
    }
}
