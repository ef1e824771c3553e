using Approvals.Application.Access;
using Approvals.Application.Accounts;
using Approvals.Application.Callers;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Application.Sessions;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Access;

/// <summary>The membership reader over local accounts, SCIM and remembered credentials.</summary>
public abstract class MembershipContract : JournalContract
{
    private static readonly Principal Security = Principal.Group("security");
    private static readonly Principal Sales = Principal.Group("sales");
    private static readonly Guid ExternalId = Guid.Parse("0199a0b0-aaaa-7000-8000-00000000000b");

    private MemberWrites Writes => new(Services);

    [Theory]
    [InlineData(true, true, "ann ivy sam sue tia tom", "ann ivy sam tia tom")]
    [InlineData(true, false, "ann ivy sid tia tom", "ann ivy sam tia tom")]
    [InlineData(false, true, "lea sam sue tia tom", "lea sam tia tom")]
    public async Task Members_have_the_groups_that_a_vote_would_use(bool hasAccounts, bool hasDirectory, string members, string approvers)
    {
        await SeedAsync();
        var rules = Rules(hasAccounts, hasDirectory);
        var reader = Reader(rules);

        var listed = await reader.ListMembersAsync(Security, after: null, 100, default);

        NamesOf(listed).ShouldBe(members);
        NamesOf((await reader.FindAllMembersAsync(Security, listed.Count, default))!).ShouldBe(members);
        (await reader.FindAllMembersAsync(Security, listed.Count - 1, default)).ShouldBeNull();
        (await reader.FindGroupAsync(Security, default))!.MemberCount.ShouldBe(listed.Count);
        NamesOf((await reader.FindAllMembersAsync(null, approvers.Split(' ').Length, default))!).ShouldBe(approvers);
        foreach (var name in "ann dan lea out sam sid sol sue tia tom".Split(' ').Select(Principal.User))
        {
            var access = await Services.GetRequiredService<IPersonStore>().LoadAsync(new PersonQuery(name), default);
            rules.TrustedRightsOf(name, access.Value).Groups.Contains(Security).ShouldBe(listed.Any(one => one.Name == name), name.Text);
        }
    }

    [Fact]
    public async Task Member_has_names_a_source_and_the_state_of_its_permissions()
    {
        await SeedAsync();
        var names = "ann ivy sue tia@example.com tom dan sol out nobody".Split(' ').Select(Principal.User).ToList();

        var found = await Reader(Rules(trust: TimeSpan.Zero)).FindAsync(names, default);

        found.Values.Select(Described).ShouldBe(
            [
                "ann Local approves trusted", "ivy Local invited", "sue Scim approves", "tia@example.com Sso approves stale",
                "tom Token approves stale",
            ],
            ignoreOrder: true);
        var tia = found[Principal.User("tia@example.com")];
        tia.DisplayName.ShouldBe("Tia Rossi");
        tia.Names.Select(name => name.Name).ShouldBe(["tia", "tia@example.com"], ignoreOrder: true);
        Described((await Reader(Rules()).FindAsync([tia.Name], default))[tia.Name]).ShouldBe("tia@example.com Sso approves trusted");
    }

    [Theory]
    [InlineData("group:security", "ann ivy sam sue tia tom")]
    [InlineData("group:sal*", "ann ivy lea sam sid tia tom")]
    [InlineData("user:sue", "ann ivy sam sue tia tom")]
    [InlineData("*", "ann ivy lea sam sid sue tia tom")]
    public async Task Any_approver_includes_the_users_whom_the_settings_grant_the_role(string grant, string approvers)
    {
        await SeedAsync();
        PrincipalPattern.TryParse(grant, out var pattern).ShouldBeTrue();
        var reader = Reader(Rules(grants: new RoleGrants([(pattern, Roles.Approver)])));

        NamesOf(await reader.ListMembersAsync(null, after: null, 100, default)).ShouldBe(approvers);
    }

