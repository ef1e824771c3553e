using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;
using Approvals.Http.Queries;

namespace Approvals.Api.Creation;

/// <summary>A create request as it was sent.</summary>
/// <param name="UntilCollected">Whether <paramref name="Key"/>, which is then there, asks anew once the decision was collected.</param>
public sealed record CreateRequest(HttpContext Context, CreateApprovalRequest Draft, IdempotencyKey? Key, bool UntilCollected)
{
    /// <inheritdoc cref="Application.Creation.CreateApprovalCommand.Continues"/>
    public Guid? Continues { get; init; }

    /// <inheritdoc cref="Application.Creation.CreateApprovalCommand.Enclosing"/>
    public IReadOnlyList<Guid> Enclosing { get; init; } = [];

    public static async ValueTask<CreateRequest> BindAsync(HttpContext context)
    {
        // The jobs of one pipeline can clone to different depths, and still make the same request.
        var body = await BodyReader.ReadAsync<CreateApprovalRequest>(context, notCompared: "source");
        var query = new QueryReader(context.Request);
        var untilCollected = query.Flag("untilCollected");
        if (untilCollected && body.Key is null)
            query.Fail("untilCollected", "Requires an Idempotency-Key header.");
        var continues = query.Id("continues");
        query.ThrowIfInvalid();
        return new CreateRequest(context, body.Value, body.Key, untilCollected)
        {
            Continues = continues,
            Enclosing = EnclosingApprovalsHeader.Read(context.Request),
        };
    }
}
