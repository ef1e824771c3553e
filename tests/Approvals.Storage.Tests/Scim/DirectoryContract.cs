using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Scim;

/// <summary>The people and groups of the company's directory, as both databases store them.</summary>
public abstract class DirectoryContract : JournalContract
{
    private static readonly DateTimeOffset Noon = new(2026, 1, 31, 12, 0, 0, TimeSpan.Zero);

    private IDirectoryUserStore Users => Services.GetRequiredService<IDirectoryUserStore>();

    private IDirectoryGroupStore Groups => Services.GetRequiredService<IDirectoryGroupStore>();

    private IPersonStore People => Services.GetRequiredService<IPersonStore>();

    [Fact]
    public async Task Person_is_found_by_id_name_and_the_id_of_the_directory()
    {
        var ann = await AddUserAsync("ann", "A1");
        await AddUserAsync("bob");
        (await Users.FindAsync(ann.Id, default)).ShouldBe(ann);
        (await Users.FindAsync(ann.Principal, default)).ShouldBe(ann);
        (await Users.FindAsync("A1", default)).ShouldBe([ann]);
        (await Users.FindAsync("a1", default)).ShouldBeEmpty();
        (await Users.FindAsync(Guid.NewGuid(), default)).ShouldBeNull();
        (await Users.FindAsync(Principal.User("carl"), default)).ShouldBeNull();
    }

    [Fact]
    public async Task Change_is_refused_when_another_came_first()
    {
        var ann = await AddUserAsync("ann");
        var left = (await Users.PutAsync(ann with { IsActive = false }, default)).Saved!;
        left.Version!.Value.ShouldBeGreaterThan(ann.Version!.Value);
        (await Users.PutAsync(ann with { Attributes = "{}" }, default)).Conflict.ShouldBe(DirectoryConflict.Changed);
        (await Users.DeleteAsync(ann, default)).ShouldBeFalse();
        (await Users.FindAsync(ann.Id, default)).ShouldBe(left);
        (await Users.DeleteAsync(left, default)).ShouldBeTrue();
        (await Users.PutAsync(left, default)).Conflict.ShouldBe(DirectoryConflict.Changed);
        (await Users.FindAsync(ann.Id, default)).ShouldBeNull();
    }

