namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>The service in production, and the OpenID Connect provider at which its users sign in.</summary>
public sealed class OidcSite : IAsyncDisposable
{
    private readonly bool ownsProvider;

    private OidcSite(OidcProvider provider, BrowserTestHost service, bool ownsProvider) => (Provider, Service, this.ownsProvider) = (provider, service, ownsProvider);

    public OidcProvider Provider { get; }

    public BrowserTestHost Service { get; }

    /// <param name="accounts">The accounts of the provider: their claims by the name that signs in.</param>
    public static async Task<OidcSite> StartAsync(object accounts, params (string Key, string Value)[] settings)
    {
        var provider = new OidcProvider();
        provider.SetAccounts(accounts);
        var site = new OidcSite(provider, InProduction(provider, settings), ownsProvider: true);
        await provider.StartAsync(site.Service.Url);
        return site;
    }

    /// <summary>Starts another service whose users sign in at the same provider.</summary>
    /// <param name="accounts">The accounts that the provider has from now on.</param>
    /// <param name="settings">More settings of the service.</param>
    public OidcSite StartAnother(object accounts, params (string Key, string Value)[] settings) => StartAnother(accounts, provider => InProduction(provider, settings));

    /// <param name="accounts">The accounts that the provider has from now on.</param>
    /// <param name="start">Starts the service with the settings of the provider.</param>
    public OidcSite StartAnother(object accounts, Func<OidcProvider, BrowserTestHost> start)
    {
        Provider.SetAccounts(accounts);
        return new OidcSite(Provider, start(Provider), ownsProvider: false);
    }

    /// <summary>Signs in at the provider as a browser does. Returns the callback address, which leads back to the service.</summary>
    public async Task<string> AtProviderAsync(BrowserClient client, string login, string returnUrl = "/")
    {
        var next = (await client.GetAsync("/sign-in/provider?returnUrl=" + Uri.EscapeDataString(returnUrl))).Header("Location")!;
        while (new Uri(new Uri(Provider.Authority), next) is var address && !address.AbsolutePath.EndsWith("/sign-in/callback", StringComparison.Ordinal))
        {
            var answer = address.AbsolutePath.StartsWith("/interaction/", StringComparison.Ordinal)
                ? await client.PostFormAsync(address.AbsoluteUri, [("prompt", "login"), ("login", login), ("password", "any")])
                : await client.GetAsync(address.AbsoluteUri);
            next = answer.Header("Location").ShouldNotBeNull(answer.Text);
        }

        return next;
    }

    /// <summary>Signs in at the provider and at the service.</summary>
    public async Task SignInAsync(BrowserClient client, string login) =>
        (await client.GetAsync(await AtProviderAsync(client, login))).SetCookie("approvals").ShouldNotBeNull();

    public async ValueTask DisposeAsync()
    {
        await Service.DisposeAsync();
        if (ownsProvider)
            await Provider.DisposeAsync();
    }

    private static BrowserTestHost InProduction(OidcProvider provider, params (string Key, string Value)[] settings) =>
        BrowserTestHost.StartIn("Production", [.. provider.Settings, .. settings]);
}
