using System.CommandLine;
using System.CommandLine.Parsing;
using Approvals.Cli.Service;

namespace Approvals.Cli.Arguments;

/// <summary>The argument that names a request: its ID, its short ID, or the URL of its page.</summary>
internal static class ApprovalId
{
    public static Argument<string> Argument() =>
        new("ID") { Description = "The request's ID or short ID, or the URL of its page.", CustomParser = Parse };

    public static Argument<string?> OptionalArgument(string description) => new("ID")
    {
        Description = description,
        Arity = ArgumentArity.ZeroOrOne,
        CustomParser = result => result.Tokens.Count == 0 ? null : Parse(result),
    };

    public static Option<string?> Option(string name, string description) =>
        new(name) { Description = description, HelpName = "ID", CustomParser = Parse };

    /// <summary>Asks the server only about a short ID.</summary>
    /// <param name="text">The value of one of the arguments or options above.</param>
    public static Task<Guid> ResolveAsync(string? text, Func<ServiceApi> api, CancellationToken cancellationToken) =>
        ShortId.ResolveAsync(text!, () => FindAsync(text!, api(), cancellationToken), "request", "approvals list");

    private static async Task<IEnumerable<Guid>> FindAsync(string end, ServiceApi api, CancellationToken cancellationToken) =>
        (await api.GetAsync($"api/approvals/ids?endsWith={end}", AnswerJson.Default.IdList, cancellationToken)).Items;

    private static string Parse(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        var isAddress = Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme is "http" or "https";
        var id = isAddress ? address!.AbsolutePath.TrimEnd('/').Split('/')[^1] : text;
        if (isAddress ? !Guid.TryParseExact(id, "D", out _) : !Guid.TryParse(id, out _) && !ShortId.IsShort(id))
            result.AddError($"'{text}' is not a valid request ID or URL.");
        return id;
    }
}
