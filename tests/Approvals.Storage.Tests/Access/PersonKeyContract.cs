using Approvals.Application.Access;
using Approvals.Application.Journal;
using Approvals.Application.People;
using Approvals.Application.PersonalData;
using Approvals.Application.Preferences;
using Approvals.Application.Scim;
using Approvals.Domain.People;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.Preferences;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Access;

/// <summary>Permissions and preferences belong to a person id, and each of the person's names has a copy.</summary>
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
    public async Task Changes_are_copied_to_every_current_name()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security", "legal");
        await ShowAsync(ann, 2, "legal");
        await Preferences.PutAsync(ann, Away, default);
        (await ChangedNamesAsync()).ShouldBe([Ann, AnnMail], ignoreOrder: true);

        await PersonAsync("1", AnnJones);
        await CopiesShouldHaveAsync([Ann, AnnMail, AnnJones], Away, "legal");
        var away = await Services.GetRequiredService<IAccessStore>().OutOfOfficeUsersAsync(approversOnly: true);
        away.ShouldBe([Ann, AnnMail, AnnJones], ignoreOrder: true);
    }

    [Fact]
    public async Task Deactivation_is_copied_to_every_name()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security");
        await Services.GetRequiredService<IDirectoryUserStore>().SetActiveAsync((await Services.GetRequiredService<IPersonStore>().FindAsync(Ann, default))!, isActive: false);
        (await ChangedNamesAsync()).ShouldBe([Ann, AnnMail], ignoreOrder: true);
        await CopiesShouldHaveAsync([Ann, AnnMail], PersonalPreferences.None);
    }

    [Fact]
    public async Task Newer_copies_apply_to_the_person()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security", "legal");
        await Preferences.PutAsync(ann, Away, default);
        var token = (await LoadAsync(Ann)).Token;

        await RecordByNameAsync(AnnMail, Rights(3, "legal"));
        await RecordByNameAsync(Ann, KnownRights.OnlyRoles(Roles.Requester, Noon.AddMinutes(4), isDated: true));
        await Services.GetRequiredService<SqlDatabase>().Requests.ExecuteAsync(
            "UPDATE user_preferences SET preferences = @text, updated_at = @at, away_until = NULL WHERE principal = @name",
            new { text = PreferencesText.Of(Berlin), at = (await NowAsync()).AddSeconds(1), name = Ann.Text }, default);
        await ShouldHaveAsync(ann, Berlin, "legal");
        var loaded = await LoadAsync(Ann);
        loaded.Token.ShouldNotBe(token);
        loaded.Value.Permissions!.Rights.HasSameRightsAs(Rights(3, "legal") with { Roles = Roles.Requester }).ShouldBeTrue();

        (await Preferences.TryReplaceAsync(ann, Away, PersonalPreferences.None, default)).ShouldBeFalse();
        await ShowAsync(ann, 2, "security");
        await ShouldHaveAsync(ann, Berlin, "legal");
    }

    [Fact]
    public async Task Credential_of_the_previous_holder_under_the_name_does_not_apply()
    {
        await PersonAsync("1", Ann);
        var next = await PersonAsync("2", Ann);
        await ShowAsync(next, 1, "sales");
        await RecordByNameAsync(Ann, Rights(2, "security"));
        await ShouldHaveAsync(next, PersonalPreferences.None, "sales");
    }

    [Fact]
    public async Task Older_credential_does_not_renew_the_trust_through_a_new_copy()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await RecordByNameAsync(Ann, Rights(2, "security"));
        await Database.QueryAsync("UPDATE known_people SET seen_at = as_of");
        await ShowAsync(ann, 1, "security");
        (await Permissions.FindAsync(ann, default))!.Age.ShouldBeGreaterThan(TimeSpan.FromHours(1));
    }

    [Fact]
    public async Task Erasure_removes_the_record()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await ShowAsync(ann, 1, "security");
        await Preferences.PutAsync(ann, Berlin, default);
        foreach (var name in new[] { Ann, AnnMail })
            await Services.GetRequiredService<IPersonalDataStore>().RemoveProfileAsync(name, default);
        await Permissions.RecordAsync([new SeenPerson(ann, Rights(2, "security")) { IsRenewal = true }], default);
        (await KeysAsync()).ShouldBeEmpty();
    }

    [Fact]
    public async Task Upgrade_makes_records_from_the_rows_under_the_names()
    {
        var schema = Services.GetRequiredService<ISchema>();
        var (ann, nameless) = (await PersonAsync("1", Ann, AnnMail), await PersonAsync("2", Bob));
        foreach (var user in new[] { ann, nameless })
        {
            await ShowAsync(user, 1, "security");
            await Preferences.PutAsync(user, Berlin, default);
        }

        var next = await PersonAsync("3", Bob);
        await RecordByNameAsync(AnnMail, Rights(2, "legal"));
        await Database.UseSchemaAsync(28);
        await Database.QueryAsync($"""
            DELETE FROM known_people WHERE person = '{PersonKeys.Of(ann)}';
            DELETE FROM user_preferences WHERE principal = '{PersonKeys.Of(ann)}'
            """);

        await schema.PrepareAsync(default);
        await Services.FinishRebuildsAsync();
        await ShouldHaveAsync(nameless, Berlin, "security");
        await ShouldHaveNothingAsync(next);
        await PersonAsync("4", Ann, AnnMail);
        await ShouldHaveAsync(ann, Berlin, "legal");
    }

    [Fact]
    public async Task Concurrent_writes_by_id_and_by_name_keep_the_newest_credential()
    {
        var ann = await PersonAsync("1", Ann, AnnMail);
        await Task.WhenAll(Enumerable.Range(0, 30).Select(minute => (minute % 3) switch
        {
            0 => ShowAsync(ann, minute, $"g{minute}"),
            1 => RecordByNameAsync(Ann, Rights(minute, $"g{minute}")),
            _ => RecordByNameAsync(AnnMail, Rights(minute, $"g{minute}")),
        }));
        await ShouldHaveAsync(ann, PersonalPreferences.None, "g29");
    }

    private static KnownRights Rights(int minute, params string[] groups) => new(groups.Select(Principal.Group).ToHashSet(), Roles.Approver, Noon.AddMinutes(minute), IsDated: true);

    private Task ShowAsync(UserKey user, int minute, params string[] groups) => Permissions.RecordAsync([new SeenPerson(user, Rights(minute, groups))], default);

    /// <summary>Writes only the copy under the name.</summary>
    private Task RecordByNameAsync(Principal name, KnownRights rights) => Permissions.RecordAsync([new SeenPerson(name, rights)], default);

    private async Task<IEnumerable<Principal>> ChangedNamesAsync()
    {
        var rows = await Database.QueryAsync("SELECT person FROM known_people WHERE changed_at IS NOT NULL");
        return rows.Select(row => Principal.Parse((string)row[0]!));
    }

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

    private async Task CopiesShouldHaveAsync(Principal[] names, PersonalPreferences preferences, params string[] groups)
    {
        foreach (var name in names)
        {
            var copies = await Services.GetRequiredService<IPreferenceReader>().FindAllAsync([name.Text], default);
            copies.GetValueOrDefault(name.Text, PersonalPreferences.None).ShouldBe(preferences);
            var stored = await Services.GetRequiredService<SqlDatabase>().Requests.QueryAsync(
                "SELECT groups FROM known_people WHERE person = @Text", new { name.Text }, row => row.Texts(0), default);
            stored.ShouldHaveSingleItem().Select(group => Principal.Parse(group).Name).ShouldBe(groups, ignoreOrder: true);
        }
    }
}
