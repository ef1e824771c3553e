namespace Approvals.Application.Journal;

/// <summary>How the schema of a database differs from that of this version, by the names of migrations in their order.</summary>
/// <param name="Missing">The database lacks them, until <see cref="ISchema.PrepareAsync"/> applies them.</param>
/// <param name="Newer">A newer version has applied them, and this version can work with them.</param>
public sealed record SchemaDifference(IReadOnlyList<string> Missing, IReadOnlyList<string> Newer)
{
    /// <summary>For a command that needs an existing database. It has usually not read the settings of the server.</summary>
    public const string NotFound =
        "Database not found. Check Database:ConnectionString and the working directory, or pass the server's settings with --env-file.";

    /// <summary>True if the database does not exist, or has no schema yet.</summary>
    public bool IsDatabaseNew { get; init; }

    /// <summary>Null unless the database was copied or replaced. No node starts on it then.</summary>
    public Retirement? Retirement { get; init; }

    /// <summary>True if the database has the schema of this version.</summary>
    public bool IsNone => Missing.Count == 0 && Newer.Count == 0;

    /// <summary>True if the migration with this number is pending.</summary>
    public bool Lacks(int migration) => Missing.Any(name => name.StartsWith($"{migration:D4}_", StringComparison.Ordinal));
}
