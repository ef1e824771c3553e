using System.Globalization;

namespace Approvals.Application.Journal;

/// <summary>The mark on a database that was copied or replaced. Its successor may have used or revoked the approvals in it.</summary>
/// <param name="Successor">Identifies the carry-over that wrote the mark, so that it can be repeated. Empty for other commands.</param>
public sealed record Retirement(DateTimeOffset At, string Successor)
{
    public const string Remedy =
        "if no server has used the successor, run 'approvals-server db reactivate --successor unused'; "
        + "otherwise, run 'approvals-server db reactivate --successor used', which expires all earlier approvals";

    public string Problem => string.Create(
        CultureInfo.InvariantCulture,
        $"the database is retired, because it was copied or replaced at {At.UtcDateTime:yyyy-MM-dd HH:mm} UTC");

    /// <summary>The error of a node or a command that refuses the database.</summary>
    public string Refusal =>
        $"Approvals could start twice here: {Problem}. Point Database:ConnectionString at its successor. To return to this database "
        + $"instead, stop the successor's nodes. Then, {Remedy}.";
}