    [Fact]
    public async Task Groups_and_people_can_be_paged_searched_and_counted()
    {
        await SeedAsync();
        var reader = Reader(Rules());
        var alias = Principal.Group(ExternalId.ToString());

        (await reader.ListGroupsAsync("", after: null, 10, default)).ShouldBe(
        [
            new KnownGroup(Principal.Group("empty"), GroupSource.Scim, 0), new KnownGroup(Principal.Group("ops"), GroupSource.Token, 1),
            new KnownGroup(Sales, GroupSource.Scim, 2), new KnownGroup(Security, GroupSource.Scim, 6),
        ]);
        (await reader.ListGroupsAsync("S", Sales, 10, default)).ShouldHaveSingleItem().Name.ShouldBe(Security);
        (await reader.ListGroupsAsync("%", after: null, 10, default)).ShouldBeEmpty();
        (await reader.ListGroupsAsync("\0", after: null, 10, default)).ShouldBeEmpty();
        (await reader.FindGroupAsync(alias, default))!.Name.ShouldBe(Security);
        NamesOf(await reader.ListMembersAsync(alias, after: null, 10, default)).ShouldBe("sam sue");
        NamesOf(await reader.ListMembersAsync(Security, Principal.User("ivy"), 2, default)).ShouldBe("sam sue");

        NamesOf(await reader.SearchPeopleAsync("S", 10, default)).ShouldBe("sam sid sue");
        NamesOf(await reader.SearchPeopleAsync("ross", 10, default)).ShouldBe("tia");
        (await reader.IsKnownAsync(Principal.User("dan"), default)).ShouldBeTrue();
        (await reader.IsKnownAsync(Principal.Group("secur"), default)).ShouldBeFalse();

        (await reader.CountApproversAsync([Security, Sales, Principal.User("tia@example.com")], 10, default)).ShouldBe(5);
        (await reader.CountApproversAsync([], 10, default)).ShouldBe(4);
        (await reader.CountApproversAsync([], 2, default)).ShouldBe(2);
    }

    [Fact]
    public async Task Scim_group_of_5000_is_recognized_as_too_large_without_loading_it()
    {
        var group = await Writes.AddDirectoryGroupAsync(Security, []);
        var isPostgres = Database is not Support.SqliteFile;
        var now = isPostgres ? "now()" : "0";
        var id = isPostgres ? "CAST(id AS uuid)" : "id";
        var users = "WITH RECURSIVE numbers (n) AS (SELECT 10001 UNION ALL SELECT n + 1 FROM numbers WHERE n < 15000) "
            + "SELECT '00000000-0000-7000-8000-0000000' || n AS id, 'user:u' || n AS name FROM numbers";
        await Database.QueryAsync(
            $"""
            INSERT INTO people (id, changed_at) SELECT {id}, {now} FROM ({users}) users;
            INSERT INTO person_names (name, since, person_id) SELECT name, {now}, {id} FROM ({users}) users;
            INSERT INTO directory_users (id, name, person_id, is_active, attributes, created_at, changed_at, version)
            SELECT {id}, name, {id}, true, '', {now}, {now}, 1 FROM ({users}) users;
            INSERT INTO directory_members (group_id, user_id, version) SELECT {Database.Literal(group.Id)}, {id}, 1 FROM ({users}) users;
            ANALYZE
            """);
        var store = new CountingStore(Services.GetRequiredService<IMembershipStore>());
        var reader = new MembershipReader(store, Services.GetRequiredService<IKnownPeopleStore>(), Rules());

        (await reader.FindAllMembersAsync(Security, 50, default)).ShouldBeNull();

        store.Rows.ShouldBe(51);
        (await reader.FindGroupAsync(Security, default))!.MemberCount.ShouldBe(5000);
        NamesOf(await reader.ListMembersAsync(Security, Principal.User("u14998"), 50, default)).ShouldBe("u14999 u15000");
    }

