using Approvals.Actors;
using Approvals.Actors.Changes;
using Approvals.Application.Journal;
using Approvals.Application.People;
using Approvals.Channels.People;
using Approvals.Domain.Principals;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.People;

/// <summary>The rights of people as one node knows them, with a store that a test can make unavailable.</summary>
public sealed class KnownPeopleTests : IAsyncLifetime
{
    private static readonly Principal Ann = Principal.User("ann@example.com");
    private static readonly Principal Security = Principal.Group("security");
    private static readonly DateTimeOffset Noon = new(2026, 1, 31, 12, 0, 0, TimeSpan.Zero);

    private readonly Store store = new();
    private readonly KnownPeople people;

    public KnownPeopleTests() => people = New(TimeSpan.FromHours(4));

    public Task InitializeAsync() => people.StartAsync(default);

    public async Task DisposeAsync()
    {
        await people.StopAsync(default);
        people.Dispose();
    }

    [Fact]
    public async Task Rights_of_a_credential_apply_before_they_are_written_and_while_the_database_is_down()
    {
        store.IsWritable = false;
        people.Record(Ann, Shows(1, Security));
        (await people.FindRightsAsync(Ann, default)).Groups.ShouldBe([Security]);
        people.WithoutLostGroups(Ann, [Security], Noon.AddSeconds(1)).ShouldBe([Security]);
        people.Record(Ann, Shows(2));
        (await people.FindRightsAsync(Ann, default)).Groups.ShouldBeEmpty();
        people.WithoutLostGroups(Ann, [Security], Noon.AddSeconds(1)).ShouldBeEmpty();

        store.IsWritable = true;
        await Eventually.Async(() => store.Kept.TryGetValue(Ann, out var rights) && rights.Groups.Count == 0, because: "it was not written once the database was back");
    }

    [Fact]
    public async Task Group_that_was_removed_on_another_node_is_read_from_the_database()
    {
        var lost = 0;
        using (people.Subscribe(Ann, () => lost++))
        {
            people.Record(Ann, Shows(1, Security));
            store.Change(Ann, Shows(2));
            await people.ReconcileAsync(default);
            people.WithoutLostGroups(Ann, [Security], Noon.AddSeconds(1)).ShouldBeEmpty();
            lost.ShouldBeGreaterThan(0);
        }

        var before = lost;
        people.Record(Ann, Shows(3, Security));
        lost.ShouldBe(before, "nobody watches any more");
        people.WithoutLostGroups(Ann, [Security], Noon.AddSeconds(1)).ShouldBe([Security], "the newest shows it again");
    }

