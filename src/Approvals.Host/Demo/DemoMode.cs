using System.Security.Cryptography;
using Approvals.Host.Configuration;

namespace Approvals.Host.Demo;

/// <summary>Implements <c>--demo</c>: a server with sample data in a temporary database, which is deleted when the server stops.</summary>
public sealed class DemoMode : IDisposable
{
    /// <summary>Settings that would connect the demo to the data of a real installation.</summary>
    private static readonly string[] Ignored = ["Database:", "Audit:", "Integrations:", "Channels:Slack:AppToken", "PublicUrl"];

    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("approvals-demo-");

    public DemoMode(ConfigurationManager configuration)
    {
        var values = configuration.AsEnumerable().Where(pair => pair.Value is not null && Ignored.Any(prefix => pair.Key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)))
            .ToDictionary(pair => pair.Key, string? (_) => "", StringComparer.OrdinalIgnoreCase);
        values["Database:ConnectionString"] = Path.Combine(directory.FullName, "approvals.db");
        values["Auth:DevSignIn"] = "true";
        values["Auth:Local:Enabled"] = "false";
        values["Serilog:MinimumLevel:Default"] = "Error";
        if (IsMissing("Auth:Jwt:SigningKey") && IsMissing("Auth:Jwt:SigningKey_FILE"))
            values["Auth:Jwt:SigningKey"] = RandomNumberGenerator.GetHexString(64);
        if (IsMissing("urls") && IsMissing("http_ports"))
            values["urls"] = ServerUrl.Fallback;
        configuration.AddInMemoryCollection(values);

        bool IsMissing(string key) => string.IsNullOrEmpty(configuration[key]);
    }

    /// <summary>Adds the sample data after the server has started, and then explains how to sign in.</summary>
    public static void AddSampleData(WebApplication app, ServiceSettings settings) => app.Lifetime.ApplicationStarted.Register(() => _ = Task.Run(async () =>
    {
        var url = ServerUrl.Of(publicUrl: null, app.Urls) ?? ServerUrl.Fallback;
        try
        {
            await DemoCommand.RunAsync([DemoCommand.Verb, "--url", url], settings.Auth.Jwt, TimeProvider.System, Console.Out, Console.Error);
            await Console.Out.WriteLineAsync($"\nOpen {url}/sign-in on this machine and choose a user. No password is needed.\n");
            await Console.Out.WriteLineAsync(DemoCommand.DescribeApprovers());
            await Console.Out.WriteLineAsync("\nPress Ctrl+C to stop the demo and delete its data.");
        }
        catch (Exception fault) when (fault is HttpRequestException or InvalidOperationException or TimeoutException or OperationCanceledException)
        {
            if (!app.Lifetime.ApplicationStopping.IsCancellationRequested)
                await Console.Error.WriteLineAsync($"The sample data could not be added: {fault.Message}");
        }
    }));

    public void Dispose() => directory.Delete(recursive: true);
}
