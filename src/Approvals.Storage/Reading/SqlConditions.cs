using Dapper;

namespace Approvals.Storage.Reading;

/// <summary>The conditions of one statement. Their values are parameters, so no value ever becomes part of the SQL text.</summary>
internal sealed class SqlConditions
{
    private readonly List<string> texts = [];
    private readonly List<string> sets = [];

    public DynamicParameters Parameters { get; } = new();

    public bool IsEmpty => texts.Count == 0;

    /// <summary>The only approvals that can match; null if the filter names none.</summary>
    public IReadOnlyCollection<Guid>? Ids { get; private set; }

    /// <summary>Queries for the IDs of all approvals that meet one of the conditions. Each reads an index, in no useful order.</summary>
    public IReadOnlyList<string> Sets => sets;

    /// <summary>True if a set reads a GIN index, from which PostgreSQL fetches all matches before it returns the first.</summary>
    public bool HasSlowSet { get; set; }

    public void LimitTo(IEnumerable<Guid> ids) => Ids = (Ids?.Intersect(ids) ?? ids).ToHashSet();

    public void AddSet(string query) => sets.Add(query);

    public void And(string condition) => texts.Add(condition);

    public void And(string condition, string name, object? value)
    {
        Parameters.Add(name, value);
        texts.Add(condition);
    }

    /// <summary>For a WHERE that already has a condition.</summary>
    public override string ToString() => string.Concat(texts.Select(text => $" AND {text}"));
}
