using System.Data.Common;
using Approvals.Application.Journal;

namespace Approvals.Storage.Migrations;

/// <summary>A kind of data that an undo script removes or makes unreadable, as the comments at the top of the script declare it.</summary>
/// <param name="CountSql">Counts the affected records. It runs before any undo script does.</param>
internal sealed record DeclaredLoss(string Data, string Effect, string CountSql)
{
    private const string Nothing = "-- Loses nothing.";
    private const string DataLabel = "-- Loses: ";

    /// <exception cref="FormatException">The declaration is missing or incomplete. Such a script must not pass as harmless.</exception>
    public static IReadOnlyList<DeclaredLoss> Of(Migration undo)
    {
        var lines = undo.Sql.Split('\n');
        List<DeclaredLoss> declared =
        [
            .. lines.Index().Where(line => line.Item.StartsWith(DataLabel, StringComparison.Ordinal))
                .Select(line => new DeclaredLoss(Value(line.Index, DataLabel), Value(line.Index + 1, "-- Effect: "), Value(line.Index + 2, "-- Count: "))),
        ];
        return declared.Count > 0 || lines[0] == Nothing ? declared : throw new FormatException($"The undo script {undo} does not declare which data it loses.");

        string Value(int index, string label) => lines.ElementAtOrDefault(index) is { } line && line.StartsWith(label, StringComparison.Ordinal)
            ? line[label.Length..]
            : throw new FormatException($"Line {index + 1} of the undo script {undo} must start with '{label}'.");
    }

    /// <summary>The declared losses for which the database has at least one record.</summary>
    public static async Task<IReadOnlyList<DataLoss>> CountAsync(DbConnection connection, IEnumerable<Migration> undoScripts, CancellationToken cancellationToken)
    {
        var losses = new List<DataLoss>();
        foreach (var undo in undoScripts)
        {
            foreach (var declared in Of(undo))
            {
                if (await connection.QueryAsync(declared.CountSql, null, row => row.GetInt64(0), cancellationToken) is [> 0 and var count])
                    losses.Add(new DataLoss(undo.ToString(), declared.Data, declared.Effect, count));
            }
        }

        return losses;
    }
}
