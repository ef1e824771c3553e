using Approvals.Actors.Cluster;
using Approvals.Api.Redeeming;
using Approvals.Application;
using Approvals.Application.Accounts;
using Approvals.Application.Audit;
using Approvals.Application.PersonalData;
using Approvals.Channels;
using Approvals.Channels.GitHub;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.RateLimiting;
using Approvals.Storage;

namespace Approvals.Host.Configuration;

/// <summary>
/// All settings of this service, validated. No other class reads the configuration, except that the log reads its section <c>Serilog</c>.
/// </summary>
public sealed class ServiceSettings
{
    public required DatabaseOptions Database { get; init; }

    public required ApprovalsOptions Approvals { get; init; }

    public required AuthOptions Auth { get; init; }

    public required ChannelsOptions Channels { get; init; }

    /// <summary>The GitHub App as which the service answers deployments.</summary>
    public GitHubOptions GitHub => Channels.Of<GitHubOptions>();

    public required ClusterOptions Cluster { get; init; }

    /// <summary>The cluster of all nodes on one database; null on SQLite, where this process is the only node.</summary>
    public ApprovalsClusterSettings? Nodes { get; private init; }

    public required RateLimitOptions RateLimits { get; init; }

    public required ConnectionOptions Connections { get; init; }

    public required CorsOptions Cors { get; init; }

    public required ProxyOptions Proxies { get; init; }

    public required TemplateOptions Templates { get; init; }

    public required LoggingOptions Logging { get; init; }

    public required DataProtectionSection DataProtection { get; init; }

    public required AuditOptions Audit { get; init; }

    public required RetentionOptions Retention { get; init; }

    public required ReceiptOptions Receipts { get; init; }

    /// <summary>The address at which people reach the pages; null: messages contain no links.</summary>
    public Uri? PublicUrl { get; init; }

    /// <summary>The addresses in <c>--urls</c>.</summary>
    public IReadOnlyList<string> ListenAddresses { get; init; } = [];

    /// <summary>
    /// Where metrics and traces are sent; null: nowhere. The name is that of the OpenTelemetry SDK, which reads its other settings itself.
    /// </summary>
    public Uri? OtlpEndpoint { get; init; }

    /// <summary>The only port on which <c>/metrics</c> answers; null: every port that the service listens on.</summary>
    public int? MetricsPort { get; init; }

    /// <summary>For tests: a file with the number of seconds by which this node's clock is wrong.</summary>
    public string? ClockOffsetFile { get; init; }

    /// <summary>For tests, which start hundreds of servers and count their statements.</summary>
    public bool SkipsPageWarmUp { get; init; }

    /// <summary>For tests: <c>Testing:TimeLimitFactor</c>.</summary>
    public TimeLimits TimeLimits { get; init; } = TimeLimits.Standard;

    /// <summary>Why no approval can be exchanged for a token; null if it can.</summary>
    public string? RedeemingObstacle => PublicUrl is null
        ? "PublicUrl is not set (tokens use it as their issuer)"
        : DataProtection.Warning is null ? null : "neither DataProtection:KeyFile nor DataProtection:Certificate is set (anyone who can read the database could forge tokens)";

    /// <summary>Warnings for the log about settings that have no effect, or that are probably a mistake.</summary>
    public IReadOnlyList<string> Warnings { get; private set; } = [];

    /// <summary>Variables that look like a setting but have no effect. They are also in <see cref="Warnings"/>.</summary>
    public IReadOnlyList<MisspelledVariable> MisspelledVariables { get; private init; } = [];

    /// <summary>The warning about <c>Testing:TimeLimitFactor</c> outside Development. It has its own health check.</summary>
    public string? TimeLimitWarning { get; private init; }

    /// <summary>The options of the tokens for which approvals are redeemed.</summary>
    public TokenOptions Tokens => new(PublicUrl?.AbsoluteUri.TrimEnd('/') ?? "", Receipts.TokenLifetime, RedeemingObstacle);

    private IConfigurationRoot? Source { get; init; }

