namespace Approvals.Cli.Login;

/// <summary>A token, and the only server to which it is sent.</summary>
internal sealed record ServerToken(string Url, string Token);
