using Approvals.Domain.Principals;
using Approvals.Http.Binding;
using Approvals.Web.Errors;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.Antiforgery;

namespace Approvals.Web.Guards;

/// <summary>Checks every posted form before its endpoint reads it.</summary>
internal static class FormGuard
{
    /// <summary>Accepts a form only with a valid antiforgery token, which proves that one of our pages sent it.</summary>
    public static async ValueTask<object?> RequireTokenAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        if (!context.Request.HasFormContentType || !await context.RequestServices.GetRequiredService<IAntiforgery>().IsRequestValidAsync(context))
            return Page.Of<ErrorPage>(await DescribeRefusalAsync(context), StatusCodes.Status400BadRequest);
        return await next(invocation);
    }

    /// <summary>Refuses a form that repeats a field, unless the endpoint has declared the field with <see cref="WithListFields"/>.</summary>
    public static async ValueTask<object?> RefuseRepeatedFieldsAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        var form = await BodyReader.ReadFormAsync(context);
        if (RepeatedFields.Find(form, context.GetEndpoint()?.Metadata.GetMetadata<ListFields>()?.Contains) is not { } repeated)
            return await next(invocation);
        var typed = form.Where(field => field.Key == repeated || IsFreeText(field.Key))
            .SelectMany(field => field.Value.Where(value => !string.IsNullOrWhiteSpace(value)).Select(value => $"{field.Key}: {value}"));
        return Page.Of<ErrorPage>(ErrorModel.RepeatedField(repeated, [.. typed]), StatusCodes.Status400BadRequest);
    }

    /// <summary>Declares the fields of an endpoint's form that may have several values, such as a group of checkboxes.</summary>
    public static RouteHandlerBuilder WithListFields(this RouteHandlerBuilder endpoint, Func<string, bool> isList) => endpoint.WithMetadata(new ListFields(isList));

    /// <summary>The fields of votes and comments, which the user should not have to type again.</summary>
    private static bool IsFreeText(string field) => field is "comment" or "reason" or "text" || field.StartsWith(InputField.Prefix, StringComparison.Ordinal);

    private static async Task<ErrorModel> DescribeRefusalAsync(HttpContext context)
    {
        if (await OpenedByAnotherAsync(context) is { } other)
            return ErrorModel.OpenedAs(other, context.Person().Self);
        return FormCookie.DescribeIfMissing(context) is { } cause ? ErrorModel.NotSubmitted(cause) : ErrorModel.FormExpired;
    }

    /// <summary>The person who had opened the form, if somebody else is signed in now; otherwise null.</summary>
    private static async Task<Principal?> OpenedByAnotherAsync(HttpContext context) =>
        context.Request.HasFormContentType && Principal.TryParse((await BodyReader.ReadFormAsync(context))[HiddenFields.OpenedAs], out var person) && person != context.Person().Self ? person : null;

    private sealed record ListFields(Func<string, bool> Contains);
}
