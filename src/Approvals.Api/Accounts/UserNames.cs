using Approvals.Application.Accounts;
using Approvals.Domain.Principals;
using Approvals.Http.Errors;

namespace Approvals.Api.Accounts;

/// <summary>Reads a user name as people type it: with or without the <c>user:</c> prefix, and with spaces around it.</summary>
public static class UserNames
{
    private const string Prefix = "user:";

    /// <summary>Returns null for an invalid name, and for the name of a group or service.</summary>
    public static Principal? Parse(string? text) =>
        Principal.TryParse(text?.Trim(), out var principal) ? principal.IsUser ? principal : null
        : Principal.TryParse(Prefix + text?.Trim(), out var user) ? user
        : null;

    /// <summary>Reads a route parameter, in which a slash is the only character that stays escaped.</summary>
    /// <exception cref="ProblemException">The name is invalid (400).</exception>
    public static Principal FromPath(string segment, string parameter)
    {
        var text = segment.Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);
        return Parse(text) ?? throw ProblemException.Invalid(parameter, DescribeError(text));
    }

    /// <summary>Refuses a list of addresses, or an address with a full name, as the name of a new account.</summary>
    /// <returns>Null if the name is valid.</returns>
    public static string? FindErrorInNew(string? text) => Parse(text)?.Name switch
    {
        null => DescribeError(text),
        var name when name.Contains('@', StringComparison.Ordinal) && (name.AsSpan().Count('@') > 1 || name.Any(" ,;<>".Contains)) =>
            "Enter one email address, such as ann@example.com. Invite each person separately.",
        _ => null,
    };

    /// <summary>Like <see cref="FindErrorInNew"/>, but accepts the name of an existing account, which can predate that rule.</summary>
    public static async Task<string?> FindErrorAsync(Principal user, ILocalAccountStore accounts, CancellationToken cancellationToken) =>
        FindErrorInNew(user.Text) is { } error && await accounts.FindAsync(user, cancellationToken) is null ? error : null;

    public static string DescribeError(string? text) => Principal.DescribeError(Prefix + text?.Trim(), "Enter a user name, such as ann@example.com.");
}
