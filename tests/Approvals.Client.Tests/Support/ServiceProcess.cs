using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Reflection;
using Approvals.Testing;

namespace Approvals.Client.Tests.Support;

/// <summary>The real service in a process of its own, with SQLite. All tests of the collection share it.</summary>
public sealed class ServiceProcess : IAsyncLifetime
{
    /// <summary>The assembly that <c>./test</c> has published, or else the assembly of the normal build.</summary>
    private static readonly string Assembly = Environment.GetEnvironmentVariable("APPROVALS_HOST") ?? Metadata("HostAssembly");

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-client-").FullName;
    private Process process = null!;

    public Uri Address { get; } = new(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{Ports.Free()}"));

    public static string Metadata(string key) =>
        typeof(ServiceProcess).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == key).Value!;

    public static string TokenOf(string name, params string[] roles) => Tokens.Create(name, roles, []);

    public ApprovalsClient ClientOf(string name, params string[] roles) => new(Address, TokenOf(name, roles));

    public async Task InitializeAsync()
    {
        ProcessReaper.EnsureStarted();
        ProcessReaper.Remove(directory);
        await StartAsync();
    }

    public async Task DisposeAsync()
    {
        await KillAsync();
        Directory.Delete(directory, recursive: true);
    }

    /// <summary>Starts the service with the data that it had before, and waits until it is ready.</summary>
    public async Task StartAsync()
    {
        // The output goes nowhere and not into a pipe, because a pipe that nobody reads stops the service when it is full.
        var start = new ProcessStartInfo("/bin/sh", ["-c", "exec dotnet \"$0\" --urls \"$1\" >host.log 2>&1", Assembly, Address.ToString()]) { WorkingDirectory = directory };
        start.Environment["Database__Provider"] = "sqlite";
        start.Environment["Database__ConnectionString"] = "Data Source=approvals.db";
        start.Environment["Auth__Jwt__SigningKey"] = Tokens.SigningKey;
        start.Environment["RateLimits__PermitsPerMinute"] = "0";
        start.Environment["Testing__TimeLimitFactor"] = $"{TestTimeLimits.Factor}";
        process = Process.Start(start)!;
        using var http = new HttpClient { BaseAddress = Address };
        await Eventually.Async(() => IsReadyAsync(http), TimeSpan.FromSeconds(90), "the service did not become ready");
    }

    /// <summary>Kills the service (kill -9) and waits for its end.</summary>
    public async Task KillAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
    }

    private async Task<bool> IsReadyAsync(HttpClient http)
    {
        if (process.HasExited)
            throw new InvalidOperationException("The service ended:\n" + await File.ReadAllTextAsync(Path.Combine(directory, "host.log")));
        try
        {
            using var answer = await http.GetAsync(new Uri("health/ready", UriKind.Relative));
            return answer.StatusCode == HttpStatusCode.OK;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
