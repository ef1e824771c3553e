using System.Web;
using Npgsql;

namespace Approvals.Host.Configuration;

/// <summary>Reads the <c>postgres://</c> URLs of hosting providers, which the driver does not accept.</summary>
public static class PostgresUrl
{
    /// <summary>The driver's names for the parameters of libpq. Any other name is passed on to the driver.</summary>
    private static readonly Dictionary<string, string> Names = new(StringComparer.OrdinalIgnoreCase)
    {
        ["user"] = "Username",
        ["dbname"] = "Database",
        ["sslmode"] = "SSL Mode",
        ["sslrootcert"] = "Root Certificate",
        ["sslcert"] = "SSL Certificate",
        ["sslkey"] = "SSL Key",
        ["connect_timeout"] = "Timeout",
        ["application_name"] = "Application Name",
        ["channel_binding"] = "Channel Binding",
    };

    public static bool IsOne(string text) =>
        text.StartsWith("postgres://", StringComparison.OrdinalIgnoreCase)
        || text.StartsWith("postgresql://", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns any other text unchanged.</summary>
    /// <exception cref="FormatException">The URL is invalid. The message does not contain the password.</exception>
    public static string ToConnectionString(string text)
    {
        if (!IsOne(text))
            return text;
        if (!Uri.TryCreate(text, UriKind.Absolute, out var url) || url.Fragment.Length > 0)
            throw new FormatException("The URL must name one host, and any @, / or # in its password must be percent-encoded");
        var user = url.UserInfo.Split(':', 2).Select(Uri.UnescapeDataString).ToList();
        var settings = new NpgsqlConnectionStringBuilder
        {
            Host = url.DnsSafeHost,
            Port = url.Port > 0 ? url.Port : NpgsqlConnection.DefaultPort,
            Username = user[0] is "" ? null : user[0],
            Password = user.ElementAtOrDefault(1),
            Database = Uri.UnescapeDataString(url.AbsolutePath.TrimStart('/')) is [_, ..] name ? name : null,
        };
        var query = HttpUtility.ParseQueryString(url.Query);
        foreach (var key in query.AllKeys.OfType<string>())
        {
            var isMode = key.Equals("sslmode", StringComparison.OrdinalIgnoreCase);
            settings[Names.GetValueOrDefault(key, key)] = isMode ? query[key]!.Replace("-", "", StringComparison.Ordinal) : query[key];
        }

        return settings.ConnectionString;
    }
}
