namespace Approvals.Storage;

/// <summary>
/// A column with the scopes of the last 200 idempotency keys that changed its row. The statement that has the effect also stores <c>@key</c>, so that there
/// is both or neither. All scopes have one length, so that none is part of another.
/// </summary>
internal sealed class UsedKeys(SqlDialect dialect, string column)
{
    private const int ScopeLength = 32;

    private const int Most = 200;

    /// <summary>The condition that <c>@key</c> is null or was not used.</summary>
    public string IsNew { get; } = $"(CAST(@key AS text) IS NULL OR {dialect.Either("strpos", "instr")}(coalesce({column}, ''), @key) = 0)";

    /// <summary>The value of the column with <c>@key</c> added.</summary>
    public string WithKey { get; } =
        $"{dialect.Either("right(", "substr(")}coalesce({column} || ' ' || @key, @key, {column}), {dialect.Either("", "-")}{Most * (ScopeLength + 1) - 1})";
}
