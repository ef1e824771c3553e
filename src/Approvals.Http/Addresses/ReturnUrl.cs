namespace Approvals.Http.Addresses;

/// <summary>
/// The page that a person sees after the sign-in. It is always a page of this service, whatever address the link contains. In links it begins with
/// the path of <c>PublicUrl</c>, and in the code at the service's own root.
/// </summary>
public static class ReturnUrl
{
    public const string Home = "/";

    public static string Of(HttpContext context, string? wanted) => IsLocal(wanted) && context.Links().RemoveBase(wanted!) is var path && IsLocal(path) ? Encode(path) : Home;

    /// <summary>The address of the sign-in page, which leads to one of our pages afterwards.</summary>
    public static string SignInFor(HttpContext context, string path) => "/sign-in" + QueryString.Create("returnUrl", context.Links().To(IsLocal(path) ? path : Home));

    /// <summary>
    /// True for a path on this host. Browsers read <c>//host</c> and <c>/\host</c> as another host, and remove tabs and line ends before they read
    /// the address.
    /// </summary>
    public static bool IsLocal(string? url) =>
        url is ['/', ..] && (url.Length == 1 || url[1] is not ('/' or '\\')) && !url.Any(char.IsControl) && url.Length <= 2000;

    /// <summary>Leaves only ASCII characters, because the server refuses to send others in a header.</summary>
    private static string Encode(string path) =>
        string.Concat(path.EnumerateRunes().Select(rune => rune.IsAscii ? rune.ToString() : Uri.EscapeDataString(rune.ToString())));
}
