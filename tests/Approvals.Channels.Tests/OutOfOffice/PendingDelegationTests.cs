using Approvals.Actors.Changes;
using Approvals.Actors.Gateway;
using Approvals.Application.Access;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Reading;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.OutOfOffice;

/// <summary>
/// An approver who is out of office is not asked to vote, on both databases, whether this node knows of the absence already or not.
/// </summary>
public abstract class PendingDelegationTests(string provider) : IAsyncLifetime
{
    private readonly FakeChannel email = new("email");
    private readonly DateTimeOffset now = TimeProvider.System.GetUtcNow();
    private DatabaseOptions database = null!;
    private DeliveryNode node = null!;
    private DelegationFailures gateway = null!;
    private volatile bool isUnaware;

    private OutOfOfficeRules Cache => node.Services.GetRequiredService<AccessCache>().GetOutOfOffice();

    public async Task InitializeAsync()
    {
        database = await Databases.NewAsync(provider);
        var options = new ChannelsOptions { Delivery = DeliveryNode.Patient };
        node = await DeliveryNode.StartAsync(database, options, [email], change: services =>
        {
            services.AddSingleton<IApprovalGateway>(provider => gateway = new DelegationFailures(provider.GetRequiredService<ApprovalGateway>()));
            services.Decorate<IAccessStore>(store => new HiddenRules(store, () => isUnaware));
        });
    }

    public async Task DisposeAsync()
    {
        await node.DisposeAsync();
        Databases.Remove(database);
    }

    [Fact]
    public async Task Create_delegates_for_an_approver_out_of_office_and_notifies_only_the_delegate()
    {
        await node.Services.GetRequiredService<PreferenceService>().PutAsync(SomeRequests.Ann, OutOfOfficeWithDelegate(SomeRequests.Bob), default);
        var created = await node.AskAsync(Guid.CreateVersion7(), Some.Create(SomeRequests.OfAnn("email")));
        created.Approval!.Version.ShouldBe(2);
        await OnlyBobIsNotifiedAsync(created.Approval.Id);
    }

    [Fact]
    public async Task OutOfOffice_that_this_node_does_not_know_yet_delegates_before_anybody_is_notified()
    {
        await OnlyBobIsNotifiedAsync(await CreateUnawareAsync());
    }

    [Fact]
    public async Task Person_who_lost_the_role_approver_delegates_nothing()
    {
        var ann = SomeRequests.Ann with { Roles = Roles.Requester };
        var rights = new KnownRights(new HashSet<Principal>(), ann.Roles, now, IsDated: true);
        await node.Services.GetRequiredService<IKnownPeopleStore>().RecordAsync([new SeenPerson(ann.Self, rights)], default);
        await node.Services.GetRequiredService<PreferenceService>().PutAsync(ann, OutOfOfficeWithDelegate(SomeRequests.Bob), default);
        Cache.IsEmpty.ShouldBeTrue("the entity would delegate at once");
        await node.Preferences.PutAsync(SomeRequests.Bob.Self, OutOfOfficeWithDelegate(SomeRequests.Ann), default);
        await UntilAsync(() => !Cache.IsEmpty);
        Cache.DelegateOf(ann.Self, now).ShouldBeNull();

        var id = await node.CreateAsync(SomeRequests.OfAnn("email"));
        await node.LogAsync(id, all => all.Any(delivery => delivery is { Recipient: "user:ann@example.com", Channel: "email", Status: DeliveryStatus.Sent }));
        (await node.Services.GetRequiredService<IApprovalReader>().FindAsync(id, default))!.Delegations.ShouldBeEmpty();
    }

    [Fact]
    public async Task Approval_that_takes_no_delegation_holds_up_no_other_message()
    {
        gateway.AreOn = true;
        var stuck = await CreateUnawareAsync();
        await Eventually.Async(() => gateway.Count > 1);
        var other = await node.CreateAsync(SomeRequests.Of([SomeRequests.Bob.Self], "email"));
        await node.LogAsync(other, all => all is [{ Channel: "email", Status: DeliveryStatus.Sent }]);
        email.Messages.ShouldHaveSingleItem().ApprovalId.ShouldBe(other);
        email.Messages.Clear();
        gateway.AreOn = false;
        await OnlyBobIsNotifiedAsync(stuck);
    }

