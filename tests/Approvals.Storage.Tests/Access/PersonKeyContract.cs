using Approvals.Application.Access;
using Approvals.Application.Journal;
using Approvals.Application.People;
using Approvals.Application.PersonalData;
using Approvals.Application.Preferences;
using Approvals.Application.Scim;
using Approvals.Domain.People;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Contract;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Access;

/// <summary>Permissions and preferences belong to a person id, and version 0.1.0 still finds them under each name.</summary>
public abstract class PersonKeyContract : JournalContract
{
    private static readonly Principal Ann = Principal.User("ann");
    private static readonly Principal AnnMail = Principal.User("ann@example.com");
    private static readonly Principal AnnJones = Principal.User("ann.jones@example.com");
    private static readonly Principal Bob = Principal.User("bob");
    private static readonly DateTimeOffset Noon = new(2026, 1, 31, 12, 0, 0, TimeSpan.Zero);
    private static readonly PersonalPreferences Berlin = new(TimeZone: "Europe/Berlin");
    private static readonly PersonalPreferences Away = new(OutOfOffice: new OutOfOfficePeriod(Noon, Noon.AddYears(60), Bob.Text));

    private IKnownPeopleStore Permissions => Services.GetRequiredService<IKnownPeopleStore>();

    private IPreferenceStore Preferences => Services.GetRequiredService<IPreferenceStore>();

    private NameKeyedNode Older => new(Services.GetRequiredService<SqlDatabase>());

