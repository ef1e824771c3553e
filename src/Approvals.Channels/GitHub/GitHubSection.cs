using System.Security.Cryptography;
using Approvals.Domain.Principals;

namespace Approvals.Channels.GitHub;

/// <summary>Reads the section <c>Integrations:GitHub</c>.</summary>
public static class GitHubSection
{
    public static GitHubOptions Read(ISettingsSection section)
    {
        var defaults = new GitHubOptions();
        var options = new GitHubOptions
        {
            AppId = section.Text(nameof(defaults.AppId)),
            PrivateKey = section.Secret(nameof(defaults.PrivateKey)),
            WebhookSecret = section.Secret(nameof(defaults.WebhookSecret)),
            BaseUrl = section.AuthorityUrl(nameof(defaults.BaseUrl)) ?? defaults.BaseUrl,
            Initiator = section.Text(nameof(defaults.Initiator)) ?? defaults.Initiator,
            Users = ReadUsers(section),
            SweepInterval = section.PositiveDuration(nameof(defaults.SweepInterval)) ?? defaults.SweepInterval,
        };
        if (options.AppId is null && (options.PrivateKey ?? options.WebhookSecret) is not null)
            section.AddError(nameof(defaults.AppId), "is missing");
        if (options.AppId is not null && options.PrivateKey is null)
            section.AddError(nameof(defaults.PrivateKey), "is missing");
        if (options.PrivateKey is { } key && !IsKey(key))
            section.AddError(nameof(defaults.PrivateKey), "is not an RSA private key in PEM format. Use the .pem file from the GitHub App's settings");
        if (!options.Initiator.Contains(GitHubOptions.Login, StringComparison.Ordinal) || !Principal.TryParse("user:" + options.Initiator.Replace(GitHubOptions.Login, "x", StringComparison.Ordinal), out _))
            section.AddError(nameof(defaults.Initiator), $"must be a user name that contains {GitHubOptions.Login}, such as {GitHubOptions.Login}@company.com");
        return options;
    }

    private static Dictionary<string, Principal> ReadUsers(ISettingsSection section)
    {
        var table = section.Section(nameof(GitHubOptions.Users));
        var users = new Dictionary<string, Principal>(StringComparer.OrdinalIgnoreCase);
        foreach (var login in section.Children(nameof(GitHubOptions.Users)).Select(child => child.Name))
        {
            if (table.Text(login) is { } name && Principal.TryParse(name.Contains(':', StringComparison.Ordinal) ? name : "user:" + name, out var user) && user.IsUser)
                users[login] = user;
            else
                table.AddError(login, "must be a user name, such as ann@company.com");
        }

        return users;
    }

    private static bool IsKey(string pem)
    {
        try
        {
            using var key = GitHubTokens.KeyOf(pem);
            return true;
        }
        catch (Exception fault) when (fault is ArgumentException or CryptographicException)
        {
            return false;
        }
    }
}
