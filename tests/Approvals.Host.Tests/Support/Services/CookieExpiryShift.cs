using Microsoft.Net.Http.Headers;

namespace Approvals.Host.Tests.Support.Services;

/// <summary>Moves the expiry of each cookie, because a cookie container always compares it with the system clock.</summary>
internal sealed class CookieExpiryShift(TimeSpan shift) : DelegatingHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await base.SendAsync(request, cancellationToken);
        if (!response.Headers.TryGetValues(HeaderNames.SetCookie, out var values))
            return response;
        var cookies = SetCookieHeaderValue.ParseList([.. values]);
        response.Headers.Remove(HeaderNames.SetCookie);
        foreach (var cookie in cookies)
        {
            cookie.Expires += shift;
            response.Headers.Add(HeaderNames.SetCookie, cookie.ToString());
        }

        return response;
    }
}
