namespace Approvals.Storage;

/// <summary>Selects rows of <c>approval_requests r</c> by whether a policy or an allowance approved them automatically.</summary>
internal static class AutomaticSql
{
    /// <summary>False, and never null, for a pending request.</summary>
    public const string IsAutomatic = "(r.status = 'approved' AND r.cause IN ('auto', 'allowance'))";

    /// <summary>
    /// The decided requests, except those that were approved when they were created. This is the condition of the index
    /// <c>approval_requests_asked</c>, which a database uses only if a query repeats the condition.
    /// </summary>
    public const string WasAsked = $"r.decided_at IS NOT NULL AND NOT ({IsAutomatic} AND r.decided_at = r.created_at)";

    /// <summary>The decided requests that were not approved automatically, in a form that can use that index.</summary>
    public const string IsDecidedOtherwise = $"{WasAsked} AND NOT {IsAutomatic}";
}
