using System.CommandLine;

namespace Approvals.Cli.Errors;

/// <summary>The options and settings behind a failed call, so that its error can name the one to change.</summary>
/// <param name="Server">The URL that the call went to.</param>
/// <param name="Parsed">Null if no connection was made from a command line.</param>
internal sealed record ErrorContext(Uri? Server, ParseResult? Parsed = null)
{
    /// <summary>The option or variable that set the URL; null for a saved or default URL.</summary>
    public string? UrlSource { get; init; }

    public TokenSource TokenSource { get; init; }

    /// <summary>True if the token belongs to a personal sign-in.</summary>
    public bool IsPersonal { get; init; }

    public bool IsInCi { get; init; }

    public Func<string, string?> Environment { get; init; } = _ => null;
}
