using System.Globalization;

namespace Approvals.Application.Journal;

/// <summary>The mark on a database that was copied or replaced. Its successor may have used or revoked the approvals in it.</summary>
/// <param name="Successor">Null for a file that version 0.6.0 has copied.</param>
/// <param name="Attempt">Identifies the carry-over that wrote the mark, so that it can be repeated. Empty for other commands.</param>
public sealed record Retirement(DateTimeOffset At, DatabaseLocation? Successor, string Attempt)
{
    public const string Remedy =
        "if no server has used the successor, run 'approvals-server db reactivate --successor unused'; "
        + "otherwise, run 'approvals-server db reactivate --successor used', which expires all earlier approvals "
        + "and loses the successor's restrictions (to keep them, see 'Return to a retired database' in the restore guide)";

    public string Problem => string.Create(
        CultureInfo.InvariantCulture,
        $"the database is retired, because it was copied or replaced at {At.UtcDateTime:yyyy-MM-dd HH:mm} UTC");

    /// <summary>The instruction for switching to the successor, as part of a sentence.</summary>
    public string Switch => Successor is null
        ? "set Database:Provider and Database:ConnectionString for its successor"
        : $"set Database:Provider={Successor.Provider}, and point Database:ConnectionString at its successor, "
            + $"which was written to {Successor.Description}";

    /// <summary>The error of a node or a command that refuses the database.</summary>
    public string Refusal =>
        $"Approvals could start twice here: {Problem}. To continue, {Switch}. To return to this database "
        + $"instead, stop the successor's nodes. Then, {Remedy}.";
}
