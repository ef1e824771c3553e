using System.CommandLine;
using System.CommandLine.Parsing;

namespace Approvals.Cli.Arguments;

/// <summary>The argument that names an approval: its id, or the address of its page.</summary>
internal static class ApprovalId
{
    public static Argument<Guid> Argument() => new("ID") { Description = "The request ID, or the URL of the request page.", CustomParser = Parse };

    public static Argument<Guid?> OptionalArgument(string description) =>
        new("ID") { Description = description, Arity = ArgumentArity.ZeroOrOne, CustomParser = result => result.Tokens.Count == 0 ? null : Parse(result) };

    public static bool TryParse(string text, out Guid id)
    {
        var isAddress = Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme is "http" or "https";
        return isAddress ? Guid.TryParseExact(address!.AbsolutePath.TrimEnd('/').Split('/')[^1], "D", out id) : Guid.TryParse(text, out id);
    }

    private static Guid Parse(ArgumentResult result)
    {
        var text = result.Tokens[0].Value;
        if (!TryParse(text, out var id))
            result.AddError($"'{text}' is not a valid request ID or URL.");
        return id;
    }
}