    [Fact]
    public async Task Person_has_one_record_under_all_names()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security", "legal");
        await ShowAsync(ann with { Name = AnnMail }, 2, "legal");
        await Preferences.PutAsync(ann, Berlin, default);
        foreach (var user in new UserKey[] { ann, Ann, AnnMail })
            await ShouldHaveAsync(user, Berlin, "legal");
        (await Permissions.CountAsync(Roles.Approver, TimeSpan.FromDays(1), default)).ShouldBe(1);
    }

    [Fact]
    public async Task User_who_had_only_a_name_keeps_everything_as_a_person()
    {
        await ShowAsync(Ann, 1, "security");
        await Preferences.PutAsync(Ann, Berlin, default);
        await ShouldHaveAsync(Ann, Berlin, "security");

        var ann = await PersonAsync("1", Ann);
        await PersonAsync("2", Ann);
        await ShouldHaveAsync(ann, Berlin, "security");
    }

    [Fact]
    public async Task Name_passes_to_another_person_without_permissions_or_preferences()
    {
        var previous = await PersonAsync("1", Ann);
        await ShowAsync(previous, 5, "security");
        await Preferences.PutAsync(previous, Berlin, default);
        var next = await PersonAsync("2", Ann);
        await ShouldHaveNothingAsync(next);
        await ShouldHaveNothingAsync(Ann);

        await ShowAsync(next, 1, "sales");
        (await Preferences.TryReplaceAsync(previous, Berlin, Away, default)).ShouldBeTrue();
        await ShowAsync(previous, 6, "legal");
        await ShouldHaveAsync(next, PersonalPreferences.None, "sales");
        await ShouldHaveAsync(previous, Away, "legal");

        await PersonAsync("1", AnnJones);
        (await Services.GetRequiredService<IAccessStore>().OutOfOfficeUsersAsync(approversOnly: true)).ShouldBe([AnnJones]);
    }

    [Fact]
    public async Task Next_holder_of_a_name_is_not_the_delegate_of_a_person_who_has_no_name()
    {
        await PersonAsync("bob", Bob);
        var ann = await PersonAsync("1", Ann);
        await Preferences.PutAsync(ann, Away, default);
        await PersonAsync("2", Ann);
        await PersonAsync("another bob", Bob);
        (await Preferences.FindAsync(ann, default)).OutOfOffice.ShouldBeNull();
    }

    [Fact]
    public async Task Older_node_sees_changes_under_every_current_name()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security", "legal");
        await ShowAsync(ann, 2, "legal");
        await Preferences.PutAsync(ann, Away, default);
        (await Older.ChangedAsync()).ShouldBe([Ann, AnnMail], ignoreOrder: true);

        await PersonAsync("1", AnnJones);
        await OlderShouldSeeAsync([Ann, AnnMail, AnnJones], Away, "legal");
        (await Older.FindOutOfOfficeAsync()).ShouldBe([Ann, AnnMail, AnnJones], ignoreOrder: true);
    }

    [Fact]
    public async Task Older_node_sees_a_deactivation_under_every_name()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security");
        await Services.GetRequiredService<IDirectoryUserStore>().SetActiveAsync((await Services.GetRequiredService<IPersonStore>().FindAsync(Ann, default))!, isActive: false);
        (await Older.ChangedAsync()).ShouldBe([Ann, AnnMail], ignoreOrder: true);
        await OlderShouldSeeAsync([Ann, AnnMail], PersonalPreferences.None);
    }

    [Fact]
    public async Task Changes_by_an_older_node_apply_to_the_person()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security", "legal");
        await Preferences.PutAsync(ann, Away, default);
        var token = (await LoadAsync(Ann)).Token;

        await Older.RecordAsync(AnnMail, Rights(3, "legal"));
        await Older.RecordAsync(Ann, KnownRights.OnlyRoles(Roles.Requester, Noon.AddMinutes(4), isDated: true));
        await Older.PutPreferencesAsync(Ann, Berlin);
        await ShouldHaveAsync(ann, Berlin, "legal");
        var loaded = await LoadAsync(Ann);
        loaded.Token.ShouldNotBe(token);
        loaded.Value.Permissions!.Rights.HasSameRightsAs(Rights(3, "legal") with { Roles = Roles.Requester }).ShouldBeTrue();

        (await Preferences.TryReplaceAsync(ann, Away, PersonalPreferences.None, default)).ShouldBeFalse();
        await ShowAsync(ann, 2, "security");
        await ShouldHaveAsync(ann, Berlin, "legal");
    }

    [Fact]
    public async Task Credential_of_the_previous_holder_that_an_older_node_records_does_not_apply()
    {
        await PersonAsync("1", Ann);
        var next = await PersonAsync("2", Ann);
        await ShowAsync(next, 1, "sales");
        await Older.RecordAsync(Ann, Rights(2, "security"));
        await ShouldHaveAsync(next, PersonalPreferences.None, "sales");
    }

    [Fact]
    public async Task Older_credential_does_not_renew_the_trust_through_a_new_copy()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await Older.RecordAsync(Ann, Rights(2, "security"));
        await Database.QueryAsync("UPDATE known_people SET seen_at = as_of");
        await ShowAsync(ann, 1, "security");
        (await Permissions.FindAsync(ann, default))!.Age.ShouldBeGreaterThan(TimeSpan.FromHours(1));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Erasure_removes_the_record(bool isByOlderNode)
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security");
        await Preferences.PutAsync(ann, Berlin, default);
        foreach (var name in new[] { Ann, AnnMail })
            await (isByOlderNode ? Older.EraseAsync(name) : Services.GetRequiredService<IPersonalDataStore>().RemoveProfileAsync(name, default));
        await Permissions.RecordAsync([new SeenPerson(ann, Rights(2, "security")) { IsRenewal = true }], default);
        (await KeysAsync()).ShouldBeEmpty();
    }

    [Fact]
    public async Task Rollback_and_upgrade_lose_nothing()
    {
        var schema = Services.GetRequiredService<ISchema>();
        var (ann, nameless) = (await PersonAsync("1", Ann, AnnMail), await PersonAsync("2", Bob));
        foreach (var user in new[] { ann, nameless })
        {
            await ShowAsync(user, 1, "security");
            await Preferences.PutAsync(user, Berlin, default);
        }

        var next = await PersonAsync("3", Bob);
        await schema.RevertAsync(28, allowDataLoss: false, default);
        await OlderShouldSeeAsync([Ann, AnnMail], Berlin, "security");
        (await KeysAsync()).ShouldNotContain($"uuid:{ann.PersonId}");
        await Older.RecordAsync(AnnMail, Rights(2, "legal"));

        await schema.PrepareAsync(default);
        await Services.FinishRebuildsAsync();
        await ShouldHaveAsync(nameless, Berlin, "security");
        await ShouldHaveNothingAsync(next);
        await PersonAsync("4", Ann, AnnMail);
        await ShouldHaveAsync(ann, Berlin, "legal");
    }

    [Fact]
    public async Task Concurrent_writes_of_both_versions_keep_the_newest_credential()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await Task.WhenAll(Enumerable.Range(0, 30).Select(minute => (minute % 3) switch
        {
            0 => ShowAsync(ann, minute, $"g{minute}"),
            1 => Older.RecordAsync(Ann, Rights(minute, $"g{minute}")),
            _ => Older.RecordAsync(AnnMail, Rights(minute, $"g{minute}")),
        }));
        await ShouldHaveAsync(ann, PersonalPreferences.None, "g29");
    }

    private static KnownRights Rights(int minute, params string[] groups) => new(groups.Select(Principal.Group).ToHashSet(), Roles.Approver, Noon.AddMinutes(minute), IsDated: true);

    private Task ShowAsync(UserKey user, int minute, params string[] groups) => Permissions.RecordAsync([new SeenPerson(user, Rights(minute, groups))], default);

    private Task<Versioned<PersonAccess>> LoadAsync(Principal name) => Services.GetRequiredService<IPersonStore>().LoadAsync(new PersonQuery(name), default);

    private async Task<IEnumerable<string>> KeysAsync() =>
        (await Database.QueryAsync("SELECT person FROM known_people UNION SELECT principal FROM user_preferences")).Select(row => (string)row[0]!);

    /// <summary>Signs in with these names, which takes them from their holders.</summary>
    private async Task<UserKey> PersonAsync(string subject, Principal name, params Principal[] addresses)
    {
        var claims = new ShownPerson { Issuer = "https://id.example.com", Subject = subject, Name = name, Addresses = addresses, AsOf = (await NowAsync()).AddHours(1) };
        return new UserKey(name, (await Services.GetRequiredService<IPersonStore>().RecordAsync(claims, null, default))[0].Id);
    }

    private async Task ShouldHaveAsync(UserKey user, PersonalPreferences preferences, params string[] groups)
    {
        (await Preferences.FindAsync(user, default)).ShouldBe(preferences);
        (await Permissions.FindAsync(user, default)).ShouldNotBeNull().Rights.Groups.Select(group => group.Name).ShouldBe(groups, ignoreOrder: true);
    }

    private async Task ShouldHaveNothingAsync(UserKey user)
    {
        (await Preferences.FindAsync(user, default)).ShouldBe(PersonalPreferences.None);
        (await Permissions.FindAsync(user, default)).ShouldBeNull();
    }

    private async Task OlderShouldSeeAsync(Principal[] names, PersonalPreferences preferences, params string[] groups)
    {
        foreach (var name in names)
        {
            (await Older.FindPreferencesAsync(name)).ShouldBe(preferences);
            (await Older.FindRightsAsync(name)).ShouldNotBeNull().Groups.Select(group => group.Name).ShouldBe(groups, ignoreOrder: true);
        }
    }
}
