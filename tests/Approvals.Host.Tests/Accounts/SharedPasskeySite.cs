namespace Approvals.Host.Tests.Accounts;

/// <summary>Servers with local accounts, at a public URL where browsers accept passkeys.</summary>
public sealed class SharedPasskeySite : SharedLocalSite
{
    public const string Origin = "http://localhost:8080";

    private protected override Task<LocalSite> StartServerAsync(string provider) => LocalSite.StartAsync(provider, ("PublicUrl", Origin));
}
