using Approvals.Application.Gateway;

namespace Approvals.Application.Creation;

/// <summary>The id that an approval gets unless its idempotency key leads to an earlier approval.</summary>
internal sealed class MintedId(IApprovalGateway gateway)
{
    private Guid? value;

    /// <summary>Minted on first use, because the gateway tracks each new id and most refused requests need none.</summary>
    public Guid Value => value ??= gateway.NewId();

    /// <summary>True once the database maps the caller's <see cref="CreateApprovalCommand.UntilCollected"/> key to this id. The database accepts an id only once.</summary>
    public bool IsReserved { get; set; }
}
