using Approvals.Application.Changes;
using Approvals.Application.Scim;
using Approvals.Domain.Principals;

namespace Approvals.Application.Tests.Scim;

public sealed class DirectoryGroupsTests : IDirectoryChanges, IReconcileSignals
{
    private static readonly (Guid User, Guid Person) Ann = (Guid.NewGuid(), Guid.NewGuid());
    private static readonly (Guid User, Guid Person) Bob = (Guid.NewGuid(), Guid.NewGuid());
    private static readonly Guid Sales = Guid.NewGuid();
    private static readonly Guid Legal = Guid.NewGuid();

    private readonly Queue<DirectoryChanges> changes = new();
    private readonly List<long?> asked = [];
    private readonly FakeTime time = new();
    private readonly DirectoryGroups groups;
    private int signals;

    public DirectoryGroupsTests() => groups = new(this, new DirectoryOptions(IsUsed: true), this, time);

    [Fact]
    public async Task Person_has_the_groups_of_the_directory()
    {
        Next(users: [Ann, Bob], named: [(Sales, "sales", null), (Legal, "legal", null)], members: [(Sales, Ann.User, true), (Legal, Ann.User, true)]);
        await groups.LoadAsync();
        GroupsOf(Ann).ShouldBe(["legal", "sales"]);
        GroupsOf(Bob).ShouldBeEmpty("the directory knows Bob, and puts him into no group");
        groups.Of(Guid.NewGuid()).ShouldBeNull();

        Next(members: [(Sales, Ann.User, false), (Sales, Bob.User, true)]);
        await groups.OnChangedAsync();
        GroupsOf(Ann).ShouldBe(["legal"]);
        GroupsOf(Bob).ShouldBe(["sales"]);
        signals.ShouldBe(1);
        string.Join(',', asked).ShouldBe(",1");
    }

    [Fact]
    public async Task Group_counts_under_its_name_of_now_and_under_a_uuid_of_the_directory()
    {
        const string Id = "8AA1A0C0-c4c3-4bc0-b4a5-2ef676900159";
        // The group can come after its members, because it was created while they were read.
        Next(users: [Ann], members: [(Sales, Ann.User, true)]);
        await groups.LoadAsync();
        GroupsOf(Ann).ShouldBeEmpty();
        Next(named: [(Sales, "sales", Id)]);
        await groups.RefreshAsync();
        GroupsOf(Ann).ShouldBe(["8aa1a0c0-c4c3-4bc0-b4a5-2ef676900159", "sales"]);
        Next(named: [(Sales, "sellers", "not-a-uuid")]);
        await groups.RefreshAsync();
        GroupsOf(Ann).ShouldBe(["sellers"]);
        Next(deleted: [Sales]);
        await groups.RefreshAsync();
        GroupsOf(Ann).ShouldBeEmpty();
    }

    [Fact]
    public async Task Deleted_person_is_not_known_any_more()
    {
        Next(users: [Ann], named: [(Sales, "sales", null)], members: [(Sales, Ann.User, true)]);
        await groups.LoadAsync();
        Next(deleted: [Ann.User]);
        await groups.RefreshAsync();
        groups.Of(Ann.Person).ShouldBeNull();
        // Somebody who comes back under another id has only the groups of that.
        var again = (Guid.NewGuid(), Ann.Person);
        Next(users: [again]);
        await groups.RefreshAsync();
        GroupsOf(Ann).ShouldBeEmpty();
    }

    [Fact]
    public async Task Only_those_are_notified_whose_groups_changed()
    {
        Next(users: [Ann, Bob], named: [(Sales, "sales", null)]);
        await groups.LoadAsync();
        var (ann, bob) = (0, 0);
        using var first = groups.Subscribe(Ann.Person, () => ann++);
        var second = groups.Subscribe(Bob.Person, () => bob++);
        Next(members: [(Sales, Ann.User, true)]);
        await groups.RefreshAsync();
        (ann, bob).ShouldBe((1, 0));
        Next(members: [(Sales, Ann.User, true)]);
        await groups.RefreshAsync();
        (ann, bob).ShouldBe((1, 0), "a change that is read twice is one");
        Next(named: [(Sales, "sellers", null)]);
        await groups.RefreshAsync();
        (ann, bob).ShouldBe((2, 1));
        second.Dispose();
        Next(members: [(Sales, Bob.User, true)]);
        await groups.RefreshAsync();
        (ann, bob).ShouldBe((2, 1));
    }

    [Fact]
    public async Task Everything_is_read_again_after_a_long_pause()
    {
        Next(users: [Ann], named: [(Sales, "sales", null)], members: [(Sales, Ann.User, true)]);
        await groups.LoadAsync();
        time.Passed = TimeSpan.FromDays(2);
        Next(users: [Ann]);
        await groups.RefreshAsync();
        string.Join(',', asked).ShouldBe(",");
        GroupsOf(Ann).ShouldBeEmpty();
    }

    [Fact]
    public async Task Everything_is_read_again_when_the_database_has_lost_commits()
    {
        Next(users: [Ann], named: [(Sales, "sales", null)], members: [(Sales, Ann.User, true)]);
        await groups.LoadAsync();
        changes.Enqueue(new DirectoryChanges(0));
        Next(users: [Ann]);
        await groups.RefreshAsync();
        GroupsOf(Ann).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task Tokens_decide_the_groups_without_a_directory_and_while_it_is_filled(bool isUsed, bool decidesGroups)
    {
        var other = new DirectoryGroups(this, new DirectoryOptions(isUsed, decidesGroups), this, time);
        Next(users: [Ann], named: [(Sales, "sales", null)], members: [(Sales, Ann.User, true)]);
        await other.LoadAsync();
        other.Of(Ann.Person).ShouldBeNull();
    }

    Task<DirectoryChanges> IDirectoryChanges.ReadAsync(long? since, CancellationToken cancellationToken)
    {
        asked.Add(since);
        return Task.FromResult(changes.Dequeue());
    }

    void IReconcileSignals.OnChanged(string name) => signals++;

    private IEnumerable<string> GroupsOf((Guid User, Guid Person) one) => groups.Of(one.Person)!.Select(group => group.Name).Order(StringComparer.Ordinal);

    private void Next(
        (Guid, Guid)[]? users = null, (Guid Id, string Name, string? ExternalId)[]? named = null, (Guid, Guid, bool)[]? members = null, Guid[]? deleted = null) =>
        changes.Enqueue(new DirectoryChanges(asked.Count + 1)
        {
            Users = users ?? [],
            Groups = [.. (named ?? []).Select(group => (group.Id, Principal.Group(group.Name), group.ExternalId))],
            Members = members ?? [],
            Deleted = deleted ?? [],
        });

    private sealed class FakeTime : TimeProvider
    {
        public TimeSpan Passed { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Passed.Ticks;
    }
}
