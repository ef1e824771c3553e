namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>What a context value holds, as far as its name tells.</summary>
internal enum ValueKind
{
    Other,
    Command,
    Sql,
    Path,
}
