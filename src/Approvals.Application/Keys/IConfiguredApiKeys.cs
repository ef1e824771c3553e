using Approvals.Domain.Principals;

namespace Approvals.Application.Keys;

/// <summary>The API keys that are defined in the configuration. They cannot be revoked while the service runs.</summary>
public interface IConfiguredApiKeys
{
    /// <summary>One caller for each key, and for each entry of <c>Auth:Workloads</c>.</summary>
    IEnumerable<Caller> Callers { get; }

    /// <summary>True if a key or an entry of <c>Auth:Workloads</c> has this name.</summary>
    bool Has(Principal service);
}
