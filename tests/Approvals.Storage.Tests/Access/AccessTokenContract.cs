using Approvals.Application.Access;
using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Scim;
using Approvals.Application.Sessions;
using Approvals.Domain.People;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Access;

/// <summary>The triggers that replace access tokens. The changes are plain SQL, as an operator or an older node would send them.</summary>
public abstract class AccessTokenContract : JournalContract
{
    private static readonly Principal Ann = Principal.User("ann");
    private static readonly Principal Bob = Principal.User("bob");
    private static readonly DateTimeOffset FarAway = new(2090, 1, 31, 9, 30, 0, TimeSpan.Zero);

    private IAccessStore Store => Services.GetRequiredService<IAccessStore>();

    [Fact]
    public async Task Change_of_permissions_replaces_the_token_of_its_scope_only()
    {
        await FillAsync();
        (string Sql, AccessScope Scope)[] changes =
        [
            ("UPDATE people SET left_at = changed_at", AccessScope.People),
            ("UPDATE person_names SET until = since", AccessScope.People),
            ("UPDATE person_subjects SET subject = 'other'", AccessScope.People),
            ("INSERT INTO person_logins SELECT 'user:login', person_id, since FROM person_names LIMIT 1", AccessScope.People),
            ("UPDATE person_logins SET login = 'user:other'", AccessScope.People),
            ("DELETE FROM person_logins", AccessScope.People),
            ("UPDATE directory_users SET person_id = id", AccessScope.People),
            ("UPDATE directory_groups SET name = 'group:other'", AccessScope.People),
            ("UPDATE directory_groups SET external_id = 'other'", AccessScope.People),
            ("UPDATE directory_members SET removed_at = (SELECT created_at FROM directory_groups)", AccessScope.People),
            ("UPDATE user_preferences SET away_until = NULL", AccessScope.People),
            ("UPDATE known_people SET roles = 0", AccessScope.People),
            ("UPDATE known_people SET groups = (SELECT roles FROM api_keys)", AccessScope.People),
            ("INSERT INTO signed_out_people (person_digest, signed_out_at) SELECT 'digest', seen_at FROM known_people", AccessScope.People),
            ("UPDATE signed_out_people SET signed_out_at = (SELECT expires_at FROM sessions)", AccessScope.People),
            ("UPDATE sessions SET ticket = 'renewed'", AccessScope.Sessions),
            ("INSERT INTO ended_sessions (id, ended_at) SELECT id, used_at FROM sessions", AccessScope.Sessions),
            ("UPDATE api_keys SET roles = groups", AccessScope.Keys),
            ("UPDATE api_keys SET expires_at = created_at", AccessScope.Keys),
            ("UPDATE api_keys SET calls_per_hour = 1", AccessScope.Keys),
            ("UPDATE api_keys SET revoked_at = created_at", AccessScope.Keys),
            ("DELETE FROM api_keys", AccessScope.Keys),
            ("DELETE FROM sessions", AccessScope.Sessions),
            ("DELETE FROM ended_sessions", AccessScope.Sessions),
            .. "signed_out_people known_people user_preferences directory_members directory_groups directory_users person_subjects person_names people".Split(' ')
                .Select(table => ("DELETE FROM " + table, AccessScope.People)),
        ];
        foreach (var (sql, scope) in changes)
            (await ChangedByAsync(sql)).ShouldBe([scope], sql);
    }

    [Fact]
    public async Task Bookkeeping_replaces_no_token()
    {
        await FillAsync();
        string[] changes =
        [
            "UPDATE api_keys SET last_used_at = created_at",
            "UPDATE sessions SET used_at = expires_at",
            "UPDATE known_people SET seen_at = as_of, as_of = seen_at, issued_at = seen_at",
            "UPDATE people SET display_name = 'Ann', changed_at = (SELECT expires_at FROM sessions)",
            "UPDATE directory_users SET attributes = '{ }', version = version + 100",
            "UPDATE directory_groups SET display_name = 'Other', version = version + 100",
            "UPDATE api_keys SET roles = roles",
        ];
        foreach (var sql in changes)
            (await ChangedByAsync(sql)).ShouldBeEmpty(sql);
    }

