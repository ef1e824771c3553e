using System.Globalization;
using Approvals.Application.Journal;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Domain.Preferences;
using Approvals.Http.Authentication;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Web.Rendering;

/// <summary>The time zone of the person who reads a page: the one in the preferences, or else that of the device.</summary>
public static class ReaderTimeZone
{
    /// <summary>A cookie in which <c>times.js</c> tells the time zone of the device, because browsers send it in no header.</summary>
    private const string DeviceCookie = "approvals-zone";

    private static readonly object Key = new();

    /// <summary>
    /// Reads it when the answer is a page, also to a form: most forms are answered with a redirect, and one that was refused with the page on which it stood.
    /// </summary>
    public static async ValueTask<object?> ReadAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var answer = await next(invocation);
        if (answer is RazorComponentResult)
            await FindAsync(invocation.HttpContext);
        return answer;
    }

    /// <summary>
    /// The time zone of the reader, for a page that needs it to read its data; null when it is not known. A page is worth more than its time zone, so one that
    /// cannot be read is left out.
    /// </summary>
    public static async Task<NamedTimeZone?> FindAsync(HttpContext context)
    {
        if (context.Items.ContainsKey(Key) || context.GetCaller() is not { } caller)
            return Known(context);
        try
        {
            context.Items[Key] = LocalTime.Zone((await context.RequestServices.GetRequiredService<IPreferenceStore>().FindAsync(caller, context.RequestAborted)).TimeZone);
        }
        catch (JournalException)
        {
        }

        return Known(context);
    }

    /// <summary>
    /// Saves the device's time zone for a user who has none, because an email cannot ask the device. Only forms do this, because a GET
    /// never changes anything. The settings forms are left out, because they refuse to replace preferences that have just changed.
    /// </summary>
    public static async ValueTask<object?> SaveFirstAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        var isSettings = context.Request.Path.StartsWithSegments("/settings", StringComparison.OrdinalIgnoreCase);
        if (isSettings || context.GetCaller() is not { Self.IsUser: true } caller || OfDevice(context) is not { Id: not "UTC" } zone)
            return await next(invocation);
        try
        {
            var store = context.RequestServices.GetRequiredService<IPreferenceStore>();
            // Quiet hours without a time zone are in UTC, and must not move.
            if (await store.FindAsync(caller, context.RequestAborted) is { TimeZone: null, QuietHours: null } saved)
                await store.TryReplaceAsync(UserKey.Of(caller), saved, saved with { TimeZone = zone.Id }, context.RequestAborted);
        }
        catch (JournalException)
        {
            // The next form tries again.
        }

        return await next(invocation);
    }

    /// <summary>Null when the person has saved none. Then scripts use that of the device.</summary>
    public static NamedTimeZone? Of(HttpContext context) => context.Items[Key] as NamedTimeZone;

    /// <summary>Null when the browser has not told it, as on the first page, and without JavaScript.</summary>
    public static NamedTimeZone? OfDevice(HttpContext context) => LocalTime.Zone(context.Request.Cookies[DeviceCookie]);

    /// <summary>A time for the reader of this page, such as <c>31 Jan 2027, 10:30 UTC+1</c>.</summary>
    public static string Moment(this HttpContext context, DateTimeOffset at) => LocalTime.Text(at, context.Zone());

    /// <summary>The reader's time zone, or UTC if it is unknown.</summary>
    public static NamedTimeZone Zone(this HttpContext context) => Known(context) ?? NamedTimeZone.Utc;

    /// <summary>
    /// A time in few letters, such as <c>31 Jan, 10:30</c>. It has the year when that is another one than now, and says UTC when the time zone of the reader is
    /// not known.
    /// </summary>
    public static string ShortMoment(this HttpContext context, DateTimeOffset at, DateTimeOffset now)
    {
        var zone = Known(context) ?? NamedTimeZone.Utc;
        var (local, today) = (LocalTime.ToLocalTime(at, zone), LocalTime.ToLocalTime(now, zone));
        return local.ToString(local.Year == today.Year ? "d MMM, HH:mm" : "d MMM yyyy, HH:mm", CultureInfo.InvariantCulture) + (Known(context) is null ? " UTC" : "");
    }

    private static NamedTimeZone? Known(HttpContext context) => Of(context) ?? OfDevice(context);
}
