using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>The only group that a policy template names. The product suggested it, so it is never treated as a misspelling.</summary>
internal static class ExampleGroup
{
    public static Principal Name { get; } = Principal.Group("finance");

    public static string Note => $"The group {Name.Name} has no members yet.";

    public static string NextStep => "Add people to it, or choose others.";
}
