using Approvals.Application.Preferences;
using Approvals.Application.Sessions;
using Approvals.Channels;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Sessions;
using Approvals.Http.Binding;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Preferences;

/// <summary>The settings page: how a person wants to be notified, and who is their delegate while they are out of office.</summary>
internal static class PreferencePages
{
    public static void MapSettings(this RouteGroupBuilder pages)
    {
        pages.MapGet("/settings", Show);
        var forms = pages.MapForms();
        forms.MapPost("/settings", Save).WithListFields(field => field == "kinds" || field.StartsWith("channels.", StringComparison.Ordinal));
        forms.MapPost("/settings/sessions/end", EndSession);
        forms.MapPost("/settings/absence/end", EndAbsence);
    }

    private static async Task<IResult> Show(
        HttpContext context, IPreferenceStore store, SessionTickets sessions, TimeProvider time)
    {
        var preferences = await store.FindAsync(context.Person(), context.RequestAborted);
        return Page.Of<PreferencePage>(new PreferenceModel(PreferenceForm.Of(preferences, ReaderTimeZone.OfDevice(context)), ChannelTypes.Names)
        {
            Now = time.GetUtcNow(),
            Sessions = await Part.TryAsync(sessions.OfCallerAsync(context.Person(), context.RequestAborted)),
            Session = context.GetIdentity()?.SessionId,
            Saved = context.Request.Query.ContainsKey("done") ? PreferenceModel.SavedText(preferences, context.Request.Query["typed"]) : null,
        });
    }

    /// <summary>Nobody learns whether the session of another person exists.</summary>
    private static async Task<IResult> EndSession(HttpContext context, SessionTickets sessions, SessionDirectory directory)
    {
        var wanted = (await BodyReader.ReadFormAsync(context))["id"].ToString();
        if ((await sessions.OfCallerAsync(context.Person(), context.RequestAborted)).FirstOrDefault(session => session.Id.ToString() == wanted) is { } own)
            await directory.EndAsync(own.Id);
        return new SeeOther("/settings");
    }

    /// <summary>Ends only a current absence, so that an outdated page cannot delete one that is planned.</summary>
    private static async Task<IResult> EndAbsence(HttpContext context, IPreferenceStore store, PreferenceService service, TimeProvider time)
    {
        var caller = context.Person();
        if (!caller.CanChangePreferences)
            return TypedResults.StatusCode(StatusCodes.Status403Forbidden);
        var stored = await store.FindAsync(caller, context.RequestAborted);
        var isAway = stored.OutOfOffice?.DelegateAt(time.GetUtcNow()) is not null;
        if (isAway && !await service.TryReplaceAsync(caller, stored, stored with { OutOfOffice = null }, context.RequestAborted))
            return new SeeOther("/settings#out-of-office");
        return new SeeOther(ReturnUrl.Of(context, (await BodyReader.ReadFormAsync(context))["returnUrl"]));
    }

    private static async Task<IResult> Save(
        HttpContext context, IPreferenceStore store, PreferenceService preferenceService, TimeProvider time)
    {
        if (!context.Person().CanChangePreferences)
            return TypedResults.StatusCode(StatusCodes.Status403Forbidden);
        var form = await DelegateField.ResolveAsync(context, PreferenceForm.Read(await BodyReader.ReadFormAsync(context)));
        var preferences = form.ToPreferences();
        var errors = new ValidationErrors();
        preferences.Check(errors, ChannelTypes.Names, context.Person());
        if (!errors.Any && await DelegateField.FindErrorAsync(context, form, time.GetUtcNow()) is { } error)
        {
            errors.Add(DelegateField.ErrorKey, error);
            form = form with { ConfirmedDelegate = form.DelegateName };
        }

        if (errors.Any)
        {
            var again = new PreferenceModel(form, ChannelTypes.Names) { Now = time.GetUtcNow(), Errors = errors.ToErrors() };
            return Page.Of<PreferencePage>(again, StatusCodes.Status422UnprocessableEntity);
        }

        if (!await TrySaveAsync(context, store, preferenceService, form.Version, preferences))
        {
            // The page has the new version, so that the person can replace what was stored meanwhile.
            form = form with { Version = PreferenceForm.VersionOf(await store.FindAsync(context.Person(), context.RequestAborted)) };
            var again = new PreferenceModel(form, ChannelTypes.Names) { Now = time.GetUtcNow(), IsOutdated = true };
            return Page.Of<PreferencePage>(again, StatusCodes.Status409Conflict);
        }

        // The redirect contains a typed local time only when that time does not exist, because the clock is put forward then. The page explains it.
        var typed = new[] { form.OutOfOfficeFrom, form.OutOfOfficeTo }.Where(text => PreferenceForm.Parse(text) is { } local && form.Zone.IsInvalidTime(local));
        return new SeeOther("/settings" + QueryString.Create(typed.Select(text => KeyValuePair.Create<string, string?>("typed", text)).Prepend(new("done", "true"))));
    }

    /// <param name="version">That of the form. A form without one replaces whatever is stored.</param>
    /// <returns>False if other preferences were stored since the form was opened.</returns>
    private static async Task<bool> TrySaveAsync(HttpContext context, IPreferenceStore store, PreferenceService service, string version, PersonalPreferences preferences)
    {
        if (version.Length == 0)
        {
            await service.PutAsync(context.Person(), preferences, context.RequestAborted);
            return true;
        }

        var read = await store.FindAsync(context.Person(), context.RequestAborted);
        var stored = PreferenceForm.VersionOf(read);
        // Any other form, such as the sign-in prompt for this save, can have stored the device's time zone in the meantime.
        if (read.TimeZone == ReaderTimeZone.OfDevice(context)?.Id && version == PreferenceForm.VersionOf(read with { TimeZone = null }))
            version = stored;
        // The form is sent twice by a double click, and by a reload after the answer was lost. Then its own preferences are stored.
        return (version == stored || PreferenceForm.VersionOf(preferences) == stored)
            && await service.TryReplaceAsync(context.Person(), read, preferences, context.RequestAborted);
    }
}