    [Fact]
    public async Task Person_returns_only_at_the_version_of_their_user_and_a_deletion_under_way_begins_again()
    {
        var read = await AddUserAsync("ann");
        var left = (await Users.PutAsync(read with { IsActive = false }, default)).Saved!;

        (await Users.PutAsync(read, default)).Conflict.ShouldBe(DirectoryConflict.Changed);
        (await People.FindAsync(read.Principal, default))!.IsActive.ShouldBeFalse();

        await Users.PutAsync(left with { IsActive = true }, default);
        (await Users.DeprovisionAsync(left, default)).Conflict.ShouldBe(DirectoryConflict.Changed);
        (await People.FindAsync(read.Principal, default))!.NamesNow.ShouldBe([read.Principal]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Person_leaves_and_is_signed_out_only_at_the_version_of_their_user_and_together_with_it(bool isDeleted)
    {
        var read = await AddUserAsync("ann");
        var changed = (await Users.PutAsync(read, default)).Saved!;

        (await LeaveAsync(read)).Conflict.ShouldBe(DirectoryConflict.Changed);
        var access = (await People.LoadAsync(new PersonQuery(read.Principal), default)).Value;
        (access.Person!.IsActive, access.Permissions is null, access.NameSignedOutAt is null).ShouldBe((true, true, true));

        (await LeaveAsync(changed)).SignedOut.ShouldBe([read.Principal]);
        access = (await People.LoadAsync(new PersonQuery(read.Principal), default)).Value;
        (access.Person!.IsActive, access.Person.NamesNow.Any()).ShouldBe((false, false));
        access.NameSignedOutAt.ShouldNotBeNull();
        ((await Users.FindAsync(read.Id, default))?.IsActive).ShouldBe(isDeleted ? null : false);

        Task<DirectoryWrite<DirectoryUser>> LeaveAsync(DirectoryUser user) => isDeleted ? Users.DeprovisionAsync(user, default) : Users.PutAsync(user with { IsActive = false }, default);
    }

    [Fact]
    public async Task Refused_user_records_no_name_and_a_repeated_create_keeps_its_person()
    {
        var ann = User("ann", "A1") with { PersonId = Guid.Empty };
        var bob = User("bob", null) with { PersonId = Guid.Empty };
        await Users.PutAsync(ann, default);
        (await Users.PutAsync(bob with { ExternalId = "A1" }, default)).Conflict.ShouldBe(DirectoryConflict.ExternalIdTaken);
        (await People.FindAsync(bob.Principal, default)).ShouldBeNull();

        var first = (await Users.PutAsync(bob, default)).Saved!;
        (await Users.PutAsync(bob, default)).Saved!.PersonId.ShouldBe(first.PersonId);
    }

    [Fact]
    public async Task Names_are_unique_and_so_are_the_ids_of_people()
    {
        var (ann, bob) = (await AddUserAsync("ann", "A1"), await AddUserAsync("bob", "B1"));
        (await Users.PutAsync(User("ann", "C1"), default)).Conflict.ShouldBe(DirectoryConflict.NameTaken);
        (await Users.PutAsync(User("carl", "A1"), default)).Conflict.ShouldBe(DirectoryConflict.ExternalIdTaken);
        (await Users.PutAsync(bob with { Principal = ann.Principal }, default)).Conflict.ShouldBe(DirectoryConflict.NameTaken);
        (await Users.PutAsync(bob with { ExternalId = ann.ExternalId }, default)).Conflict.ShouldBe(DirectoryConflict.ExternalIdTaken);
        await AddGroupAsync("sales", "G1");
        (await Groups.PutAsync(Group("sales", "G2"), MemberChange.None, default)).Conflict.ShouldBe(DirectoryConflict.NameTaken);
        await AddGroupAsync("legal", "G1");
        (await Groups.FindAsync("G1", default)).Count.ShouldBe(2);
    }

    [Fact]
    public async Task Lists_have_the_order_of_creation()
    {
        var people = new List<DirectoryUser>();
        for (var i = 0; i < 5; i++)
            people.Add(await AddUserAsync("person" + i));
        var page = await Users.PageAsync(1, 3, default);
        page.Total.ShouldBe(5);
        page.Items.ShouldBe(people[1..4]);
        (await Users.PageAsync(7, 3, default)).Items.ShouldBeEmpty();
        (await Users.AfterAsync(null, 2, default)).ShouldBe(people[..2]);
        (await Users.AfterAsync(people[3].Id, 2, default)).ShouldBe(people[4..]);
    }

    [Fact]
    public async Task Members_change_with_their_group()
    {
        var (ann, bob, carl) = (await AddUserAsync("ann"), await AddUserAsync("bob"), await AddUserAsync("carl"));
        var group = await AddGroupAsync("sales");
        group = await ChangeAsync(group, MemberChange.None.Add([ann.Id, bob.Id]));
        (await MembersAsync(group)).ShouldBe(["ann", "bob"], ignoreOrder: true);
        group = await ChangeAsync(group, MemberChange.None.Remove([ann.Id]).Add([carl.Id]));
        (await MembersAsync(group)).ShouldBe(["bob", "carl"], ignoreOrder: true);
        group = await ChangeAsync(group, MemberChange.ReplaceBy([ann.Id]).Add([bob.Id]).Remove([ann.Id]));
        (await MembersAsync(group)).ShouldBe(["bob"]);
        (await Groups.GroupsOfAsync([ann.Id, bob.Id], default)).ShouldHaveSingleItem().GroupName.ShouldBe("Sales");

        var stranger = Guid.NewGuid();
        var refused = await Groups.PutAsync(group, MemberChange.None.Add([ann.Id, stranger]), default);
        refused.Conflict.ShouldBe(DirectoryConflict.UnknownMembers);
        refused.UnknownMembers.ShouldBe([stranger]);
        (await MembersAsync(group)).ShouldBe(["bob"]);

        (await Users.DeleteAsync(bob, default)).ShouldBeTrue();
        (await MembersAsync(group)).ShouldBeEmpty();
        group = await ChangeAsync(group, MemberChange.None.Add([carl.Id]));
        (await Groups.DeleteAsync(group, default)).ShouldBeTrue();
        (await Groups.GroupsOfAsync([carl.Id], default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Changes_at_the_same_time_get_different_positions()
    {
        var group = await AddGroupAsync("sales");
        var users = await Task.WhenAll(Enumerable.Range(0, 20).Select(i => AddUserAsync("person" + i)));
        users.Select(user => user.Version).Distinct().Count().ShouldBe(users.Length);
        // Of changes of the same version one is accepted.
        var results = await Task.WhenAll(users.Select(user => Groups.PutAsync(group, MemberChange.None.Add([user.Id]), default)));
        results.Count(result => result.Saved is not null).ShouldBe(1);
        (await MembersAsync(group)).Count().ShouldBe(1);
    }

    private async Task<DirectoryUser> AddUserAsync(string name, string? externalId = null) => (await Users.PutAsync(User(name, externalId), default)).Saved!;

    private async Task<DirectoryGroup> AddGroupAsync(string name, string? externalId = null) => (await Groups.PutAsync(Group(name, externalId), MemberChange.None, default)).Saved!;

    private async Task<DirectoryGroup> ChangeAsync(DirectoryGroup group, MemberChange members) => (await Groups.PutAsync(group, members, default)).Saved!;

    private async Task<IEnumerable<string>> MembersAsync(DirectoryGroup group) => (await Groups.MembersAsync([group.Id], 100, default)).Select(member => member.UserName);

    private static DirectoryUser User(string name, string? externalId) => new()
    {
        Id = OrderedIds.Next(),
        Principal = Principal.User(name),
        ExternalId = externalId,
        PersonId = Guid.NewGuid(),
        IsActive = true,
        Attributes = $$"""{"userName":"{{name}}"}""",
        CreatedAt = Noon,
        ChangedAt = Noon,
        Version = null,
    };

    private static DirectoryGroup Group(string name, string? externalId) => new()
    {
        Id = OrderedIds.Next(),
        Principal = Principal.Group(name),
        ExternalId = externalId,
        DisplayName = char.ToUpperInvariant(name[0]) + name[1..],
        CreatedAt = Noon,
        ChangedAt = Noon,
        Version = null,
    };
}
