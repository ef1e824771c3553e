using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using Approvals.Host.Tests.Deploy;
using Approvals.Testing;

namespace Approvals.Host.Tests.Redeeming.Strangers;

/// <summary>Apache with <c>mod_auth_openidc</c>, and the settings that <c>docs/integrate/redeem.md</c> has for it.</summary>
internal sealed class ApacheStranger : IStranger
{
    private const string Program = "/usr/sbin/apache2";

    /// <summary>Others may read it, because Apache gives up the rights of root before it reads the page.</summary>
    private readonly string directory = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"approvals-apache-{Guid.NewGuid():N}")).FullName;

    private readonly int port = Ports.Free();
    private readonly HttpClient client;
    private Process? process;

    private ApacheStranger() => client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port.ToString(CultureInfo.InvariantCulture)}") };

    public static async Task<ApacheStranger> StartAsync(string issuer)
    {
        File.Exists(Program).ShouldBeTrue("install apache2 and libapache2-mod-auth-openidc first; ./test --release does");
        var apache = new ApacheStranger();
        await apache.LaunchAsync(new MarkdownPage("docs/integrate/redeem.md").Blocks("apache").Single()
            .Replace("https://approvals.example.com", issuer, StringComparison.Ordinal));
        return apache;
    }

    public async Task<bool> OpensAsync(string? token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/deploy/page.txt");
        if (token is not null)
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        using var answer = await client.SendAsync(request);
        return answer.StatusCode == HttpStatusCode.OK;
    }

    public async ValueTask DisposeAsync()
    {
        client.Dispose();
        if (process is not null)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
            process.Dispose();
        }

        Directory.Delete(directory, recursive: true);
    }

    private async Task LaunchAsync(string settings)
    {
        var site = Directory.CreateDirectory(Path.Combine(directory, "site", "deploy")).FullName;
        await File.WriteAllTextAsync(Path.Combine(site, "page.txt"), "open");
        var modules = new[] { "mpm_event", "authn_core", "authz_core", "authz_user", "auth_openidc" }.Select(module => $"LoadModule {module}_module /usr/lib/apache2/modules/mod_{module}.so");
        var file = Path.Combine(directory, "httpd.conf");
        await File.WriteAllTextAsync(
            file,
            $"""
            ServerRoot {directory}
            ServerName localhost
            Listen 127.0.0.1:{port.ToString(CultureInfo.InvariantCulture)}
            PidFile {directory}/httpd.pid
            ErrorLog {directory}/error.log
            Mutex posixsem
            {string.Join('\n', modules)}
            {(Environment.IsPrivilegedProcess ? "User nobody\nGroup nogroup" : "")}
            DocumentRoot {directory}/site
            {settings}
            """);
        ProcessReaper.EnsureStarted();
        process = Process.Start(new ProcessStartInfo(Program, ["-D", "FOREGROUND", "-f", file]) { UseShellExecute = false })!;
        await Eventually.Async(
            async () =>
            {
                process.HasExited.ShouldBeFalse(File.Exists(Path.Combine(directory, "error.log")) ? await File.ReadAllTextAsync(Path.Combine(directory, "error.log")) : "Apache has ended");
                try
                {
                    return !await OpensAsync(null);
                }
                catch (HttpRequestException)
                {
                    // It does not listen yet.
                    return false;
                }
            },
            because: "Apache does not answer");
    }
}
