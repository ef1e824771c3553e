using Approvals.Application.Access;
using Approvals.Application.Protection;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Sets the names that a person has on other platforms. Removing a login weakens a rule, so the call is protected.</summary>
public sealed class LoginService(ILoginStore store, AccessCache cache, IProtectedCalls calls)
{
    /// <inheritdoc cref="ILoginStore.SetAsync"/>
    public async Task<LoginRefusal?> SetAsync(ProtectedCall.SetLogins change, Caller caller, CancellationToken cancellationToken)
    {
        var refusal = await calls.RunAsync(
            caller, change, call => store.SetAsync(change.Name, change.Logins, call, cancellationToken), cancellationToken);
        if (refusal is null)
            await cache.CommittedAsync();
        return refusal;
    }
}
