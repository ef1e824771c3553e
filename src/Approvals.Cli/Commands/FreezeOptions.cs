using System.CommandLine;

namespace Approvals.Cli.Commands;

/// <summary>The options that a freeze and a freeze schedule have in common.</summary>
internal sealed class FreezeOptions
{
    public Option<string> Reason { get; } =
        new("--reason") { Description = "The reason, which everyone sees.", HelpName = "TEXT", Required = true };

    public Option<string[]> Policies { get; } =
        new("--policy") { Description = "Freeze only this policy. Can be repeated. Default: all requests.", HelpName = "NAME" };

    public Option<string[]> Except { get; } =
        new("--except") { Description = "Freeze all requests except those under this policy. Can be repeated.", HelpName = "NAME" };

    /// <exception cref="UsageException">Both options were given.</exception>
    public (string[]? Policies, string[]? Except) ScopeIn(ParseResult parsed)
    {
        var policies = NamesIn(Policies);
        var except = NamesIn(Except);
        if (policies is not null && except is not null)
            throw new UsageException("Use either --policy or --except, not both.");
        return (policies, except);

        string[]? NamesIn(Option<string[]> option) => parsed.GetValue(option) is { Length: > 0 } names ? names : null;
    }
}
