namespace Approvals.Domain.Principals;

/// <summary>A name that links a person to another account, which may belong to the same human.</summary>
/// <param name="Person">The <see cref="Person.Id"/> of the other account.</param>
/// <param name="Until">When the earlier holder lost the name, or <see cref="DateTimeOffset.MaxValue"/> if the caller's credential shows the name.</param>
public sealed record Alias(Guid Person, Principal Name, DateTimeOffset Until)
{
    // Compares the year, because messages between nodes truncate times to milliseconds.
    internal bool IsInCredential => Until.Year == DateTimeOffset.MaxValue.Year;
}
