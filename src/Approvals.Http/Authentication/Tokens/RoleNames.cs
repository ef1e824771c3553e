using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication.Tokens;

/// <summary>The names of roles in tokens, forms and API keys.</summary>
public static class RoleNames
{
    public static IReadOnlyList<string> Of(Roles roles) =>
        [.. Enum.GetValues<Roles>().Where(role => (roles & role) != Roles.None).Select(role => role.ToString().ToLowerInvariant())];

    /// <summary>Returns null for a name that is no role.</summary>
    public static Roles? Find(string name) => name switch
    {
        "requester" => Roles.Requester,
        "approver" => Roles.Approver,
        "auditor" => Roles.Auditor,
        "operator" => Roles.Operator,
        _ => null,
    };
}
