using System.Collections.Frozen;
using Approvals.Application.Access;
using Approvals.Application.Callers;
using Approvals.Application.Changes;
using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Application.Sessions;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Access;

/// <summary>Callers as several nodes on one database resolve them. A node refreshes only after its own writes, and when the test says so.</summary>
public abstract class CallerResolverContract : JournalContract
{
    private static readonly Principal Ann = Principal.User("ann@example.com");
    private static readonly DateTimeOffset Noon = new(2026, 1, 31, 12, 0, 0, TimeSpan.Zero);

    private IKnownPeopleStore Stored => Services.GetRequiredService<IKnownPeopleStore>();

    [Fact]
    public async Task New_permissions_are_committed_before_the_request_continues()
    {
        await using var node = await NodeAsync();
        await GroupsAsync(node, Token(1, "security"));
        (await Stored.FindAsync(Ann, default))!.Rights.Groups.ShouldBe([Principal.Group("security")]);

        await GroupsAsync(node, Token(2));
        (await Stored.FindAsync(Ann, default))!.Rights.Groups.ShouldBeEmpty();
        (await GroupsAsync(node, Token(1, "security"))).ShouldBeEmpty();
        (await Resolver(node).FindRightsAsync(Ann, default)).Groups.ShouldBeEmpty("an older credential restores no group");
    }

    [Fact]
    public async Task Group_that_another_node_revoked_is_lost_after_a_refresh_until_a_newer_credential_shows_it()
    {
        await using var one = await NodeAsync();
        await using var two = await NodeAsync();
        await GroupsAsync(two, Token(1, "security"));
        await GroupsAsync(one, Token(2));
        await two.GetRequiredService<AccessCache>().RefreshAsync();
        (await GroupsAsync(two, Token(1, "security"))).ShouldBeEmpty();

        await GroupsAsync(two, Token(3, "security"));
        (await GroupsAsync(two, Token(1, "security"))).ShouldBe(["security"]);
    }

    [Fact]
    public async Task Renewals_keep_the_cache_and_still_revoke_the_groups_of_credentials_before_them()
    {
        await using var node = await NodeAsync();
        await GroupsAsync(node, Token(1));
        var before = await Services.GetRequiredService<IAccessStore>().ReadTokensAsync(default);
        await GroupsAsync(node, Token(4));
        await node.GetRequiredService<CredentialRecorder>().FlushAsync();
        (await Stored.FindAsync(Ann, default))!.Rights.AsOf.ShouldBe(Noon.AddSeconds(4));
        (await Services.GetRequiredService<IAccessStore>().ReadTokensAsync(default)).ShouldBe(before);

        (await GroupsAsync(node, Token(1, "security"))).ShouldBeEmpty("it is from the same second as the cached credential");
        (await GroupsAsync(node, Token(3, "security"))).ShouldBeEmpty("it is newer than the cached credential");
        await GroupsAsync(node, Token(6));
        (await GroupsAsync(node, Token(5, "security"))).ShouldBeEmpty("it is older than a renewal that is not written yet");
    }

    [Fact]
    public async Task Renewal_does_not_undo_an_erasure()
    {
        await using var node = await NodeAsync();
        await GroupsAsync(node, Token(1));
        await GroupsAsync(node, Token(2));
        await Database.QueryAsync("DELETE FROM known_people");
        await node.GetRequiredService<CredentialRecorder>().FlushAsync();
        (await Stored.FindAsync(Ann, default)).ShouldBeNull();
    }

