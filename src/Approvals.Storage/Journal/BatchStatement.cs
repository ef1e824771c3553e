using Npgsql;
using NpgsqlTypes;

namespace Approvals.Storage.Journal;

/// <summary>A statement for any number of entries. Its parameters are an array for each column, filled again for every batch, so it stays prepared.</summary>
internal sealed class BatchStatement
{
    private readonly List<(Action<PendingEntry> Add, Action Clear)> tables = [];

    /// <param name="name">The folder and name of its file, such as <c>Journal.check</c>.</param>
    /// <param name="define">Adds its arrays.</param>
    /// <param name="judges">Whether the statement returns the time of its check and which entries it accepted.</param>
    public BatchStatement(string name, Action<BatchStatement> define, bool judges = true)
    {
        var sql = EmbeddedSql.Read($"Approvals.Storage.{name}.sql");
        Command = new NpgsqlBatchCommand(sql.Replace("{RestoredAt}", RestoreSql.AfterApproval, StringComparison.Ordinal));
        ReturnsVerdict = judges;
        define(this);
    }

    public bool ReturnsVerdict { get; }

    public NpgsqlBatchCommand Command { get; }

    /// <summary>The entries of the current batch, in the order of the arrays.</summary>
    public List<PendingEntry> Entries { get; } = [];

    /// <summary>Adds the arrays for rows of an entry. Each row begins with the number of its entry, from 1, and the id of its approval.</summary>
    public IRowColumns<T> Rows<T>(string prefix, Func<PendingEntry, IEnumerable<T>> rows)
    {
        var table = new RowArrays<T>(Command.Parameters, prefix, rows);
        tables.Add((table.Add, table.Clear));
        return table.With("n", NpgsqlDbType.Integer, (_, _) => Entries.Count).With("id", NpgsqlDbType.Uuid, (pending, _) => pending.Entry.Id);
    }

    /// <summary>Adds the arrays for the columns of the entries themselves.</summary>
    public IRowColumns<PendingEntry> Columns() => Rows<PendingEntry>("", pending => [pending]);

    public void Fill(IEnumerable<PendingEntry> entries)
    {
        if (Entries.Count > 0)
            tables.ForEach(table => table.Clear());
        Entries.Clear();
        foreach (var pending in entries)
        {
            Entries.Add(pending);
            tables.ForEach(table => table.Add(pending));
        }
    }
}

/// <summary>The array parameters for one kind of row, one array for each column.</summary>
internal sealed class RowArrays<T>(NpgsqlParameterCollection parameters, string prefix, Func<PendingEntry, IEnumerable<T>> rows) : IRowColumns<T>
{
    private readonly List<(Action<PendingEntry, T> Add, Action Clear)> columns = [];

    public IRowColumns<T> With<TValue>(string column, NpgsqlDbType type, Func<PendingEntry, T, TValue> value)
    {
        var values = new List<TValue>();
        parameters.Add(new NpgsqlParameter<List<TValue>>(prefix + column, NpgsqlDbType.Array | type) { TypedValue = values });
        columns.Add(((pending, row) => values.Add(value(pending, row)), values.Clear));
        return this;
    }

    public void Add(PendingEntry pending)
    {
        foreach (var row in rows(pending))
        {
            foreach (var column in columns)
                column.Add(pending, row);
        }
    }

    public void Clear() => columns.ForEach(column => column.Clear());
}
