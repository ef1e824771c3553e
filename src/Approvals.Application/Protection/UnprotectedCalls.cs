using Approvals.Application.AdminLog;
using Approvals.Domain.Principals;

namespace Approvals.Application.Protection;

/// <summary>Runs every call immediately, as the server does without two-person administration.</summary>
public sealed class UnprotectedCalls : IProtectedCalls
{
    public bool IsEnabled => false;

    public Task<T> RunAsync<T>(Caller caller, ProtectedCall call, Func<AdminCall, Task<T>> write, CancellationToken cancellationToken) =>
        write(AdminCall.Of(caller));

    public Task<Guid?> AuthorizeAsync(Caller caller, ProtectedCall call, AdminChange change, CancellationToken cancellationToken) =>
        Task.FromResult<Guid?>(null);
}
