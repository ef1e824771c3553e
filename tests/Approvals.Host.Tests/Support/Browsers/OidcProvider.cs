using System.Diagnostics;
using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>Runs the npm package <c>oidc-provider</c>, which the OpenID Foundation has certified, in its own process.</summary>
public sealed class OidcProvider : IAsyncDisposable
{
    public const string ClientSecret = "a-secret-of-the-tests";

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-oidc-").FullName;
    private readonly int port = Ports.Free();
    private Process? process;

    public string Authority => $"http://127.0.0.1:{port}";

    private string Accounts => Path.Combine(directory, "accounts.json");

    /// <summary>The settings with which the service uses this provider.</summary>
    public (string Key, string Value)[] Settings =>
        [("Auth:Oidc:Authority", Authority), ("Auth:Oidc:ClientId", "approvals"), ("Auth:Oidc:ClientSecret", ClientSecret)];

    /// <summary>Sets the accounts of the provider. The next response of the provider already uses them.</summary>
    public void SetAccounts(object accounts) => File.WriteAllText(Accounts, JsonSerializer.Serialize(accounts));

    /// <summary>Starts the provider. It accepts only the callback address of this service, on loopback at any port.</summary>
    public async Task StartAsync(Uri site)
    {
        var folder = Path.Combine(Root(), "tests", "npm");
        Directory.Exists(Path.Combine(folder, "node_modules", "oidc-provider")).ShouldBeTrue("run 'npm ci' in tests/npm first; ./test does");
        var start = new ProcessStartInfo("node") { WorkingDirectory = folder, RedirectStandardOutput = true, RedirectStandardError = true, UseShellExecute = false };
        foreach (var argument in new[] { "provider.mjs", port.ToString(System.Globalization.CultureInfo.InvariantCulture), Accounts, site.AbsoluteUri.TrimEnd('/') + "/sign-in/callback" })
            start.ArgumentList.Add(argument);
        process = Process.Start(start)!;
        process.ErrorDataReceived += (_, _) => { };
        process.BeginErrorReadLine();
        (await process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(60))).ShouldBe("listening on " + Authority);
    }

    public async Task StopAsync()
    {
        if (process is not { HasExited: false })
            return;
        process.Kill();
        await process.WaitForExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        process?.Dispose();
        Directory.Delete(directory, recursive: true);
    }

    private static string Root()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Approvals.sln")))
            folder = folder.Parent ?? throw new InvalidOperationException("No Approvals.sln above the tests.");
        return folder.FullName;
    }
}
