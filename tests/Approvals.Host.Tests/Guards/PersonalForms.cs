namespace Approvals.Host.Tests.Guards;

/// <summary>The forms for a person's own settings, by route.</summary>
internal static class PersonalForms
{
    private const string View = "/?priority=high";

    public static Dictionary<string, Func<FormSite, Task<FormUse>>> All { get; } = new(StringComparer.Ordinal)
    {
        ["/settings"] = site => Task.FromResult(SaveSettings(site)),
        ["/settings/absence/end"] = EndAbsenceAsync,
        ["/settings/sessions/end"] = EndSessionAsync,
        ["/views"] = site => Task.FromResult(SaveView(site)),
        ["/views/remove"] = RemoveViewAsync,
    };

    private static async Task<int> CountPreferencesAsync(FormSite site, string text) =>
        (await site.GetAsync("/api/preferences")).GetRawText().Contains(text, StringComparison.Ordinal) ? 1 : 0;

    private static FormUse SaveSettings(FormSite site) =>
        new("/settings", "/settings", () => CountPreferencesAsync(site, "Tokyo"))
        {
            Typed = [("timeZone", "Asia/Tokyo")],
            Undo = () => site.PutAsync("/api/preferences", new { timeZone = "Europe/Rome" }),
            MayBeOutdated = true,
        };

    private static async Task<FormUse> EndAbsenceAsync(FormSite site)
    {
        await LeaveAsync();
        return new FormUse("/settings", "/settings/absence/end", CountAsync) { Undo = LeaveAsync };

        async Task<int> CountAsync() => 1 - await CountPreferencesAsync(site, "user:bob@example.com");

        Task LeaveAsync()
        {
            var now = TimeProvider.System.GetUtcNow();
            var outOfOffice = new { from = now.AddDays(-1), to = now.AddDays(1), @delegate = "user:bob@example.com" };
            return site.PutAsync("/api/preferences", new { outOfOffice });
        }
    }

    private static async Task<FormUse> EndSessionAsync(FormSite site)
    {
        var other = site.Site.Host.Visitor();
        (await Accounts.LocalSite.SignInAsync(other, FormSite.Root, Accounts.LocalSite.Password)).Status.ShouldBe(303);
        return new FormUse("/settings", "/settings/sessions/end", async () => (await other.GetAsync("/settings")).Status == 200 ? 0 : 1);
    }

    private static async Task<int> CountViewsAsync(FormSite site) =>
        (await site.Browser.GetAsync(View)).Text.Contains("action=\"/views/remove\"", StringComparison.Ordinal) ? 1 : 0;

    private static FormUse SaveView(FormSite site) => new(View, "/views", () => CountViewsAsync(site))
    {
        Typed = [("name", "Urgent")],
        Undo = () => site.SubmitAsync("/views/remove", ("name", "Urgent")),
    };

    private static async Task<FormUse> RemoveViewAsync(FormSite site)
    {
        await SaveAsync();
        return new FormUse(View, "/views/remove", async () => 1 - await CountViewsAsync(site)) { Undo = SaveAsync };

        Task SaveAsync() => site.SubmitAsync("/views", ("name", "Urgent"), ("query", View[1..]));
    }
}
