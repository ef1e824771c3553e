namespace Approvals.Host.Configuration;

internal static class AuthoritySection
{
    /// <summary>
    /// Reads an address that must be https, because somebody could replace keys, or read tokens, that are sent unencrypted. http is allowed on this machine only.
    /// </summary>
    public static Uri? AuthorityUrl(this SectionReader section, string key)
    {
        var url = section.Url(key);
        if (url is { Scheme: "http", IsLoopback: false })
            section.AddError(key, "must use https. Plain http is allowed only for localhost");
        return url;
    }
}
