using Serilog;
using Serilog.Settings.Configuration;

namespace Approvals.Host.Configuration;

/// <summary>Checks settings that the web server and the log read themselves, and refuse only when the service starts.</summary>
internal static class FrameworkSettings
{
    private const string Addresses = "urls";

    /// <summary>The assembly is named, so that Serilog does not search every assembly for sinks at the start.</summary>
    public static ConfigurationReaderOptions LogReader { get; } = new(typeof(ConsoleLoggerConfigurationExtensions).Assembly);

    public static string[] AddressesIn(IConfiguration configuration) =>
        (configuration[Addresses] ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    public static IEnumerable<string> FindErrors(IConfiguration configuration)
    {
        var endpoints = configuration.GetSection("Kestrel:Endpoints").GetChildren().Select(endpoint => (endpoint.Path + ":Url", endpoint["Url"]));
        var addresses = AddressesIn(configuration).Select(address => (Addresses, (string?)address));
        foreach (var (key, address) in addresses.Concat(endpoints).Where(item => !IsAddress(item.Item2)))
            yield return $"{key} has an invalid value: '{address}'. Expected a URL such as http://0.0.0.0:8080.";
        if (LogError(configuration) is { } error)
            yield return $"Serilog: {error}";
    }

    private static bool IsAddress(string? text)
    {
        try
        {
            return text is not null && BindingAddress.Parse(text).Scheme is "http" or "https";
        }
        catch (FormatException)
        {
            return false;
        }
    }

    private static string? LogError(IConfiguration configuration)
    {
        try
        {
            new LoggerConfiguration().ReadFrom.Configuration(configuration, LogReader);
            return null;
        }
        catch (InvalidOperationException wrong)
        {
            return wrong.Message;
        }
    }
}