    [Fact]
    public async Task OutOfOffice_set_on_another_node_is_known_soon_and_forgotten_after_its_end()
    {
        await node.Preferences.PutAsync(SomeRequests.Ann.Self, OutOfOfficeWithDelegate(SomeRequests.Bob), default);
        await node.Preferences.PutAsync(SomeRequests.Bob.Self, OutOfOfficeWithDelegate(SomeRequests.Ann), default);
        await UntilAsync(() => Cache.DelegateOf(SomeRequests.Ann.Self, now) == SomeRequests.Bob.Self && Cache.DelegateOf(SomeRequests.Bob.Self, now) == SomeRequests.Ann.Self);
        await node.Preferences.PutAsync(SomeRequests.Ann.Self, PersonalPreferences.None, default);
        await node.Preferences.PutAsync(SomeRequests.Bob.Self, new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(now.AddDays(-2), now.AddSeconds(-1), SomeRequests.Ann.Self.Text)), default);
        await UntilAsync(() => Cache.IsEmpty);
    }

    /// <summary>Asks Ann, who is out of office, on a node whose cache does not show that yet.</summary>
    private async Task<Guid> CreateUnawareAsync()
    {
        isUnaware = true;
        await node.Preferences.PutAsync(SomeRequests.Ann.Self, OutOfOfficeWithDelegate(SomeRequests.Bob), default);
        return await node.CreateAsync(SomeRequests.OfAnn("email"));
    }

    private async Task OnlyBobIsNotifiedAsync(Guid id)
    {
        var log = await node.LogAsync(id, all => all.Any(delivery => delivery is { Recipient: "user:bob@example.com", Channel: "email", Status: DeliveryStatus.Sent }));
        var approval = await node.Services.GetRequiredService<IApprovalReader>().FindAsync(id, default);
        approval!.Delegations.Select(delegation => (delegation.From, delegation.To)).ShouldBe([(SomeRequests.Ann.Self, SomeRequests.Bob.Self)]);
        email.Messages.ShouldHaveSingleItem().ShouldSatisfyAllConditions(
            message => message.Recipient.ShouldBe("user:bob@example.com"), message => message.Template.ShouldBe("approval-requested"));
        log.Where(delivery => delivery.Recipient == "user:ann@example.com").ShouldAllBe(delivery => delivery.Status == DeliveryStatus.Dropped);
        (await node.AskAsync(id, Some.Approve(SomeRequests.Bob))).Approval!.Version.ShouldBeGreaterThan(2);
    }

    private PersonalPreferences OutOfOfficeWithDelegate(Caller person) => new(OutOfOffice: new OutOfOfficePeriod(now.AddDays(-1), now.AddDays(1), person.Self.Text));

    private sealed class HiddenRules(IAccessStore store, Func<bool> areHidden) : IAccessStore
    {
        public Task<IReadOnlyDictionary<AccessScope, string>> ReadTokensAsync(CancellationToken cancellationToken) => store.ReadTokensAsync(cancellationToken);

        public async Task<Versioned<OutOfOfficeRules>> LoadOutOfOfficeAsync(bool approversOnly, CancellationToken cancellationToken)
        {
            var rules = await store.LoadOutOfOfficeAsync(approversOnly, cancellationToken);
            return areHidden() ? rules with { Value = OutOfOfficeRules.None } : rules;
        }
    }

    /// <summary>Fails automatic delegations, as when another transaction has locked the row of the approval.</summary>
    private sealed class DelegationFailures(IApprovalGateway gateway) : IApprovalGateway
    {
        private int count;

        public bool AreOn { get; set; }

        public int Count => Volatile.Read(ref count);

        public Guid NewId() => gateway.NewId();

        public Task<CommandResult> AskAsync(Guid id, ApprovalCommand command, CancellationToken cancellationToken)
        {
            if (!AreOn || command is not ApprovalCommand.Delegate { Automatic: true })
                return gateway.AskAsync(id, command, cancellationToken);
            Interlocked.Increment(ref count);
            throw new JournalOverloadedException("locked");
        }
    }

    /// <summary>Polls the condition, and signals a change as another node would, so that the cache is refreshed without waiting for its interval.</summary>
    private Task UntilAsync(Func<bool> condition) => Eventually.Async(() =>
    {
        node.Services.GetRequiredService<Reconciliation>().Raise(AccessCache.Signal);
        return condition();
    });
}
