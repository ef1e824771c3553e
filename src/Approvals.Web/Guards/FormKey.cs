using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;
using Approvals.Http.Binding;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.Http.Features;

namespace Approvals.Web.Guards;

/// <summary>
/// The idempotency key of a form that creates something. After a double click or Back, a browser sends the same hidden key again. The form
/// then creates nothing new, unless its content has changed or its earlier effect has been undone.
/// </summary>
internal sealed class FormKey
{
    private readonly string key;
    private readonly string digest;
    private readonly string operation;
    private readonly Caller caller;

    /// <param name="operation">Distinguishes the forms of one page, which can have the same hidden key.</param>
    /// <param name="content">The values that make two submissions the same.</param>
    public FormKey(IFormCollection form, Caller caller, string operation, object content)
    {
        key = SentIn(form) ?? New();
        digest = HashChain.Sha256(JsonSerializer.Serialize(content));
        this.operation = operation;
        this.caller = caller;
    }

    /// <summary>The key for an effect that cannot be undone.</summary>
    public IdempotencyKey First => KeyOf(0);

    /// <summary>The value of the hidden field. A form that is shown again, as with a preview, keeps its key.</summary>
    public static string ValueFor(HttpContext context) => SentIn(context.Features.Get<IFormFeature>()?.Form) ?? New();

    /// <summary>Submits with one key after another, until the result is new, refused, or an earlier effect that still holds.</summary>
    /// <param name="isUndone">True only if the result repeats an earlier submission whose effect has ended.</param>
    public async Task<T> SubmitAsync<T>(Func<IdempotencyKey, Task<T>> submit, Func<T, Task<bool>> isUndone)
    {
        for (var undone = 0; ; undone++)
        {
            var result = await submit(KeyOf(undone));
            if (!await isUndone(result))
                return result;
        }
    }

    private static string New() => Guid.NewGuid().ToString("N");

    private static string? SentIn(IFormCollection? form) => form?[HiddenFields.Key] is [{ Length: > 0 } sent] ? sent : null;

    private IdempotencyKey KeyOf(int undone)
    {
        var text = HashChain.Sha256(FormattableString.Invariant($"{key} {digest} {undone}"));
        return IdempotencyKeyHeader.Scope(text, caller, "web " + operation, digest);
    }
}
