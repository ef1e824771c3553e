using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication;

/// <summary>Stores the caller in the request, and returns it to the endpoints.</summary>
public static class CallerAccess
{
    /// <summary>Returns null for a request without valid credentials.</summary>
    public static Caller? GetCaller(this HttpContext context) => context.Features.Get<Caller>();

    public static void SetCaller(this HttpContext context, Caller caller) => context.Features.Set(caller);

    /// <summary>What the credential proves; null for a request without valid credentials.</summary>
    public static Identity? GetIdentity(this HttpContext context) => context.Features.Get<Identity>();

    public static void SetIdentity(this HttpContext context, Identity identity) => context.Features.Set(identity);

    /// <summary>
    /// When the caller's credential expires. Streams and long polls must end then. Null: never, as with the API keys of the configuration.
    /// </summary>
    public static DateTimeOffset? GetCallerEnd(this HttpContext context) => context.Features.Get<CallerEnd>()?.At;

    public static void SetCallerEnd(this HttpContext context, DateTimeOffset? end)
    {
        if (end is { } at)
            context.Features.Set(new CallerEnd(at));
    }

    /// <summary>Whether the caller's key may request tokens in the names of people.</summary>
    public static bool MayEmbed(this HttpContext context) => context.Features.Get<EmbedRight>() is not null;

    public static void SetMayEmbed(this HttpContext context) => context.Features.Set(EmbedRight.Given);

    private sealed record CallerEnd(DateTimeOffset At);

    private sealed record EmbedRight
    {
        public static readonly EmbedRight Given = new();
    }
}
