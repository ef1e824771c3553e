using Approvals.Host.Auth.Tokens;

namespace Approvals.Host.Configuration;

/// <summary>The section <c>Auth:Scim</c>.</summary>
/// <param name="Token">The digest of the token that the company's directory sends.</param>
public sealed record ScimOptions(TokenDigest Token)
{
    private const int SafeLength = 20;

    /// <summary>False while the directory is being filled: then the groups in people's credentials still count.</summary>
    public bool DecidesGroups { get; init; } = true;

    /// <summary>A warning about a token that can be guessed; null for a good one.</summary>
    public string? Notice { get; private init; }

    /// <summary>Returns null when no directory is connected.</summary>
    public static ScimOptions? Read(SectionReader section)
    {
        var token = section.Secret(nameof(Token));
        var decides = section.Flag(nameof(DecidesGroups)) ?? true;
        return token is null ? null : new ScimOptions(TokenDigest.Of(token)) { DecidesGroups = decides, Notice = NoticeOf(token) };
    }

    private static string? NoticeOf(string token) => token.Length >= SafeLength
        ? null
        : $"Auth:Scim:Token is only {token.Length} characters long. Anyone who guesses it can change who may approve requests. Generate a token with 'openssl rand -hex 32'.";
}
