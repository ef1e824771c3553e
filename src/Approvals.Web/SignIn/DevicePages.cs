using System.Globalization;
using System.Net;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Personal;
using Approvals.Http.Binding;
using Approvals.Web.Components;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.SignIn;

/// <summary>The page on which a person confirms <c>approvals login</c>. The code is always typed, so that no link can carry it.</summary>
internal static class DevicePages
{
    private const string Unknown = "This code is wrong, has expired or has already been used. Check it, or run approvals login again.";

    private static readonly ErrorModel NeedsBrowser =
        new(StatusCodes.Status403Forbidden, "Sign in with a browser", "A token or key can't confirm a sign-in.");

    public static void MapDevicePages(this RouteGroupBuilder pages)
    {
        pages.MapGet(DeviceFlow.PagePath, Show);
        pages.MapForms().MapPost(DeviceFlow.PagePath, AnswerAsync);
    }

    private static IResult Show(HttpContext context) => Page.Of<DevicePage>(new DeviceModel(context.Person().Name)
    {
        IsConfirmed = context.Request.Query["done"] is [{ } done] ? done == "confirmed" : null,
    });

    private static async Task<IResult> AnswerAsync(HttpContext context, DeviceFlow flow, PersonalTokens tokens)
    {
        if (context.GetIdentity() is not { IsSession: true } person)
            return Page.Of<ErrorPage>(NeedsBrowser, StatusCodes.Status403Forbidden);
        var form = await BodyReader.ReadFormAsync(context);
        var model = new DeviceModel(context.Person().Name) { Typed = form["code"].ToString() };
        if (!flow.TryAttempt(person.Self.Text))
        {
            context.Response.Headers.RetryAfter = flow.RetryAfterSeconds.ToString(CultureInfo.InvariantCulture);
            var error = $"You've tried too many codes. Try again in {DisplayText.Count(flow.RetryAfterSeconds, "second", "seconds")}.";
            return Page.Of<DevicePage>(model with { Error = error }, StatusCodes.Status429TooManyRequests);
        }

        var refusal = Page.Of<DevicePage>(model with { Error = Unknown }, StatusCodes.Status422UnprocessableEntity);
        if (await flow.FindAsync(model.Typed, context.RequestAborted) is not { } device)
            return refusal;
        if (form["answer"] == "deny")
            return await flow.DenyAsync(device, context.RequestAborted) ? new SeeOther($"{DeviceFlow.PagePath}?done=denied") : refusal;
        if (form["answer"] == "confirm")
        {
            var isConfirmed = await flow.ConfirmAsync(device, person, context.RequestAborted);
            return isConfirmed ? new SeeOther($"{DeviceFlow.PagePath}?done=confirmed") : refusal;
        }

        var scope = PersonalScope.Parse(device.Scope)!;
        var address = context.Person().Address;
        var isSame = device.Address == address || (IsLoopback(device.Address) && IsLoopback(address));
        var endsAt = await tokens.EndOfAsync(person, scope, context.RequestAborted);
        return Page.Of<DevicePage>(model with { Device = device, EndsAt = endsAt, IsElsewhere = !isSame });
    }

    private static bool IsLoopback(string? address) => IPAddress.TryParse(address, out var parsed) && IPAddress.IsLoopback(parsed);
}
