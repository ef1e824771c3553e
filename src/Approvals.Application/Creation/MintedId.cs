namespace Approvals.Application.Creation;

/// <summary>The id that an approval gets unless its idempotency key leads to an earlier approval.</summary>
internal sealed class MintedId(Guid value)
{
    public Guid Value => value;

    /// <summary>True once the database maps the caller's <see cref="CreateApprovalCommand.UntilCollected"/> key to this id. The database accepts an id only once.</summary>
    public bool IsReserved { get; set; }
}
