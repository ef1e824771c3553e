using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Http.Features;

namespace Approvals.Web.Guards;

/// <summary>Enforces the size limits of forms. The framework's own limits discard the form, and with it the user's text.</summary>
internal static class FormLimits
{
    /// <summary>Enough for the editor's form of a policy that has the maximum number of rules, conditions and inputs.</summary>
    private const int MaxFields = 5000;

    private const int MaxKeptFields = 4 * MaxFields;
    private const int MaxKeptBytes = 2 * 1024 * 1024;
    private const int MaxKeptBytesSignedOut = 2 * BodyReader.MaxBytes;

    /// <summary>Kestrel discards an unread body up to this size. Browsers show a response only after they have sent it all.</summary>
    private const int MaxDiscardedBytes = 64 * 1024 * 1024;

    private static readonly FormOptions ParserLimits = new() { ValueCountLimit = MaxKeptFields, KeyLengthLimit = MaxKeptBytes };

    public static async ValueTask<object?> EnforceAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next) =>
        await RefuseAsync(invocation.HttpContext) ?? await next(invocation);

    /// <summary>Returns the 413 page for a form that exceeds a limit, and otherwise null. Call this before reading the form.</summary>
    public static async Task<IResult?> RefuseAsync(HttpContext context)
    {
        var request = context.Request;
        if (!HttpMethods.IsPost(request.Method) || !request.HasFormContentType)
            return null;
        var maxRead = MaxReadBytes(context);
        if (maxRead > BodyReader.MaxBytes && context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
            size.MaxRequestBodySize = MaxDiscardedBytes;
        if (await BufferAsync(request, maxRead) is not { } body)
            return Refuse(context, SizeLimit, null);

        request.Body = body;
        context.Features.Set<IFormFeature>(new FormFeature(request, ParserLimits));
        var fields = body.GetBuffer().AsSpan(0, (int)body.Length).Count((byte)'&') + 1;
        if (body.Length <= BodyReader.MaxBytes && fields <= MaxFields)
            return null;
        var form = fields <= MaxKeptFields && maxRead > BodyReader.MaxBytes ? await BodyReader.ReadFormAsync(context) : null;
        var unsent = form is null ? null : UnsentForm.Of(request, form);
        return fields > MaxFields ? Refuse(context, FieldLimit, unsent?.ForCopying()) : Refuse(context, SizeLimit, unsent?.ForShortening());
    }

    private static string SizeLimit => FormattableString.Invariant(
        $"A form can send at most {BodyReader.MaxBytes / 1024} KiB. Punctuation, line breaks and non-English letters count several times.");

    private static string FieldLimit => FormattableString.Invariant($"A form can send at most {MaxFields:N0} fields.");

    /// <summary>Anonymous callers get less, and text from another site is never shown.</summary>
    private static int MaxReadBytes(HttpContext context)
    {
        if (context.GetCaller() is not null)
            return MaxKeptBytes;
        var isOwn = context.RequestServices.GetRequiredService<Origins>().IsFromOwnPage(context.Request);
        return isOwn ? MaxKeptBytesSignedOut : BodyReader.MaxBytes;
    }

    /// <summary>Returns null if the body is longer than <paramref name="maxBytes"/>.</summary>
    private static async Task<MemoryStream?> BufferAsync(HttpRequest request, int maxBytes)
    {
        if (request.ContentLength > maxBytes)
            return null;
        var body = new MemoryStream();
        try
        {
            // Without the request's token, for the reason that BodyReader gives.
            await StreamCopyOperation.CopyToAsync(request.Body, body, maxBytes + 1, CancellationToken.None);
        }
        catch (BadHttpRequestException refused) when (refused.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            return null;
        }
        catch (IOException broken) when (broken is not BadHttpRequestException)
        {
            throw ProblemException.Invalid("The form data could not be read.");
        }

        body.Position = 0;
        return body.Length > maxBytes ? null : body;
    }

    private static IResult Refuse(HttpContext context, string limit, UnsentForm? form)
    {
        var error = Page.IsFragment(context) ? ErrorModel.TooLargeInPlace(limit) : ErrorModel.TooLarge(limit, form);
        return Page.Of<ErrorPage>(error, StatusCodes.Status413PayloadTooLarge);
    }
}
