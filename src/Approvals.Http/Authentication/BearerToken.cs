using Approvals.Http.Authentication.ApiKeys;
using Approvals.Http.Authentication.Embedding;
using Approvals.Http.Authentication.Personal;
using Approvals.Http.Authentication.Scim;
using Approvals.Http.Authentication.Sessions;
using Approvals.Http.Authentication.Tokens;
using Approvals.Http.Authentication.Workloads;
using Approvals.Http.Requests;

namespace Approvals.Http.Authentication;

/// <summary>Reads the header <c>Authorization: Bearer</c>.</summary>
public static class BearerToken
{
    private const string Scheme = "Bearer ";

    /// <summary>Returns an empty text for another scheme, and when there is not exactly one header.</summary>
    public static ReadOnlySpan<char> Of(HttpRequest request) =>
        request.Headers.Authorization is [{ } header] && header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) ? header.AsSpan(Scheme.Length).Trim() : default;

    /// <summary>The scheme that authenticates a request. The session cookie counts only without an Authorization header.</summary>
    public static string SchemeOf(HttpContext context, WorkloadSchemes workloads)
    {
        var request = context.Request;
        return FixedSchemeOf(request) ?? workloads.Find(Of(request)) ?? JwtAuthentication.Scheme;
    }

    /// <summary>True if the credential is validated as the JWT of a person or a workload.</summary>
    public static bool IsForJwtHandler(HttpRequest request) => FixedSchemeOf(request) is null;

    /// <summary>Returns null for a JWT, whose scheme depends on its claims.</summary>
    private static string? FixedSchemeOf(HttpRequest request)
    {
        if (request.IsScimCall())
            return ScimTokenHandler.SchemeName;
        if (request.Headers.Authorization.Count == 0)
            return Session.Scheme;
        var token = Of(request);
        return token.StartsWith(ApiKeyOptions.Prefix, StringComparison.Ordinal) ? ApiKeyHandler.SchemeName
            : token.StartsWith(EmbedTokens.Prefix, StringComparison.Ordinal) ? EmbedTokenHandler.SchemeName
            : token.StartsWith(PersonalTokenHandler.Prefix, StringComparison.Ordinal) ? PersonalTokenHandler.SchemeName
            : null;
    }
}