    [Fact]
    public async Task Person_is_read_again_only_when_a_credential_shows_other_rights()
    {
        people.Record(Ann, Shows(1));
        await people.LoadAsync(Ann, default);
        store.Kept[Ann] = Shows(4);
        people.Record(Ann, Shows(2));
        await people.LoadAsync(Ann, default);
        people.WithoutLostGroups(Ann, [Security], Noon.AddSeconds(3)).ShouldBe([Security], "nothing was read");

        people.Record(Ann, Shows(3, Security));
        await people.LoadAsync(Ann, default);
        people.WithoutLostGroups(Ann, [Security], Noon.AddSeconds(3)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Older_credential_restores_no_group_and_renews_no_trust()
    {
        people.Record(Ann, Shows(2));
        people.Record(Ann, Shows(1, Security));
        (await people.FindRightsAsync(Ann, default)).Groups.ShouldBeEmpty();

        store.Kept[Ann] = Shows(3, Security);
        store.Age = TimeSpan.FromHours(5);
        people.Record(Ann, Shows(2));
        (await people.FindRightsAsync(Ann, default)).Groups.ShouldBeEmpty("the newest was last seen five hours ago, on another node");
        store.Age = TimeSpan.FromHours(3);
        (await people.FindRightsAsync(Ann, default)).Groups.ShouldBe([Security]);
    }

    [Fact]
    public async Task Session_that_is_renewed_after_its_person_was_signed_out_gives_no_rights_back()
    {
        store.Kept[Ann] = Shows(2);
        store.SignedOutAt = Noon.AddSeconds(2);
        people.Record(Ann, Shows(3, Security) with { IssuedAt = Noon.AddSeconds(1) });
        var rights = await people.FindRightsAsync(Ann, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((0, true));
        people.Record(Ann, Shows(4, Security));
        rights = await people.FindRightsAsync(Ann, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((1, false), "the person has signed in again");
    }

    [Fact]
    public async Task Token_without_groups_shows_that_a_role_was_lost_and_renews_no_trust_in_groups()
    {
        store.Kept[Ann] = Shows(1, Security);
        store.Age = TimeSpan.FromHours(5);
        people.Record(Ann, KnownRights.OnlyRoles(Roles.Approver, Noon.AddSeconds(2), isDated: true));
        var rights = await people.FindRightsAsync(Ann, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((0, false), "the groups were last seen five hours ago");
        store.Age = TimeSpan.FromHours(3);
        people.Record(Ann, KnownRights.OnlyRoles(Roles.Requester, Noon.AddSeconds(3), isDated: true));
        rights = await people.FindRightsAsync(Ann, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((1, true));
    }

    [Fact]
    public async Task Loss_of_a_role_stays_known_without_a_time_limit()
    {
        store.Kept[Ann] = Shows(1, Security) with { Roles = Roles.Requester };
        store.Age = TimeSpan.FromDays(400);
        (await people.FindRightsAsync(Ann, default)).HasLostRole.ShouldBeTrue();
        (await people.FindRightsAsync(Principal.User("nobody@example.com"), default)).ShouldBe(TrustedRights.Nothing);
    }

    [Fact]
    public async Task Many_people_are_all_written_in_batches_of_limited_size()
    {
        for (var i = 0; i < 3_000; i++)
            people.Record(Principal.User($"p{i}@example.com"), Shows(1, Security));
        await Eventually.Async(() => store.Kept.Count == 3_000);
        store.LargestBatch.ShouldBeLessThanOrEqualTo(1_000);
    }

    private KnownPeople New(TimeSpan trust) =>
        new(store, new MembershipOptions(trust), RoleGrants.None, new PendingSignals(), new BackgroundLoop(TimeProvider.System, NullLogger<BackgroundLoop>.Instance), TimeProvider.System);

    private static KnownRights Shows(int second, params Principal[] groups) => new(groups.ToHashSet(), Roles.Approver, Noon.AddSeconds(second), IsDated: true);

    private sealed class Store : IKnownPeopleStore
    {
        private readonly System.Collections.Concurrent.ConcurrentQueue<SeenPerson> changed = new();

        public System.Collections.Concurrent.ConcurrentDictionary<Principal, KnownRights> Kept { get; } = new();

        public bool IsWritable { get; set; } = true;

        public Task<long> CountAsync(Roles role, TimeSpan within, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<bool> IsKnownAsync(Principal name, CancellationToken cancellationToken) => throw new NotSupportedException();

        public TimeSpan Age { get; set; }

        public DateTimeOffset? SignedOutAt { get; set; }

        public int LargestBatch { get; private set; }

        public void Change(Principal person, KnownRights rights)
        {
            Kept[person] = rights;
            changed.Enqueue(new SeenPerson(person, rights));
        }

        public Task RecordAsync(IReadOnlyCollection<SeenPerson> seen, CancellationToken cancellationToken)
        {
            if (!IsWritable)
                throw new JournalUnavailableException("away", new TimeoutException());
            LargestBatch = Math.Max(LargestBatch, seen.Count);
            foreach (var one in seen)
                Kept.AddOrUpdate(one.Person, one.Rights, (_, known) => KnownRights.Newest(known, one.Rights));
            return Task.CompletedTask;
        }

        public Task<KnownPerson?> FindAsync(Principal person, CancellationToken cancellationToken) =>
            Task.FromResult(Kept.TryGetValue(person, out var rights) ? new KnownPerson(rights, Age, SignedOutAt) : null);

        public Task<ChangedPeople> ChangedAsync(DateTimeOffset? since, CancellationToken cancellationToken) =>
            Task.FromResult(new ChangedPeople([.. changed], Noon));
    }
}
