using Approvals.Host.Tests.Support.Api;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>Runs the whole service on a real loopback port, so that browsers can use it.</summary>
public sealed class BrowserTestHost : IAsyncDisposable
{
    private readonly InProcessServer factory;
    private readonly CollectingLog log = new();
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-site-").FullName;

    private BrowserTestHost(string environment, string? connectionString, (string Key, string Value)[] settings, Action<IServiceCollection>? changeServices = null)
    {
        File.WriteAllText(ClockOffset, "0");
        (string, string)[] all =
        [
            Testing.ServerSettings.HighTimeLimits, ("urls", "http://127.0.0.1:0"), ("Testing:ClockOffsetFile", ClockOffset),
            ("Database:Provider", connectionString is null ? "sqlite" : "postgres"),
            ("Database:ConnectionString", connectionString ?? PreparedDatabase.OnSqlite(directory)), .. settings,
        ];
        factory = new InProcessServer(environment, all, services =>
        {
            services.AddSingleton(LoggerFactory.Create(logging => logging.AddProvider(log)));
            changeServices?.Invoke(services);
        });
        factory.UseKestrel();
        factory.StartServer();
    }

    /// <summary>The warnings and errors so far.</summary>
    public IEnumerable<string> Log => log.Lines.Select(line => line.Text);

    public IServiceProvider Services => factory.Services;

    public Uri Url => factory.ClientOptions.BaseAddress;

    private string ClockOffset => Path.Combine(directory, "clock-offset");

    /// <summary>Starts in the Development environment, where a name is enough to sign in.</summary>
    public static BrowserTestHost Start(params (string Key, string Value)[] settings) => new("Development", null, settings);

    /// <summary>Starts in the Development environment, with services that the test has changed.</summary>
    public static BrowserTestHost StartWith(Action<IServiceCollection> changeServices) => new("Development", null, [], changeServices);

    public static BrowserTestHost StartIn(string environment, params (string Key, string Value)[] settings) => new(environment, null, settings);

    public static BrowserTestHost StartIn(string environment, Action<IServiceCollection> changeServices, (string, string)[] settings) =>
        new(environment, null, settings, changeServices);

    /// <summary>Starts one of several nodes on the same PostgreSQL database.</summary>
    public static BrowserTestHost StartOn(string connectionString, params (string Key, string Value)[] settings) => new("Development", connectionString, settings);

    public BrowserClient Visitor() => new(Url);

    public async Task<BrowserClient> SignedInAsync(string name, string roles = "requester, approver", string groups = "")
    {
        var client = Visitor();
        (await client.SignInAsync(name, roles, groups)).Status.ShouldBe(303);
        return client;
    }

    /// <summary>Sets the clock of the node this far ahead of the real time.</summary>
    public void AdvanceClock(TimeSpan by) => File.WriteAllText(ClockOffset, by.TotalSeconds.ToString(System.Globalization.CultureInfo.InvariantCulture));

    public async ValueTask DisposeAsync()
    {
        await factory.DisposeAsync();
        Directory.Delete(directory, recursive: true);
    }
}