    [Fact]
    public async Task Loads_return_the_token_of_their_scope()
    {
        await FillAsync();
        var tokens = await Store.ReadTokensAsync(default);
        (await Services.GetRequiredService<IPersonStore>().LoadAsync(new PersonQuery(Bob), default)).Token.ShouldBe(tokens[AccessScope.People]);
        (await Store.LoadOutOfOfficeAsync(approversOnly: true, default)).Token.ShouldBe(tokens[AccessScope.People]);
        (await Services.GetRequiredService<IApiKeyStore>().LoadAsync("unknown", default)).Token.ShouldBe(tokens[AccessScope.Keys]);
        (await Services.GetRequiredService<IApiKeyStore>().LoadAgentsAsync(default)).Token.ShouldBe(tokens[AccessScope.Keys]);
        (await Services.GetRequiredService<ISessionStore>().LoadAsync(Guid.Empty, default)).Token.ShouldBe(tokens[AccessScope.Sessions]);
        (await Services.GetRequiredService<Application.NamedPolicies.INamedPolicyStore>().LoadAsync(default)).Token.ShouldBe(tokens[AccessScope.Policies]);
    }

    [Fact]
    public async Task Out_of_office_rules_identify_their_delegates_and_survive_a_damaged_row()
    {
        await FillAsync();
        var bob = (await Services.GetRequiredService<IPersonStore>().RecordAsync(new ShownPerson { Issuer = "issuer", Subject = "2", Name = Bob }, null, default))[0];
        await Database.QueryAsync(
            "INSERT INTO user_preferences (principal, preferences, updated_at, away_until) SELECT 'user:cy', '[', updated_at, away_until FROM user_preferences WHERE principal = 'user:ann'");
        var rules = (await Store.LoadOutOfOfficeAsync(approversOnly: true, default)).Value;
        rules.Periods.Keys.ShouldBe([Ann]);
        rules.DelegateOf(Ann, FarAway.AddDays(-1)).ShouldBe(Bob);
        rules.PersonOf(Bob).ShouldNotBeNull().Id.ShouldBe(bob.Id);
    }

    private async Task<IEnumerable<AccessScope>> ChangedByAsync(string sql)
    {
        var before = await Store.ReadTokensAsync(default);
        await Database.QueryAsync(sql);
        return (await Store.ReadTokensAsync(default)).Where(token => token.Value != before[token.Key]).Select(token => token.Key);
    }

    /// <summary>Writes one row to each table that has triggers, except the tables of sign-outs and policies.</summary>
    private async Task FillAsync()
    {
        var now = await NowAsync();
        var user = new DirectoryUser
        {
            Id = Guid.CreateVersion7(),
            Principal = Ann,
            ExternalId = "1",
            PersonId = Guid.Empty,
            IsActive = true,
            Attributes = "{}",
            CreatedAt = now,
            ChangedAt = now,
            Version = null,
        };
        await Services.GetRequiredService<IDirectoryUserStore>().PutAsync(user, default);
        await Services.GetRequiredService<IDirectoryGroupStore>().PutAsync(
            new DirectoryGroup { Id = Guid.CreateVersion7(), Principal = Principal.Group("sales"), ExternalId = null, DisplayName = "Sales", CreatedAt = now, ChangedAt = now, Version = null },
            MemberChange.None.Add([user.Id]), default);
        await Services.GetRequiredService<IPreferenceStore>().PutAsync(Ann, new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(now, FarAway, Bob.Text)), default);
        await Services.GetRequiredService<IKnownPeopleStore>().RecordAsync(
            [new SeenPerson(Ann, new KnownRights(new HashSet<Principal>(), Roles.Approver, now.AddHours(-1), IsDated: true))], default);
        await Services.GetRequiredService<ISessionStore>().PutAsync(Guid.CreateVersion7(), "ann", "ticket", FarAway, default);
        await Services.GetRequiredService<IApiKeyStore>().AddAsync(
            new NewApiKey { Id = Guid.CreateVersion7(), Digest = "digest", Name = "ci", Prefix = "ak_", Roles = ["requester"], Groups = [], ExpiresAt = null, CreatedBy = Ann, Guard = null }, default);
    }
}
