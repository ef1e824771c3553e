using Approvals.Host.Configuration;

namespace Approvals.Host.CommandLine;

/// <summary>Divides the command line into settings, settings files, and a command with its options.</summary>
public sealed class ServerArguments
{
    public const string ConfigOption = "--config";
    public const string EnvFileOption = "--env-file";
    public const string DemoOption = "--demo";

    /// <summary>The top-level names that ASP.NET Core and the log read.</summary>
    private static readonly string[] HostOptions =
    [
        "urls", "environment", "applicationName", "contentRoot", "webroot", "http_ports", "https_ports", "https_port", "server.urls", "AllowedHosts",
        "preferHostingUrls", "detailedErrors", "captureStartupErrors", "startupAssembly", "hostingStartupAssemblies", "hostingStartupExcludeAssemblies",
        "preventHostingStartup", "suppressStatusMessages", "staticWebAssets", "shutdownTimeoutSeconds", "startupTimeoutSeconds",
        "servicesStartConcurrently", "servicesStopConcurrently", "ForwardedHeaders_Enabled", "hostBuilder", "Kestrel", "Serilog", "Testing",
    ];

    /// <summary>The settings that have no colon in their name, and the names of the sections.</summary>
    public static IReadOnlySet<string> TopLevelNames { get; } =
        SettingCatalog.Tables.Values.SelectMany(table => table).Select(setting => setting.Name.Split(':')[0]).Concat(HostOptions).ToHashSet(StringComparer.OrdinalIgnoreCase);

    private readonly List<string> settings = [];
    private readonly List<string> configFiles = [];
    private readonly List<string> envFiles = [];
    private readonly List<string> command = [];

    /// <summary>Each setting has the form <c>--Key=value</c>.</summary>
    public IReadOnlyList<string> Settings => settings;

    public IReadOnlyList<string> ConfigFiles => configFiles;

    public IReadOnlyList<string> EnvFiles => envFiles;

    /// <summary>All other arguments.</summary>
    public IReadOnlyList<string> Command => command;

    /// <summary>The last argument, if it needs a value and has none.</summary>
    public string? Incomplete { get; private set; }

    public bool IsDemo => command is [DemoOption];

    public bool StartsServer => Incomplete is null && (command.Count == 0 || IsDemo);

    public static ServerArguments Of(IReadOnlyList<string> args)
    {
        var result = new ServerArguments();
        for (var i = 0; i < args.Count; i++)
        {
            var parts = args[i].Split('=', 2);
            var files = parts[0] switch { ConfigOption => result.configFiles, EnvFileOption => result.envFiles, _ => null };
            var key = files is null ? result.SettingIn(parts) : null;
            if (files is null && key is null)
                result.command.Add(args[i]);
            else if ((parts.Length == 2 ? parts[1] : args.ElementAtOrDefault(++i)) is not { } value)
                result.Incomplete = parts[0];
            else
                (files ?? result.settings).Add(key is null ? value : $"--{key}={value}");
        }

        return result;
    }

    /// <summary>ASP.NET Core also accepts <c>/Key value</c> and <c>Key=value</c>. After an option of a command, such a word is the value of that option.</summary>
    private string? SettingIn(string[] parts)
    {
        var name = parts[0];
        var key = name.StartsWith("--", StringComparison.Ordinal) ? name[2..]
            : command is [.., ['-', ..] option] && option != DemoOption && !option.Contains('=', StringComparison.Ordinal) ? null
            : name.StartsWith('/') ? name.LastIndexOf('/') == 0 ? name[1..] : null
            : parts.Length == 2 ? name
            : null;
        return key is not null && (key.Contains(':', StringComparison.Ordinal) || TopLevelNames.Contains(key) || key.StartsWith("OTEL_", StringComparison.OrdinalIgnoreCase)) ? key : null;
    }
}
