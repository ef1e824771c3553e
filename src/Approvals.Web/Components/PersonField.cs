using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>
/// A principal in a form field. A person is written by name alone, unless that name starts like the kind of a principal, such as <c>group:</c>.
/// </summary>
internal static class PersonField
{
    private static readonly string[] Kinds = ["user:", "group:", "service:"];

    public static string Principal(string name) => HasKind(name) ? name : "user:" + name;

    public static string Text(Principal principal) => principal.IsUser && !HasKind(principal.Name) ? principal.Name : principal.Text;

    public static bool HasKind(string name) => Kinds.Any(kind => name.StartsWith(kind, StringComparison.OrdinalIgnoreCase));
}
