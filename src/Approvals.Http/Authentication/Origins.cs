namespace Approvals.Http.Authentication;

/// <summary>
/// Decides which web pages may send requests in a person's name. A browser adds the cookie to a request whatever page sent it, so the origin of the
/// page decides: our own, or for bearer tokens one that the operator listed.
/// </summary>
public sealed class Origins(Uri? publicUrl, IReadOnlyList<string> listed)
{
    private readonly string? published = publicUrl?.GetLeftPart(UriPartial.Authority);

    public IReadOnlyList<string> Listed => listed;

    /// <summary>
    /// True only when the browser says that one of our own pages sent the request. Browsers that know Sec-Fetch-Site always send it to https
    /// addresses and to this machine; without it the header Origin decides.
    /// </summary>
    public bool IsFromOwnPage(HttpRequest request) => request.Headers["Sec-Fetch-Site"] switch
    {
        [{ } site] => site == "same-origin",
        [] => request.Headers.Origin is [{ } origin] && IsOwn(request, origin),
        _ => false,
    };

    /// <summary>
    /// Whether a WebSocket may be opened. Browsers do not apply the same-origin policy to WebSockets, but always send an Origin. Other programs send
    /// none, and have no cookie that a page could misuse.
    /// </summary>
    /// <param name="byCookie">Whether the session cookie identifies the caller. Then only our own pages may connect.</param>
    public bool MayConnect(HttpRequest request, bool byCookie) => request.Headers.Origin switch
    {
        [] => !byCookie,
        [{ } origin] => IsOwn(request, origin) || (!byCookie && listed.Contains(origin, StringComparer.Ordinal)),
        _ => false,
    };

    private bool IsOwn(HttpRequest request, string origin) =>
        string.Equals(origin, published, StringComparison.OrdinalIgnoreCase)
        || string.Equals(origin, $"{request.Scheme}://{request.Host}", StringComparison.OrdinalIgnoreCase);
}
