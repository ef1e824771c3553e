using Approvals.Application.Access;
using Approvals.Application.AdminLog;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Redeeming;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.NamedPolicies;

[Trait("Tier", "CI")]
public sealed class PolicyDeletionRaceTests
{
    private static readonly Caller Operator = new(Principal.User("root@company.com"), [], Roles.Operator);

    private Func<Task>? afterNextRead;

    [Fact]
    public async Task Repeat_that_the_first_attempt_overtakes_does_not_delete_what_was_written_since()
    {
        await using var service = new Service("sqlite", null)
        {
            ChangeServices = services => services.Decorate<INamedPolicyStore>(store => new OvertakenPolicies(store, AfterReadAsync)),
        };
        var policies = service.Services.GetRequiredService<NamedPolicyService>();
        var document = new PolicyDocument { Requesters = ["service:ci"], Approvers = ["user:ann@company.com"] };
        var key = new IdempotencyKey("key", new string('a', 32), new string('b', 32));
        await Policies.PutAsync(service.Services, "deploy", document);
        afterNextRead = async () =>
        {
            (await policies.DeleteAsync("deploy", Operator, versions: null, key, default)).ShouldBeNull();
            await Policies.PutAsync(service.Services, "deploy", document);
        };

        (await policies.DeleteAsync("deploy", Operator, versions: null, key, default)).ShouldBeNull();

        afterNextRead.ShouldBeNull();
        (await policies.FindAsync("deploy", version: null, Operator, default)).ShouldNotBeNull();
    }

    private Task AfterReadAsync() => Interlocked.Exchange(ref afterNextRead, null)?.Invoke() ?? Task.CompletedTask;

    private sealed class OvertakenPolicies(INamedPolicyStore store, Func<Task> afterRead) : INamedPolicyStore
    {
        public Task<(PolicyChange? Last, DateTimeOffset Now)> LastAsync(string name, CancellationToken cancellationToken) => ReadAsync(store.LastAsync(name, cancellationToken));

        public Task<IReadOnlyList<PolicyChange>> HistoryAsync(string name, CancellationToken cancellationToken) => ReadAsync(store.HistoryAsync(name, cancellationToken));

        public Task<Versioned<PolicySet>> LoadAsync(CancellationToken cancellationToken) => store.LoadAsync(cancellationToken);

        public Task<IReadOnlyList<PolicyChange>> NewestAsync(CancellationToken cancellationToken) => store.NewestAsync(cancellationToken);

        public Task<bool> AppendAsync(IReadOnlyList<PolicyChange> changes, AdminCall call, CancellationToken cancellationToken) =>
            store.AppendAsync(changes, call, cancellationToken);

        private async Task<T> ReadAsync<T>(Task<T> read)
        {
            var found = await read;
            await afterRead();
            return found;
        }
    }
}
