using System.Collections.Frozen;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Tokens;
using Approvals.Web.Components;

namespace Approvals.Web.SignIn;

/// <summary>The form of the development sign-in, which accepts every name, role and group.</summary>
public sealed record DevSignInForm(string Name, string Roles, string Groups, string ReturnUrl)
{
    public static DevSignInForm Empty(string returnUrl) => new("", "requester, approver", "", returnUrl);

    public static DevSignInForm Read(HttpContext context, IFormCollection form) =>
        new(form["name"].ToString(), form["roles"].ToString(), form["groups"].ToString(), Http.Addresses.ReturnUrl.Of(context, form["returnUrl"]));

    /// <summary>Returns the identity, or the error message for the form.</summary>
    public (Identity? Identity, string? Fault) Check()
    {
        if (!Principal.TryParse("user:" + Name.Trim(), out var self))
            return (null, Principal.DescribeError("user:" + Name.Trim(), "Enter a user name, such as ann@example.com."));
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