    [Fact]
    public async Task Only_the_newest_credential_with_groups_renews_the_trust_in_them()
    {
        await using var one = await NodeAsync();
        await GroupsAsync(one, Token(3, "security"));
        await Database.QueryAsync("UPDATE known_people SET seen_at = as_of");
        await using var two = await NodeAsync();
        await GroupsAsync(two, Token(2, "security"));
        await GroupsAsync(two, Token(4) with { ShownGroups = ShownGroups.LeftOut });
        var rights = await Resolver(two).FindRightsAsync(Ann, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((0, false));

        await GroupsAsync(two, Token(5, "security"));
        (await Resolver(two).FindRightsAsync(Ann, default)).Groups.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Lost_role_stays_lost_without_a_time_limit()
    {
        await using var node = await NodeAsync();
        await GroupsAsync(node, Token(1, "security"));
        await GroupsAsync(node, Token(2) with { Roles = Roles.Requester, ShownGroups = ShownGroups.LeftOut });
        var rights = await Resolver(node).FindRightsAsync(Ann, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((1, true));

        await Database.QueryAsync("UPDATE known_people SET seen_at = as_of");
        (await Resolver(node).FindRightsAsync(Ann, default)).HasLostRole.ShouldBeTrue();
        (await Resolver(node).FindRightsAsync(Principal.User("nobody@example.com"), default)).ShouldBe(TrustedRights.Nothing);
    }

    [Fact]
    public async Task Session_that_is_renewed_after_a_sign_out_restores_no_permissions()
    {
        await using var one = await NodeAsync();
        await using var two = await NodeAsync();
        var until = await one.GetRequiredService<SignOuts>().SignOutAsync(Ann, key: null, default);
        await Resolver(two).RecordAsync(Token(0, "security") with { AsOf = until.AddSeconds(2), SessionId = Guid.CreateVersion7(Noon) });
        var rights = await Resolver(two).FindRightsAsync(Ann, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((0, true));

        await GroupsAsync(two, Token(0, "security") with { AsOf = until.AddSeconds(4) });
        rights = await Resolver(two).FindRightsAsync(Ann, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((1, false), "the user has signed in again");
    }

    [Fact]
    public async Task Concurrent_new_users_are_all_recorded()
    {
        await using var node = await NodeAsync();
        await Task.WhenAll(Enumerable.Range(0, 1_500).Select(number =>
            node.GetRequiredService<CredentialRecorder>().CommitAsync(Principal.User($"p{number}"), new KnownRights(new HashSet<Principal>(), Roles.Approver, Noon, IsDated: true))));
        (await Stored.CountAsync(Roles.Approver, TimeSpan.FromDays(1), default)).ShouldBe(1_500);
    }

    [Fact]
    public async Task Directory_groups_replace_those_of_the_credential_and_follow_every_change()
    {
        const string ObjectId = "8AA1A0C0-c4c3-4bc0-b4a5-2ef676900159";
        await using var node = await NodeAsync();
        var (user, groups) = (await ProvisionAsync(), Services.GetRequiredService<IDirectoryGroupStore>());
        (await CurrentAsync()).ShouldBeEmpty("the directory knows the user, who is in no group");

        var sales = (await groups.PutAsync(Sales() with { ExternalId = ObjectId }, MemberChange.None.Add([user.Id]), default)).Saved!;
        (await CurrentAsync()).ShouldBe(["8aa1a0c0-c4c3-4bc0-b4a5-2ef676900159", "sales"]);
        sales = (await groups.PutAsync(sales with { Principal = Principal.Group("sellers"), ExternalId = "not\na uuid" }, MemberChange.None, default)).Saved!;
        (await CurrentAsync()).ShouldBe(["sellers"]);
        sales = (await groups.PutAsync(sales, MemberChange.None.Remove([user.Id]), default)).Saved!;
        (await CurrentAsync()).ShouldBeEmpty();
        sales = (await groups.PutAsync(sales, MemberChange.None.Add([user.Id]), default)).Saved!;
        (await CurrentAsync()).ShouldBe(["sellers"]);
        await groups.DeleteAsync(sales, default);
        (await CurrentAsync()).ShouldBeEmpty();
        await Services.GetRequiredService<IDirectoryUserStore>().DeleteAsync(user, default);
        (await CurrentAsync()).ShouldBe(["claimed"], "the directory does not know the user");

        async Task<IEnumerable<string>> CurrentAsync()
        {
            await node.GetRequiredService<AccessCache>().RefreshAsync();
            return await GroupsAsync(node, Token(1, "claimed"));
        }
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task Credentials_decide_the_groups_without_a_directory_and_during_its_first_sync(bool isUsed, bool decidesGroups)
    {
        await using var node = await NodeAsync(new DirectoryOptions(isUsed, decidesGroups));
        await ProvisionAsync();
        (await GroupsAsync(node, Token(1, "claimed"))).ShouldBe(["claimed"]);
    }

    [Fact]
    public async Task Permissions_for_allowances_and_named_votes_never_come_from_the_cache()
    {
        await using var node = await NodeAsync();
        var (user, groups) = (await ProvisionAsync(), Services.GetRequiredService<IDirectoryGroupStore>());
        await GroupsAsync(node, Token(1));
        await GroupsAsync(node, Token(1));
        await groups.PutAsync(Sales(), MemberChange.None.Add([user.Id]), default);

        (await GroupsAsync(node, Token(1))).ShouldBeEmpty("the cache is stale");
        (await Resolver(node).FindNewestAsync(Ann, default))!.Groups.ShouldBe([Principal.Group("sales")]);
        (await Resolver(node).FindRightsAsync(Ann, default)).Groups.ShouldBe([Principal.Group("sales")]);
    }

    [Fact]
    public async Task Newer_credential_revokes_a_group_under_the_other_names_of_the_person()
    {
        await using var node = await NodeAsync();
        var older = SignedIn(Token(1, "security"), "1");
        await GroupsAsync(node, older);
        await GroupsAsync(node, SignedIn(Token(2) with { Self = Principal.User("ann") }, "1"));
        (await GroupsAsync(node, older)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Next_holder_of_a_name_gets_no_groups_from_credentials_of_the_previous_holder()
    {
        await using var node = await NodeAsync();
        var previous = SignedIn(Token(1, "security"), "1");
        await GroupsAsync(node, previous);
        await Resolver(node).RecordAsync(SignedIn(Token(2, "sales"), "2"));
        await GroupsAsync(node, Token(3, "security"));
        (await Resolver(node).FindRightsAsync(Ann, default)).Groups.ShouldBe([Principal.Group("sales")]);
        (await GroupsAsync(node, previous)).ShouldBe(["security"]);
    }

    [Fact]
    public async Task Sign_out_also_applies_to_a_name_that_the_person_gains_later()
    {
        await using var node = await NodeAsync();
        await GroupsAsync(node, SignedIn(Token(1, "security"), "1"));
        var until = await node.GetRequiredService<SignOuts>().SignOutAsync(Ann, key: null, default);
        var renewed = Token(0, "security") with { Self = Principal.User("ann"), AsOf = until.AddSeconds(2), SessionId = Guid.CreateVersion7(Noon) };
        await Resolver(node).RecordAsync(SignedIn(renewed, "1"));
        var rights = await Resolver(node).FindRightsAsync(renewed.Self, default);
        (rights.Groups.Count, rights.HasLostRole).ShouldBe((0, true));
    }

    private static Credential SignedIn(Credential credential, string subject) =>
        credential with { Shown = new ShownPerson { Issuer = "https://id.example.com", Subject = subject, Name = credential.Self, AsOf = credential.AsOf } };

    private static CallerResolver Resolver(IServiceProvider node) => node.GetRequiredService<CallerResolver>();

    private static Credential Token(int second, params string[] groups) => new(Ann, groups.Select(Principal.Group).ToFrozenSet(), Roles.Approver) { AsOf = Noon.AddSeconds(second) };

    private static async Task<IEnumerable<string>> GroupsAsync(IServiceProvider node, Credential credential) =>
        (await Resolver(node).ResolveAsync(credential, default)).Caller.ShouldNotBeNull().Groups.Select(group => group.Name).Order(StringComparer.Ordinal);

    private static DirectoryGroup Sales() =>
        new() { Id = Guid.CreateVersion7(), Principal = Principal.Group("sales"), ExternalId = null, DisplayName = "Sales", CreatedAt = Noon, ChangedAt = Noon, Version = null };

    private async Task<DirectoryUser> ProvisionAsync() => (await Services.GetRequiredService<IDirectoryUserStore>().PutAsync(
        new DirectoryUser
        {
            Id = Guid.CreateVersion7(),
            Principal = Ann,
            ExternalId = null,
            PersonId = Guid.Empty,
            IsActive = true,
            Attributes = "{}",
            CreatedAt = Noon,
            ChangedAt = Noon,
            Version = null,
        },
        default)).Saved!;

    private async Task<ServiceProvider> NodeAsync(DirectoryOptions? directory = null)
    {
        var services = new ServiceCollection().AddLogging().AddSingleton(TimeProvider.System).AddSingleton(TestTimeLimits.High)
            .AddSingleton<IReconcileSignals>(new MemoryAccessStore()).AddSingleton(directory ?? new DirectoryOptions(IsUsed: true));
        Type[] stores = [typeof(IAccessStore), typeof(IPersonStore), typeof(IKnownPeopleStore), typeof(IApiKeyStore), typeof(ISessionStore), typeof(IEndedSessionStore)];
        foreach (var store in stores)
            services.AddSingleton(store, Services.GetRequiredService(store));
        services.AddSingleton(Services.GetRequiredService<IKeyCreators>());
        var node = services.AddCallers().BuildServiceProvider();
        await node.GetRequiredService<AccessCache>().RefreshAsync();
        return node;
    }
}
