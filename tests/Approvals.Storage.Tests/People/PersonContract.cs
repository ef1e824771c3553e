using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Reading;
using Approvals.Application.Scim;
using Approvals.Domain;
using Approvals.Domain.People;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.People;

/// <summary>People with their names, and what becomes of a name that somebody else gets, as both databases store it.</summary>
public abstract class PersonContract : JournalContract
{
    private static readonly Principal Ann = Principal.User("ann");
    private static readonly Principal AnnMail = Principal.User("ann@example.com");
    private static readonly Principal AnnJones = Principal.User("ann.jones@example.com");

    private IPersonStore People => Services.GetRequiredService<IPersonStore>();

    private IDirectoryUserStore Users => Services.GetRequiredService<IDirectoryUserStore>();

    [Fact]
    public async Task Names_that_nobody_had_are_the_persons_from_the_beginning_and_stay_after_a_new_one()
    {
        (await People.FindAsync(Ann, default)).ShouldBeNull();
        var first = (await People.RecordAsync(Shown("1", Ann, AnnMail), null, default)).ShouldHaveSingleItem();
        first.Names.ShouldBe([new HeldName(Ann, HeldName.Always), new HeldName(AnnMail, HeldName.Always)], ignoreOrder: true);
        var married = (await People.RecordAsync(Shown("1", AnnJones), null, default)).ShouldHaveSingleItem();
        married.Id.ShouldBe(first.Id);
        married.NamesNow.ShouldBe([Ann, AnnMail, AnnJones], ignoreOrder: true);
        foreach (var found in new[] { (await People.LoadAsync(new PersonQuery(Ann, "https://id.example.com", "1"), default)).Value.Person, await People.FindAsync(AnnJones, default) })
            found!.Names.ShouldBe(married.Names, ignoreOrder: true);
    }

    [Fact]
    public async Task Name_that_somebody_else_shows_goes_to_them_from_now_on_and_an_older_credential_takes_nothing_back()
    {
        var old = (await People.RecordAsync(Shown("1", AnnMail), null, default))[0];
        var before = await NowAsync();
        var taken = await People.RecordAsync(Shown("2", AnnMail), null, default);
        taken.Select(person => person.Id).ShouldBe([taken[0].Id, old.Id]);
        taken[0].Id.ShouldNotBe(old.Id);
        (taken[0].Holds(AnnMail, await NowAsync()), taken[0].Holds(AnnMail, before.AddMinutes(-1)), taken[1].Holds(AnnMail, before.AddMinutes(-1))).ShouldBe((true, false, false));
        taken[1].HasHeld(AnnMail, before.AddMinutes(-1)).ShouldBeTrue();

        (await People.RecordAsync(Shown("1", AnnMail) with { AsOf = before.AddHours(-1) }, null, default))[0].NamesNow.ShouldBeEmpty();
        (await People.RecordAsync(Shown("1", AnnMail) with { AsOf = null }, null, default))[0].NamesNow.ShouldBeEmpty();
        (await People.FindAsync(AnnMail, default))!.Id.ShouldBe(taken[0].Id);
    }

    [Fact]
    public async Task Directory_and_another_issuer_mean_the_same_person_by_subject_or_name()
    {
        var provisioned = (await People.RecordAsync(new ShownPerson { Subject = "1", Name = AnnMail, DisplayName = "Ann" }, null, default))[0];
        (await People.RecordAsync(Shown("1", Ann), null, default))[0].Id.ShouldBe(provisioned.Id, "the directory knows the subject");
        (await People.RecordAsync(Shown("9", AnnMail) with { Issuer = "https://programs.example.com" }, null, default)).ShouldHaveSingleItem().Id.ShouldBe(provisioned.Id, "another issuer shows the same name");
        (await People.RecordAsync(new ShownPerson { Name = AnnJones, AsOf = await NowAsync() }, provisioned.Id, default))[0].NamesNow.Count().ShouldBe(3);
    }

    [Fact]
    public async Task Who_leaves_has_no_name_any_more_and_whoever_returns_has_those_that_nobody_got()
    {
        var person = (await People.RecordAsync(Shown("1", Ann, AnnMail), null, default))[0];
        await Users.SetActiveAsync(person, isActive: false);
        var gone = (await People.FindAsync(Ann, default))!;
        (gone.IsActive, gone.NamesNow.Any(), (await People.FindAsync(Ann, default))!.Id).ShouldBe((false, false, person.Id));
        (await People.RecordAsync(Shown("1", Ann), null, default))[0].NamesNow.ShouldBeEmpty("a token that is still valid brings nothing back");
        await Eventually.Async(async () => await NowAsync() > gone.Names[0].Until);
        var successor = (await People.RecordAsync(Shown("2", AnnMail), null, default))[0];
        successor.NamesNow.ShouldBe([AnnMail]);
        successor.Holds(AnnMail, HeldName.Always).ShouldBeFalse("it was somebody else's before");
        await Users.SetActiveAsync(person, isActive: true);
        var back = (await People.FindAsync(Ann, default))!;
        (back.IsActive, back.NamesNow.Single()).ShouldBe((true, Ann));
        back.Holds(Ann, HeldName.Always).ShouldBeTrue("what was asked before is theirs again");
    }

    [Fact]
    public async Task Of_preferences_that_replace_the_same_ones_only_one_is_stored()
    {
        var store = Services.GetRequiredService<IPreferenceStore>();
        var first = new PersonalPreferences(TimeZone: "UTC");
        (await store.TryReplaceAsync(Ann, PersonalPreferences.None, first, default)).ShouldBeTrue();
        (await store.TryReplaceAsync(Ann, PersonalPreferences.None, first, default)).ShouldBeTrue("the answer may have been lost");
        // The same preferences as another text, as earlier releases wrote them.
        await Database.QueryAsync("""UPDATE user_preferences SET preferences = '{ "timeZone": "UTC" }'""");

        var wanted = Enumerable.Range(1, 8).Select(hours => new PersonalPreferences(TimeZone: $"Etc/GMT+{hours}")).ToArray();
        var results = await Task.WhenAll(wanted.Select(one => store.TryReplaceAsync(Ann, first, one, default)));

        (await store.FindAsync(Ann, default)).ShouldBe(wanted.Where((_, at) => results[at]).ShouldHaveSingleItem());
    }

