using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Domain.Preferences;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Preferences;

/// <summary>Two tabs save the settings at the same moment.</summary>
[Trait("Tier", "CI")]
public sealed class PreferenceRaceTests
{
    private const string OtherZone = "Asia/Kathmandu";

    [Fact]
    public async Task Settings_that_another_tab_saves_between_the_check_and_the_write_are_not_lost()
    {
        await using var site = BrowserTestHost.StartWith(services => services.Decorate<IPreferenceStore>(store => new OvertakenPreferences(store)));
        using var ivy = await site.SignedInAsync("ivy@company.com");
        var opened = FormFields.Of((await ivy.GetAsync("/settings")).Text, "/settings");

        (await ivy.PostFormAsync("/settings", opened.With(("timeZone", "Europe/Berlin")), ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(409);

        (await ivy.GetAsync("/api/preferences")).Json.GetProperty("timeZone").GetString().ShouldBe(OtherZone);
    }

    /// <summary>The other tab is first before every write.</summary>
    private sealed class OvertakenPreferences(IPreferenceStore store) : IPreferenceStore
    {
        public Task<PersonalPreferences> FindAsync(UserKey user, CancellationToken cancellationToken) => store.FindAsync(user, cancellationToken);

        public async Task PutAsync(UserKey user, PersonalPreferences preferences, CancellationToken cancellationToken)
        {
            await store.PutAsync(user, new PersonalPreferences(TimeZone: OtherZone), cancellationToken);
            await store.PutAsync(user, preferences, cancellationToken);
        }

        public async Task<bool> TryReplaceAsync(UserKey user, PersonalPreferences read, PersonalPreferences preferences, CancellationToken cancellationToken)
        {
            await store.PutAsync(user, new PersonalPreferences(TimeZone: OtherZone), cancellationToken);
            return await store.TryReplaceAsync(user, read, preferences, cancellationToken);
        }
    }
}
