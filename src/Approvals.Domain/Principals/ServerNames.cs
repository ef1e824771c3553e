namespace Approvals.Domain.Principals;

/// <summary>The names under which the server records its own actions. Only older API keys and their replacements share them.</summary>
public static class ServerNames
{
    /// <summary>Server commands, settings, and the ends of administration requests.</summary>
    public static Principal Server { get; } = Principal.Service("approvals-server");

    public static Principal Retention { get; } = Principal.Service("retention");

    public static Principal IdentityProvider { get; } = Principal.Service("identity-provider");

    public static Principal Directory { get; } = Principal.Service("directory");

    public static bool Contains(Principal name) => name == Server || name == Retention || name == IdentityProvider || name == Directory;

    /// <summary>True for the names under which the server cancels, revokes and erases requests.</summary>
    public static bool ActsOnRequests(Principal name) => name == Server || name == Retention;

    /// <summary>The name under which a caller is logged. An older key with one of the server's names gets a suffix.</summary>
    public static Principal OfCaller(Principal name) => Contains(name) ? Principal.Service($"{name.Name} (api key)") : name;
}
