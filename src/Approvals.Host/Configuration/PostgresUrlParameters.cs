using Npgsql;

namespace Approvals.Host.Configuration;

/// <summary>The parameters of a <c>postgres://</c> URL, with the defaults that libpq takes from the environment.</summary>
internal sealed class PostgresUrlParameters
{
    private static readonly string[] Supported =
    [
        "host", "port", "dbname", "user", "password", "passfile", "options", "application_name", "connect_timeout", "krbsrvname",
        "target_session_attrs", "sslmode", "sslrootcert", "sslcert", "sslkey", "sslpassword", "sslnegotiation", "channel_binding",
        "gssencmode",
    ];

    /// <summary>The variables that select or verify the server. The driver reads others, such as <c>PGPASSWORD</c>.</summary>
    private static readonly Dictionary<string, string> Variables = new(StringComparer.Ordinal)
    {
        ["host"] = "PGHOST",
        ["port"] = "PGPORT",
        ["dbname"] = "PGDATABASE",
        ["target_session_attrs"] = "PGTARGETSESSIONATTRS",
        ["sslmode"] = "PGSSLMODE",
        ["sslrootcert"] = "PGSSLROOTCERT",
        ["channel_binding"] = "PGCHANNELBINDING",
        ["hostaddr"] = "PGHOSTADDR",
        ["service"] = "PGSERVICE",
        ["requiressl"] = "PGREQUIRESSL",
        ["requirepeer"] = "PGREQUIREPEER",
        ["sslcrl"] = "PGSSLCRL",
        ["sslcrldir"] = "PGSSLCRLDIR",
        ["ssl_min_protocol_version"] = "PGSSLMINPROTOCOLVERSION",
    };

    private readonly Dictionary<string, string> values;
    private readonly HashSet<string> inherited = new(StringComparer.Ordinal);

    /// <exception cref="FormatException">The URL is invalid, or a parameter is not supported.</exception>
    public PostgresUrlParameters(string url, Func<string, string?> environment)
    {
        values = PostgresUrlSyntax.Read(url, name => IsSupported(name) || IsDriverKeyword(name) || Variables.ContainsKey(name));
        foreach (var (name, variable) in Variables)
        {
            if (environment(variable) is { Length: > 0 } value && values.TryAdd(name, value))
                inherited.Add(name);
        }

        if (values.Keys.FirstOrDefault(name => !IsSupported(name) && !IsDriverKeyword(name)) is { } unsupported)
            throw Refuse(unsupported, "is not supported. Remove it");
    }

    /// <summary>Null if the parameter is absent or empty.</summary>
    public string? Text(string name) => values.GetValueOrDefault(name) is { Length: > 0 } value ? value : null;

    public string? ExistingFile(string name)
    {
        var path = Text(name);
        if (path is not null && !File.Exists(path))
            throw Refuse(name, "names a file that does not exist or is not accessible");
        return path;
    }

    /// <summary>Also accepts the driver's spelling of a choice, such as <c>VerifyFull</c>.</summary>
    public string? OneOf(string name, params string[] choices)
    {
        if (!values.TryGetValue(name, out var value))
            return null;
        return Array.Find(choices, choice => WithoutHyphens(choice).Equals(WithoutHyphens(value), StringComparison.OrdinalIgnoreCase))
            ?? throw Refuse(name, $"must be one of: {string.Join(", ", choices)}");
    }

    /// <summary>Applies the parameters that only the driver knows.</summary>
    public void ApplyDriverKeywords(NpgsqlConnectionStringBuilder settings)
    {
        foreach (var (name, value) in values.Where(parameter => !IsSupported(parameter.Key)))
        {
            try
            {
                settings[name] = value;
            }
            catch (ArgumentException)
            {
                throw Refuse(name, "has an invalid value");
            }
        }
    }

    /// <summary>Reads a value as the driver's enum member, whose name has no hyphen.</summary>
    public T? Choice<T>(string name, params string[] choices)
        where T : struct, Enum =>
        OneOf(name, choices) is { } value ? Enum.Parse<T>(WithoutHyphens(value), ignoreCase: true) : null;

    public FormatException Refuse(string name, string problem) =>
        new(inherited.Contains(name) ? $"{name} (from {Variables[name]}) {problem}" : $"{name} {problem}");

    private static string WithoutHyphens(string value) => value.Replace("-", "", StringComparison.Ordinal);

    private static bool IsDriverKeyword(string name) => new NpgsqlConnectionStringBuilder().ContainsKey(name);

    private static bool IsSupported(string name) => Supported.Contains(name, StringComparer.Ordinal);
}
