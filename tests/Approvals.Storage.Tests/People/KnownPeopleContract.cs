using System.Security.Cryptography;
using System.Text;
using Approvals.Application.Access;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Sessions;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.People;

/// <summary>The groups and roles of a person in the newest credential, as both databases store them.</summary>
public abstract class KnownPeopleContract : JournalContract
{
    private static readonly Principal Ann = Principal.User("ann@example.com");
    private static readonly DateTimeOffset Noon = new(2026, 1, 31, 12, 0, 0, TimeSpan.Zero);

    private IKnownPeopleStore People => Services.GetRequiredService<IKnownPeopleStore>();

    [Fact]
    public async Task Person_who_was_never_seen_is_not_found() => (await People.FindAsync(Ann, default)).ShouldBeNull();

    [Fact]
    public async Task Newest_credential_decides_the_groups_in_any_order_of_arrival()
    {
        await SawAsync(Seen(1, "security", "legal"));
        await SawAsync(Seen(3, "legal"));
        await SawAsync(Seen(2, "security", "payments"));
        (await GroupsAsync()).ShouldBe(["legal"]);

        (await IsMarkedAsChangedAsync()).ShouldBeTrue();
        await SawAsync(Seen(4, "legal", "payments"), Seen(5, "payments"));
        (await GroupsAsync()).ShouldBe(["payments"]);
    }

    [Fact]
    public async Task Older_credential_that_arrives_later_reports_the_lost_groups_as_a_change()
    {
        await SawAsync(Seen(3, "legal"));
        (await IsMarkedAsChangedAsync()).ShouldBeFalse("nothing was known before, so nothing was taken away");
        await SawAsync(Seen(1, "security", "legal"));
        (await GroupsAsync()).ShouldBe(["legal"]);
        (await IsMarkedAsChangedAsync()).ShouldBeTrue("the node that saw the older credential must read the newer one");
    }

    [Fact]
    public async Task Only_the_newest_credential_renews_the_time_of_the_rights()
    {
        await SawAsync(Seen(2, "security"));
        await Database.QueryAsync("UPDATE known_people SET seen_at = " + TwoHoursEarlier);
        (await People.FindAsync(Ann, default))!.Age.ShouldBeGreaterThan(TimeSpan.FromHours(1));
        await SawAsync(Seen(1, "security"));
        (await People.FindAsync(Ann, default))!.Age.ShouldBeGreaterThan(TimeSpan.FromHours(1), "an older one says nothing about now");
        await SawAsync(Seen(2, "security"));
        (await People.FindAsync(Ann, default))!.Age.ShouldBeLessThan(TimeSpan.FromMinutes(1));
        (await IsMarkedAsChangedAsync()).ShouldBeFalse("nothing was taken away");
    }

    [Fact]
    public async Task Token_without_groups_changes_the_roles_and_not_the_time_of_the_groups()
    {
        await SawAsync(Seen(1, "security"));
        await Database.QueryAsync("UPDATE known_people SET seen_at = " + TwoHoursEarlier);
        await SawAsync(new SeenPerson(Ann, KnownRights.OnlyRoles(Roles.Requester, Noon.AddMinutes(2), isDated: true)));
        await SawAsync(new SeenPerson(Ann, KnownRights.OnlyRoles(Roles.Approver, Noon.AddMinutes(1), isDated: true)));
        var known = (await People.FindAsync(Ann, default))!;
        (known.Rights.Groups.Count, known.Rights.Roles).ShouldBe((1, Roles.Requester));
        known.Age.ShouldBeGreaterThan(TimeSpan.FromHours(1), "nobody has shown the group since");
    }

    [Fact]
    public async Task People_are_counted_by_role_and_by_their_last_use()
    {
        await SawAsync(Seen(1, "security"));
        (await People.CountAsync(Roles.Approver, TimeSpan.FromHours(1), default)).ShouldBe(1);
        (await People.CountAsync(Roles.Operator, TimeSpan.FromHours(1), default)).ShouldBe(0);
        await Database.QueryAsync("UPDATE known_people SET seen_at = " + TwoHoursEarlier);
        (await People.CountAsync(Roles.Approver, TimeSpan.FromHours(1), default)).ShouldBe(0);
    }