    [Fact]
    public async Task Settings_follow_the_person_to_a_new_name_and_not_the_name_to_its_next_owner()
    {
        var preferences = Services.GetRequiredService<IPreferenceStore>();
        await People.RecordAsync(Shown("1", Ann), null, default);
        await preferences.PutAsync(Ann, new PersonalPreferences(TimeZone: "Europe/Berlin"), default);
        await People.RecordAsync(Shown("1", AnnMail), null, default);
        (await preferences.FindAsync(AnnMail, default)).TimeZone.ShouldBe("Europe/Berlin");
        await People.RecordAsync(Shown("2", AnnMail), null, default);
        (await preferences.FindAsync(AnnMail, default)).TimeZone.ShouldBeNull();
    }

    [Fact]
    public async Task Requester_is_told_of_each_pending_request_whose_approver_nobody_is_any_more()
    {
        await People.RecordAsync(Shown("1", Some.Ann.Self), null, default);
        var asked = await CreatedAsync();
        var voted = await CreatedAsync();
        (await AppendAsync(CommandSteps.Next(voted, await NowAsync(), Some.Approve(Some.Ann)))).ShouldBeTrue();
        await Database.QueryAsync("DELETE FROM approval_intents");
        var person = (await People.RecordAsync(Shown("2", Some.Ann.Self), null, default))[0];
        await Users.SetActiveAsync(person, isActive: false);
        (await Database.QueryAsync("SELECT approval_id, event, version FROM approval_intents ORDER BY version"))
            .Select(row => string.Join('|', row).Replace(asked.Id.ToString(), "asked", StringComparison.Ordinal)).ShouldBe(["asked|undelivered|-1", "asked|undelivered|0"]);
    }

    [Fact]
    public async Task Inbox_follows_the_person_and_not_the_name()
    {
        var reader = Services.GetRequiredService<IApprovalReader>();
        var mine = new PendingFilter { Mine = true, Sort = PendingSort.Created, Limit = 50 };
        var old = (await People.RecordAsync(Shown("1", Some.Ann.Self, AnnMail), null, default))[0];
        var asked = await CreatedAsync();
        (await MineAsync(old, AnnMail)).ShouldBe([asked.Id], "asked by one name, signed in with another");
        var taken = await People.RecordAsync(Shown("2", Some.Ann.Self), null, default);
        (await MineAsync(taken[0], Some.Ann.Self)).ShouldBeEmpty("that was asked of somebody else");
        (await MineAsync(taken[1], AnnMail)).ShouldBeEmpty("the name is not theirs any more");
        var later = await CreatedAsync();
        (await MineAsync(taken[0], Some.Ann.Self)).ShouldBe([later.Id]);
        var successor = Some.Ann with { Person = taken[0] };
        (await AppendAsync(CommandSteps.Next(later, await NowAsync(), Some.Approve(successor)))).ShouldBeTrue();
        (await MineAsync((await People.RecordAsync(Shown("2", AnnJones), null, default))[0], AnnJones)).ShouldBeEmpty("they have voted under another name");

        async Task<IEnumerable<Guid>> MineAsync(Person person, Principal name) =>
            (await reader.PendingAsync(new Caller(name, [], Roles.Approver) { Person = person }, mine, default)).Items.Select(approval => approval.Id);
    }

    [Fact]
    public async Task Own_requests_are_found_under_every_name()
    {
        var reader = Services.GetRequiredService<IApprovalReader>();
        var person = (await People.RecordAsync(Shown("1", Some.Requester.Self, AnnMail), null, default))[0];
        var asked = await CreatedAsync();
        var caller = new Caller(AnnMail, [], Roles.Requester) { Person = person };
        var own = new PendingFilter { Requester = AnnMail, Sort = PendingSort.Deadline, Limit = 50 };
        (await reader.PendingAsync(caller, own, default)).Items.ShouldHaveSingleItem().Id.ShouldBe(asked.Id);
        (await reader.PendingAsync(caller with { Roles = Roles.Approver }, new PendingFilter { Mine = true, Sort = PendingSort.Deadline, Limit = 50 }, default)).Items.ShouldBeEmpty();
    }

    [Fact]
    public async Task Link_between_the_names_goes_only_when_no_pending_request_needs_it()
    {
        var person = (await People.RecordAsync(Shown("1", Some.Ann.Self, AnnMail), null, default))[0];
        var asked = await CreatedAsync();
        (await People.EraseAsync(person.Id, default)).ShouldBeNull();
        (await People.FindAsync(AnnMail, default)).ShouldNotBeNull();
        (await AppendAsync(CommandSteps.Next(asked, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        (await People.EraseAsync(person.Id, default))!.Names.ShouldBeEmpty();
        (await People.FindAsync(AnnMail, default)).ShouldBeNull();
        (await People.RecordAsync(Shown("1", AnnMail), null, default))[0].Id.ShouldNotBe(person.Id);
    }

    private static ShownPerson Shown(string subject, Principal name, params Principal[] addresses) => new()
    {
        Issuer = "https://id.example.com",
        Subject = subject,
        Name = name,
        Addresses = addresses,
        // Later than any name in these tests began.
        AsOf = TimeProvider.System.GetUtcNow().AddHours(1),
    };
}
