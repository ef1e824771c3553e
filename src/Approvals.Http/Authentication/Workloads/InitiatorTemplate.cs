using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication.Workloads;

/// <summary>A user name with claims in braces, such as <c>{actor}@company.com</c>.</summary>
public sealed partial record InitiatorTemplate(string Text)
{
    private const string UserPrefix = "user:";

    /// <summary>True if the template uses at least one claim, and can produce a user name.</summary>
    public bool IsValid
    {
        get
        {
            var example = Placeholder().Replace(Text, "x");
            var hasOnlyUserPrefix = example.StartsWith(UserPrefix, StringComparison.OrdinalIgnoreCase)
                || !example.Contains(':', StringComparison.Ordinal);
            return Claims.Any() && Claims.All(claim => claim.IsValid)
                && !example.AsSpan().ContainsAny('{', '}') && hasOnlyUserPrefix && UserOf(example) is not null;
        }
    }

    private IEnumerable<ClaimName> Claims => Placeholder().Matches(Text).Select(ClaimOf);

    /// <summary>Returns null if the token lacks one of the claims, or if the result is not a valid user name.</summary>
    public Principal? Apply(JsonElement claims) => Claims.Any(claim => string.IsNullOrEmpty(claim.FindText(claims)))
        ? null
        : UserOf(Placeholder().Replace(Text, placeholder => ClaimOf(placeholder).FindText(claims)!));

    /// <summary>Applies the template to another value of one claim. Returns null if the template reads any other claim.</summary>
    public Principal? ApplyTo(string claim, string value) =>
        Claims.All(used => used.Text.TrimStart('/') == claim) ? UserOf(Placeholder().Replace(Text, _ => value)) : null;

    private static ClaimName ClaimOf(Match placeholder) => new(placeholder.Value[1..^1]);

    private Principal? UserOf(string name)
    {
        var text = Text.StartsWith(UserPrefix, StringComparison.OrdinalIgnoreCase) ? name : UserPrefix + name;
        return Principal.TryParse(text, out var user) ? user : null;
    }

    [GeneratedRegex(@"\{[^{}\s]+\}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Placeholder();
}