    /// <exception cref="ConfigurationException">The configuration is invalid. The exception names every error, not only the first.</exception>
    public static ServiceSettings Read(IConfigurationRoot configuration, bool development)
    {
        var errors = new List<string>();
        var root = new SectionReader(configuration, "", errors);
        // With its own reader, so that error messages do not offer the section to operators.
        var timeLimits = new TimeLimits(new SectionReader(configuration, "Testing", errors).Integer("TimeLimitFactor", 1, TimeLimits.MaxFactor) ?? 1);
        var database = DatabaseSection.Read(root.Section(nameof(Database)), timeLimits);
        var cluster = ClusterOptions.Read(root.Section(nameof(Cluster)), alone: development || database.Provider == DatabaseOptions.Sqlite, timeLimits);
        var gitHub = GitHubSection.Read(root.Section("Integrations").Section(nameof(GitHub)));
        var auth = AuthSection.Read(root.Section(nameof(Auth)), development, gitHub.Users);
        var hocon = HoconConfigurationProvider.TextIn(configuration);
        var settings = new ServiceSettings
        {
            Database = database,
            Approvals = ApprovalsOptions.Read(root.Section(nameof(Approvals))),
            Auth = auth,
            Channels = ChannelsSection.Read(root.Section(nameof(Channels)), auth.MembershipTrust, [gitHub], timeLimits),
            Cluster = cluster,
            Nodes = database.Provider == DatabaseOptions.Postgres ? new ApprovalsClusterSettings { Remoting = cluster.Remoting, Hocon = hocon } : null,
            RateLimits = RateLimitSection.Read(root.Section(nameof(RateLimits))),
            Connections = ConnectionOptions.Read(root.Section(nameof(Connections))),
            Cors = CorsOptions.Read(root.Section(nameof(Cors))),
            Proxies = ProxyOptions.Read(root.Section(nameof(Proxies))),
            Templates = TemplateOptions.Read(root.Section(nameof(Templates))),
            Logging = LoggingOptions.Read(root.Section(nameof(Logging)), development),
            DataProtection = DataProtectionSection.Read(
                root.Section(nameof(DataProtection)), development, generatesKeyFile: database.Provider == DatabaseOptions.Sqlite),
            Audit = new AuditOptions { RootsDirectory = root.Section(nameof(Audit)).Text(nameof(AuditOptions.RootsDirectory)) },
            Retention = RetentionSection.Read(root.Section(nameof(Retention))),
            Receipts = ReceiptOptions.Read(root.Section(nameof(Receipts))),
            PublicUrl = ReadPublicUrl(root),
            ListenAddresses = FrameworkSettings.AddressesIn(configuration),
            OtlpEndpoint = root.Url("OTEL_EXPORTER_OTLP_ENDPOINT"),
            MetricsPort = root.Section("Metrics").Integer("Port", 1, ushort.MaxValue),
            ClockOffsetFile = configuration["Testing:ClockOffsetFile"],
            SkipsPageWarmUp = configuration["Testing:SkipPageWarmUp"] == "true",
            MisspelledVariables = MisspelledVariable.FindIn(configuration),
            Source = configuration,
            TimeLimits = timeLimits,
            TimeLimitWarning = development || timeLimits.Factor == 1
                ? null
                : $"Testing:TimeLimitFactor is {timeLimits.Factor}, which delays the detection of failures. It is only for tests.",
        };
        if (settings.Channels.Retention > TimeSpan.Zero && settings.Channels.Retention < settings.Auth.MembershipTrust)
            root.Section(nameof(Channels)).AddError(nameof(ChannelsOptions.Retention), "must be at least Auth:MembershipTrust, or 0 to keep data indefinitely. A shorter period would delete group memberships that are still valid");
        root.AddErrorsForUnreadKeys(shared: nameof(Logging));
        errors.AddRange(ApprovalsClusterSettings.FindErrorsIn(hocon));
        errors.AddRange(FrameworkSettings.FindErrors(configuration).Concat(settings.PasskeyErrors));
        string?[] warnings =
        [
            LegacyEnvironmentVariables.WarningOf(configuration), ConfigurationSources.WarningOf(configuration), root.EnvironmentWarning, settings.Auth.Jwt.Warning, settings.Auth.Scim?.Warning, settings.Nodes?.Remoting.StartupWarning,
            settings.DataProtection.Warning, settings.LinkWarning, .. settings.ChannelWarnings, settings.Approvals.Warning,
            .. root.UnitWarnings, AdminSection.WarningOf(settings.Approvals.Admin), .. WorkloadWarnings.Of(auth),
        ];
        var misspellings = settings.MisspelledVariables.Select(variable => variable.Message).ToList();
        // A misspelling that is only a warning may be the cause of an error, so it is listed with the errors.
        if (errors.Count > 0 || settings.MisspelledVariables.Any(variable => variable.PreventsStartup))
            throw new ConfigurationException([.. errors, .. misspellings]);
        settings.Warnings = [.. misspellings, .. warnings.OfType<string>()];
        return settings;
    }

    internal IReadOnlyList<EffectiveSetting> ListEffective() => new EffectiveSettings(Source!, this).List();

    private string[] PasskeyErrors => Auth.RequirePasskey && RelyingParty.Of(PublicUrl).Obstacle is { } obstacle
        ? [$"Auth:Local:RequirePasskey would lock out all local users. {obstacle} Set PublicUrl to an HTTPS URL with a host name."]
        : [];

    private string? LinkWarning => PublicUrl is null && Channels.Configured().Any(type => type.IsForPeople && type.SendsMessages)
        ? "PublicUrl is not set, so notifications will not link to the request. Set it to the URL where users reach this server."
        : null;

    private IEnumerable<string> ChannelWarnings => ChannelTypes.All.SelectMany(type => type.WarningsOf(Channels));

    private static Uri? ReadPublicUrl(SectionReader root)
    {
        var url = root.Url(nameof(PublicUrl));
        if (url is not null && Links.FindError(url) is { } fault)
            root.AddError(nameof(PublicUrl), fault);
        return url;
    }
}
