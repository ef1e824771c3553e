using Approvals.Application.Preferences;
using Approvals.Channels;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;

namespace Approvals.Api.Preferences;

/// <summary>Reads and replaces the caller's preferences: channels, quiet hours and out of office.</summary>
internal static class PreferenceEndpoints
{
    public static void MapPreferences(this RouteGroupBuilder api)
    {
        api.MapGet("/preferences", Get).WithName("GetPreferences")
            .WithSummary("Retrieves your preferences: notification channels for each event, quiet hours, and out-of-office settings.");
        api.MapPut("/preferences", Put).WithName("PutPreferences").WithSummary("Replaces your preferences. For events that you omit, the channels set in each request apply.")
            .Accepts<PersonalPreferences>(JsonAnswer.ContentType).ProducesProblem(ErrorKind.Forbidden, ErrorKind.SignInRequired);
    }

    private static async Task<JsonAnswer<PersonalPreferences>> Get(IPreferenceStore store, HttpContext context) =>
        JsonAnswer.Of(await store.FindAsync(context.GetRequiredCaller(), context.RequestAborted));

    private static async Task<JsonAnswer<PersonalPreferences>> Put(PreferencesRequest request, PreferenceService preferences, CancellationToken cancellationToken)
    {
        await preferences.PutAsync(request.Caller, request.Preferences, cancellationToken);
        return JsonAnswer.Of(request.Preferences);
    }
}

public sealed record PreferencesRequest(Caller Caller, PersonalPreferences Preferences)
{
    public static async ValueTask<PreferencesRequest> BindAsync(HttpContext context)
    {
        var body = await BodyReader.ReadAsync<PersonalPreferences>(context);
        if (!body.Caller.CanChangePreferences)
            throw new ProblemException(new Problem(ErrorKind.Forbidden, "A workload token cannot change the preferences of its service."));
        var (caller, preferences) = (body.Caller, body.Value.Normalized());
        var errors = new ValidationErrors();
        preferences.Check(errors, ChannelTypes.Names, caller);
        ProblemException.ThrowIfAny(errors);
        return new PreferencesRequest(caller, preferences);
    }
}
