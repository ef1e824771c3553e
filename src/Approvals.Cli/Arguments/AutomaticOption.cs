using System.CommandLine;

namespace Approvals.Cli.Arguments;

/// <summary>The <c>--automatic</c> filter of the history and the statistics. It is not a flag, because it has three states.</summary>
internal sealed class AutomaticOption
{
    public AutomaticOption() => Option.AcceptOnlyFromAmong("true", "false");

    public Option<string?> Option { get; } = new("--automatic")
    {
        Description = "Select (true) or omit (false) automatic approvals.",
        HelpName = "true|false",
    };

    public bool? Read(ParseResult parsed) => parsed.GetValue(Option) is { } text ? text == "true" : null;
}
