using System.Collections.Frozen;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Tokens;
using Approvals.Web.Components;

namespace Approvals.Web.SignIn;

/// <summary>The fields that only the development sign-in has.</summary>
public sealed record DevSignInForm(string Roles, string Groups)
{
    public static DevSignInForm Default { get; } = new("requester, approver", "");

    public static DevSignInForm Read(IFormCollection form) => new(form["roles"].ToString(), form["groups"].ToString());

    /// <summary>Returns the identity, or the error message for the form.</summary>
    public (Identity? Identity, string? Fault) Check(string userName)
    {
        if (!Principal.TryParse("user:" + userName, out var self))
            return (null, Principal.DescribeError("user:" + userName, "Enter a user name, such as ann@example.com."));
        var groups = new List<Principal>();
        foreach (var name in GroupsField.Names(Groups))
        {
            if (!Principal.TryParse("group:" + name, out var group))
                return (null, Principal.DescribeError("group:" + name, $"“{name}” is not a valid group name."));
            groups.Add(group);
        }

        var roles = Domain.Principals.Roles.None;
        foreach (var name in Words(Roles))
        {
            if (RoleNames.Find(name) is not { } role)
                return (null, $"“{name}” is not a valid role. Use requester, approver, auditor, or operator.");
            roles |= role;
        }

        return (new Identity(self, groups.ToFrozenSet(), roles), null);
    }

    private static string[] Words(string text) => text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
