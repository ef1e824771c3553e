using Approvals.Application.People;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication;
using Approvals.Web.Components;

namespace Approvals.Web.Preferences;

/// <summary>Finds the person that the Delegate field names, so that a typo cannot send requests to nobody.</summary>
internal static class DelegateField
{
    public const string ErrorKey = "outOfOffice.delegate";

    /// <summary>Replaces a full name with the name of its account, if exactly one account has it.</summary>
    public static async Task<PreferenceForm> ResolveAsync(HttpContext context, PreferenceForm form)
    {
        if (form.ToPreferences().OutOfOffice?.DelegatePrincipal is not { } typed || await FindAsync(context, typed) is not null)
            return form;
        var accounts = await WithFullNameAsync(context, form);
        return accounts.Count == 1 ? form with { DelegateName = PersonField.Text(accounts[0].Name) } : form;
    }

    /// <returns>Null if the delegate can be saved. An absence that has ended needs no valid delegate.</returns>
    public static async Task<string?> FindErrorAsync(HttpContext context, PreferenceForm form, DateTimeOffset now)
    {
        var absence = form.ToPreferences().OutOfOffice;
        if (absence?.DelegatePrincipal is not { } name || absence.To <= now || await FindAsync(context, name) is not null)
            return null;
        if ((await WithFullNameAsync(context, form)).Count > 1)
            return "Several people have this name. Enter your delegate's email address.";
        if (context.GetIdentity()?.PasswordId is not null)
            return "No active account has this name. Enter your delegate's full name or email address.";

        // With single sign-on, a colleague is unknown until their first sign-in. A current absence delegates requests immediately.
        var needsConfirmation = absence.From <= now && form.ConfirmedDelegate != form.DelegateName;
        return needsConfirmation ? "No active user has this name. Correct it, or save again to send your requests to it." : null;
    }

    private static async Task<Member?> FindAsync(HttpContext context, Principal name)
    {
        var members = context.RequestServices.GetRequiredService<IMembershipReader>();
        return (await members.FindAsync([name], context.RequestAborted)).GetValueOrDefault(name);
    }

    private static Task<IReadOnlyList<Suggestion>> WithFullNameAsync(HttpContext context, PreferenceForm form) =>
        context.RequestServices.GetRequiredService<NameSuggestions>().WithFullNameAsync(form.DelegateName, context.RequestAborted);
}