    /// <summary>Gives most users two sources that disagree about the group <c>security</c>.</summary>
    private async Task SeedAsync()
    {
        await Writes.JoinAsync("ann", Roles.Approver, Security);
        await Writes.InviteAsync("ivy", Roles.Approver, Security);
        await Writes.JoinAsync("dan", Roles.Approver, Security);
        await Services.GetRequiredService<ILocalAccountStore>().DeactivateAsync(Principal.User("dan"), Some.Operator.Self, default);
        await Writes.JoinAsync("lea", Roles.Requester, Sales);
        await Writes.ShowAsync(new UserKey(Principal.User("lea"), await PersonOfAsync("lea")), Roles.Approver, Security);

        var sam = await Writes.ProvisionAsync("sam");
        var sid = await Writes.ProvisionAsync("sid");
        var sue = await Writes.ProvisionAsync("sue");
        var sol = await Writes.ProvisionAsync("sol");
        await Writes.AddDirectoryGroupAsync(Security, [sam, sue, sol], ExternalId.ToString().ToUpperInvariant());
        await Writes.AddDirectoryGroupAsync(Sales, [sid]);
        await Writes.AddDirectoryGroupAsync(Principal.Group("empty"), []);
        await Writes.ShowAsync(new UserKey(sam.Principal, sam.PersonId), Roles.Approver);
        await Writes.ShowAsync(new UserKey(sid.Principal, sid.PersonId), Roles.Requester, Security);
        var users = Services.GetRequiredService<IDirectoryUserStore>();
        await users.PutAsync((await users.FindAsync(sol.Id, default))! with { IsActive = false }, default);

        var tia = new ShownPerson
        {
            Issuer = "https://id.example.com",
            Subject = "1",
            Name = Principal.User("tia"),
            Addresses = [Principal.User("tia@example.com")],
            DisplayName = "Tia Rossi",
        };
        var person = (await Services.GetRequiredService<IPersonStore>().RecordAsync(tia, known: null, default))[0];
        await Writes.ShowAsync(new UserKey(tia.Name, person.Id), Roles.Approver, Security);
        await Writes.ShowAsync(Principal.User("tom"), Roles.Approver, Security, Principal.Group("ops"));
        await Writes.ShowAsync(Principal.User("out"), Roles.Approver, Security);
        await Services.GetRequiredService<IEndedSessionStore>().SignOutAsync(SignOuts.DigestOf(Principal.User("out")), null, default);
    }

    private async Task<Guid> PersonOfAsync(string name) =>
        (await Services.GetRequiredService<IPersonStore>().LoadAsync(new PersonQuery(Principal.User(name)), default)).Value.Person!.Id;

    private static PermissionRules Rules(
        bool hasAccounts = true, bool hasDirectory = true, TimeSpan? trust = null, RoleGrants? grants = null)
    {
        var options = new AccessOptions { LocalAccounts = hasAccounts, MembershipTrust = trust ?? AccessOptions.DefaultMembershipTrust };
        return new PermissionRules(grants ?? RoleGrants.None, new DirectoryOptions(hasDirectory), options, TimeProvider.System);
    }

    private MembershipReader Reader(PermissionRules rules) =>
        new(Services.GetRequiredService<IMembershipStore>(), Services.GetRequiredService<IKnownPeopleStore>(), rules);

    private static string NamesOf(IEnumerable<Member> members) => string.Join(' ', members.Select(member => member.Name.Name));

    private static string Described(Member member) => $"{member.Name.Name} {member.Source}"
        + (member.CanApprove ? " approves" : "") + (member.IsTrustedApprover ? " trusted" : "")
        + (member.IsStale ? " stale" : "") + (member.IsInvited ? " invited" : "");

    /// <summary>Counts the users whom the reader gets from the database.</summary>
    private sealed class CountingStore(IMembershipStore store) : IMembershipStore
    {
        public int Rows { get; private set; }

        public Task<IReadOnlyList<Principal>> ListNamesAsync(
            MembershipSources sources, Principal? group, Principal? after, int limit, CancellationToken cancellationToken) =>
            CountAsync(store.ListNamesAsync(sources, group, after, limit, cancellationToken));

        public Task<IReadOnlyList<Principal>> TakeNamesAsync(
            MembershipSources sources, Principal? group, int limit, CancellationToken cancellationToken) =>
            CountAsync(store.TakeNamesAsync(sources, group, limit, cancellationToken));

        public Task<IReadOnlyList<Principal>> SearchNamesAsync(string prefix, int limit, CancellationToken cancellationToken) =>
            CountAsync(store.SearchNamesAsync(prefix, limit, cancellationToken));

        public Task<IReadOnlyList<StoredMember>> LoadAsync(IReadOnlyCollection<Principal> names, CancellationToken cancellationToken) =>
            CountAsync(store.LoadAsync(names, cancellationToken));

        public Task<IReadOnlyList<KnownGroup>> ListGroupsAsync(
            MembershipSources sources, string prefix, Principal? after, int limit, CancellationToken cancellationToken) =>
            store.ListGroupsAsync(sources, prefix, after, limit, cancellationToken);

        public Task<Principal?> FindDirectoryGroupAsync(Guid externalId, CancellationToken cancellationToken) =>
            store.FindDirectoryGroupAsync(externalId, cancellationToken);

        private async Task<IReadOnlyList<T>> CountAsync<T>(Task<IReadOnlyList<T>> query)
        {
            var rows = await query;
            Rows += rows.Count;
            return rows;
        }
    }
}
