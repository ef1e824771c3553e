namespace Approvals.Cli.Service;

internal sealed record CallerIdentity(
    string Principal, IReadOnlyList<string> Roles, IReadOnlyList<string> Groups, DateTimeOffset? SignInExpiresAt = null);
