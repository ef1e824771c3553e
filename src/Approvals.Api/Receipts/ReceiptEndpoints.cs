using System.Text;
using System.Text.Json;
using Approvals.Application.Reading;
using Approvals.Application.Signing;
using Approvals.Domain;
using Approvals.Domain.Receipts;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;

namespace Approvals.Api.Receipts;

/// <summary>Serves the receipt of a decision, which can be verified without this service, and the public keys for that.</summary>
public static class ReceiptEndpoints
{
    public const string ContentType = "application/jose";

    public const string KeySet = "/.well-known/jwks.json";

    public static IServiceCollection AddReceipts(this IServiceCollection services) =>
        services.AddSingleton<ReceiptKeys>().AddSingleton<SigningKeys>(provider => provider.GetRequiredService<ReceiptKeys>()).AddHostedService<SigningKeyRenewal>();

    public static void MapReceipts(this WebApplication app)
    {
        app.MapGet("/api/approvals/{id}/receipt", Receipt).RequireCaller().WithTags("Approvals")
            .WithName("Receipt").WithSummary("Retrieves a signed receipt for the decision, as a JWS (ES256). The verification keys are published at " + KeySet + ".")
            .Produces<string>(StatusCodes.Status200OK, ContentType).ProducesProblem(ErrorKind.NotDecided, ErrorKind.NotVerified, ErrorKind.Erased);
        app.MapGet(KeySet, Keys).ExcludeFromDescription().AllowAnonymous();
    }

    private static async Task<IResult> Receipt(ReadRequest request, IApprovalReader reader, ReceiptKeys keys)
    {
        if (await request.FindAsync(reader) is not { } approval)
            return Problems.NotFound;
        if (approval is not Approval.Decided decided)
            return new Problem(ErrorKind.NotDecided, "The request is still pending. A receipt is available after it is decided.");
        if (decided.Erased)
            return new Problem(ErrorKind.Erased, "A receipt cannot be issued because the approval was erased. Existing receipts remain valid.");
        if ((await CheckedJournal.ReadAsync(reader, decided, request.Context.RequestAborted)).Fault is { } fault)
            return new Problem(ErrorKind.NotVerified, "A receipt cannot be issued because the approval does not match its audit log. " + fault);
        var signer = await keys.SignerAsync(request.Context.RequestAborted);
        var payload = JsonSerializer.SerializeToUtf8Bytes(ReceiptView.Of(decided), DomainJson.Compact.ReceiptView);
        return Results.Bytes(Encoding.ASCII.GetBytes(signer.Sign(payload)), ContentType);
    }

    private static async Task<JsonAnswer<JsonWebKeySet>> Keys(ReceiptKeys keys, HttpContext context)
    {
        var known = await keys.PublicAsync(context.RequestAborted);
        KeySetCaching.AllowCaching(context.Response);
        return JsonAnswer.Of(known);
    }
}
