namespace Approvals.Web.Components;

/// <summary>The initial values of every form that creates an API key.</summary>
internal static class KeyDefaults
{
    public const string Days = "90";
}
