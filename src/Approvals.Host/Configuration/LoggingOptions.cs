namespace Approvals.Host.Configuration;

/// <summary>The settings in the section <c>Logging</c> that this service reads. The log levels are in the section <c>Serilog</c>.</summary>
public sealed class LoggingOptions
{
    public LogFormat Format { get; init; }

    /// <summary>Successful requests are logged at Debug, and at Information when they took longer than this.</summary>
    public TimeSpan SlowRequest { get; init; } = TimeSpan.FromSeconds(1);

    public static LoggingOptions Read(SectionReader section, bool development) => new()
    {
        Format = section.Choice(nameof(Format), development || !Console.IsOutputRedirected ? LogFormat.Text : LogFormat.Json),
        SlowRequest = section.Duration(nameof(SlowRequest)) ?? new LoggingOptions().SlowRequest,
    };
}