    [Fact]
    public async Task Rights_are_stored_with_roles_time_and_whether_the_credential_had_a_time()
    {
        var rights = new KnownRights(new HashSet<Principal> { Principal.Group("a.b"), Principal.Group("\u00e9quipe") }, Roles.Approver | Roles.Auditor, Noon.AddMilliseconds(7), IsDated: false) { IssuedAt = Noon };
        await SawAsync(new SeenPerson(Ann, rights));
        var kept = (await People.FindAsync(Ann, default))!.Rights;
        kept.HasSameRightsAs(rights).ShouldBeTrue();
        (kept.AsOf, kept.IsDated, kept.IssuedAt).ShouldBe((rights.AsOf, rights.IsDated, rights.IssuedAt));
    }

    [Fact]
    public async Task Time_of_the_last_sign_out_comes_with_the_rights()
    {
        await SawAsync(Seen(1, "security"));
        (await People.FindAsync(Ann, default))!.SignedOutAt.ShouldBeNull();
        var at = await SignOutAsync();
        (await People.FindAsync(Ann, default))!.SignedOutAt.ShouldBe(at);
        await Database.QueryAsync("DELETE FROM known_people");
        var erased = (await People.FindAsync(Ann, default)).ShouldNotBeNull("the person would count as one who was never seen, and could decide by Slack");
        (erased.Rights.Groups.Count, erased.Rights.Roles, erased.SignedOutAt).ShouldBe((0, Roles.None, at));
    }

    [Fact]
    public async Task Out_of_office_period_of_a_person_who_is_known_to_be_no_approver_is_left_out()
    {
        var preferences = Services.GetRequiredService<IPreferenceStore>();
        var now = await NowAsync();
        await preferences.PutAsync(Ann, PersonalPreferences.None with { OutOfOffice = new OutOfOfficePeriod(now, now.AddDays(1), "user:bob") }, default);
        (await IsAwayAsync()).ShouldBeTrue("nothing is known of the person");
        await SawAsync(WithRole(Roles.Requester, now.AddHours(-2)));
        (await IsAwayAsync()).ShouldBeFalse();
        (await IsAwayAsync(approversOnly: false)).ShouldBeTrue();
        await SawAsync(WithRole(Roles.Approver, now.AddHours(-1)));
        (await IsAwayAsync()).ShouldBeTrue();
        await SignOutAsync();
        (await IsAwayAsync()).ShouldBeFalse();
        await SawAsync(WithRole(Roles.Approver, now.AddHours(1)));
        (await IsAwayAsync()).ShouldBeTrue();

        async Task<bool> IsAwayAsync(bool approversOnly = true) => (await Services.GetRequiredService<IAccessStore>().OutOfOfficeUsersAsync(approversOnly)).Contains(Ann);
        static SeenPerson WithRole(Roles role, DateTimeOffset issued) => new(Ann, new KnownRights(new HashSet<Principal>(), role, issued, IsDated: true));
    }

    [Fact]
    public async Task Newest_credential_wins_if_many_nodes_write_concurrently()
    {
        await Task.WhenAll(Enumerable.Range(0, 40).Select(i => SawAsync(Seen(i, i == 39 ? "last" : "group-" + i), new SeenPerson(Principal.User($"p{i % 4}@example.com"), Seen(i, "x").Rights))));
        (await GroupsAsync()).ShouldBe(["last"]);
    }

    /// <summary>SQL for the time two hours before <c>seen_at</c>.</summary>
    protected abstract string TwoHoursEarlier { get; }

    private static SeenPerson Seen(int minute, params string[] groups) =>
        new(Ann, new KnownRights(groups.Select(Principal.Group).ToHashSet(), Roles.Approver, Noon.AddMinutes(minute), IsDated: true));

    private async Task<bool> IsMarkedAsChangedAsync() => (await Database.QueryAsync("SELECT person FROM known_people WHERE changed_at IS NOT NULL")).Count > 0;

    private Task<DateTimeOffset> SignOutAsync() => Services.GetRequiredService<IEndedSessionStore>()
        .SignOutAsync(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Ann.Text))), null, default);

    private Task SawAsync(params SeenPerson[] seen) => People.RecordAsync(seen, default);

    private async Task<IEnumerable<string>> GroupsAsync() => (await People.FindAsync(Ann, default))!.Rights.Groups.Select(group => group.Name);
}
