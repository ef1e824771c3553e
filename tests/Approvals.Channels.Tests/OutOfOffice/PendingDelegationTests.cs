using Approvals.Actors.Changes;
using Approvals.Actors.Gateway;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.OutOfOffice;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Reading;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.OutOfOffice;
using Approvals.Domain.People;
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

    private OutOfOfficeCache Cache => node.Services.GetRequiredService<OutOfOfficeCache>();

    public async Task InitializeAsync()
    {
        database = await Databases.NewAsync(provider);
        var options = new ChannelsOptions { Delivery = DeliveryNode.Patient };
        node = await DeliveryNode.StartAsync(database, options, [email], change: services =>
            services.AddSingleton<IApprovalGateway>(provider => gateway = new DelegationFailures(provider.GetRequiredService<ApprovalGateway>())));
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
        await node.Preferences.PutAsync(SomeRequests.Ann.Self, OutOfOfficeWithDelegate(SomeRequests.Bob), default);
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
        await node.Preferences.PutAsync(SomeRequests.Ann.Self, OutOfOfficeWithDelegate(SomeRequests.Bob), default);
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

    [Fact]
    public void OutOfOffice_set_during_a_refresh_of_the_cache_is_kept()
    {
        var outOfOffice = new OutOfOfficeCache();
        var before = outOfOffice.Changes;
        outOfOffice.Set(SomeRequests.Ann.Self, OutOfOfficeWithDelegate(SomeRequests.Bob).OutOfOffice);
        outOfOffice.Replace(new Dictionary<Principal, OutOfOfficePeriod>(), before);
        outOfOffice.DelegateOf(SomeRequests.Ann.Self, now).ShouldBe(SomeRequests.Bob.Self);
        outOfOffice.DelegateOf(SomeRequests.Ann.Self, now.AddDays(1)).ShouldBeNull();
        outOfOffice.Set(SomeRequests.Ann.Self, null);
        outOfOffice.IsEmpty.ShouldBeTrue();
    }

    [Fact]
    public void Refresh_of_the_cache_ends_a_period_although_somebody_else_has_set_one_meanwhile()
    {
        var outOfOffice = new OutOfOfficeCache();
        var (period, bob) = (OutOfOfficeWithDelegate(SomeRequests.Bob).OutOfOffice, new Person(Guid.NewGuid(), []));
        outOfOffice.Set(SomeRequests.Ann.Self, period, bob);
        var before = outOfOffice.Changes;
        outOfOffice.Set(Principal.User("carol"), period, bob);
        outOfOffice.Replace(new Dictionary<Principal, OutOfOfficePeriod>(), before);
        outOfOffice.DelegateOf(SomeRequests.Ann.Self, now).ShouldBeNull();
        outOfOffice.DelegateOf(Principal.User("carol"), now).ShouldBe(SomeRequests.Bob.Self);
        outOfOffice.PersonOf(SomeRequests.Bob.Self).ShouldBe(bob);
    }

    /// <summary>Asks Ann, as on a node that read who is out of office right before her change.</summary>
    private async Task<Guid> CreateUnawareAsync()
    {
        Cache.Set(SomeRequests.Ann.Self, null);
        var created = node.CreateAsync(SomeRequests.OfAnn("email"));
        while (!created.IsCompleted)
        {
            // Each change makes the node ignore what it is reading meanwhile.
            Cache.Set(SomeRequests.Ann.Self, null);
            await Task.Yield();
        }

        return await created;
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
        node.Services.GetRequiredService<Reconciliation>().Raise(OutOfOfficeCache.Name);
        return condition();
    });
}
