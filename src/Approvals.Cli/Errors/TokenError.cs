namespace Approvals.Cli.Errors;

/// <summary>Explains a 401 response, and names the source of the token.</summary>
internal static class TokenError
{
    /// <param name="detail">The server's explanation, on one line.</param>
    public static string Describe(string detail, ErrorContext context)
    {
        if (context.IsPersonal)
            return "Your sign-in has ended. Run 'approvals login' again.";
        if (context.TokenSource == TokenSource.None)
            return "You are not signed in. Run 'approvals login', or set APPROVALS_TOKEN to an API key.";

        var (source, remedy) = WordsFor(context.TokenSource);
        // Advice about the header is for callers of the API, because the CLI sets the header.
        var sentences = detail.Split(". ", StringSplitOptions.RemoveEmptyEntries)
            .Where(sentence => !sentence.Contains("Authorization: Bearer", StringComparison.Ordinal))
            .Select(ErrorText.OnOneLine)
            .ToList();
        return sentences switch
        {
            [] => $"The token is not valid or has expired. {remedy}",
            [var cause] => $"{cause} {remedy}",
            _ => $"{source}: {string.Join(' ', sentences)}",
        };
    }

    private static (string Source, string Remedy) WordsFor(TokenSource source) => source switch
    {
        TokenSource.Option => ("--token", "Pass a valid API key or token in --token."),
        TokenSource.File => ("APPROVALS_TOKEN_FILE", "Put a valid token in the file that APPROVALS_TOKEN_FILE names."),
        TokenSource.GitHubActions => ("APPROVALS_OIDC_AUDIENCE", "Check that APPROVALS_OIDC_AUDIENCE matches the server's workload entry."),
        TokenSource.SavedKey => ("The saved login", "Run 'approvals login --key' to save a valid key."),
        TokenSource.Entered => ("The login failed", "Run the command again with a valid key."),
        _ => ("APPROVALS_TOKEN", "Set APPROVALS_TOKEN to a valid API key or token."),
    };
}
