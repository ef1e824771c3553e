using Approvals.Api.PersonalData;
using Approvals.Application.PersonalData;
using Approvals.Application.TwoPerson;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.People;
using Approvals.Web.Accounts;
using Approvals.Web.Components;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.PersonalData;

/// <summary>The list of everyone, and the pages on which operators export, sign out or erase a person.</summary>
internal static class PersonalDataPages
{
    public static void MapPersonalDataPages(this RouteGroupBuilder pages)
    {
        // Without a cast, a handler that takes only the context is a RequestDelegate, whose result is ignored.
        pages.For(Roles.Operator | Roles.Auditor, "operator or auditor").MapGet("/people", (Delegate)Show);
        pages.MapGet("/people/data", ShowForm);
        var forms = pages.MapForms();
        forms.MapPost("/people/export", (Delegate)Export);
        forms.MapPost("/people/sign-out", SignOut);
        forms.MapPost("/people/erase", Erase);
    }

    private static Task<IResult> Show(HttpContext context) => ShowAsync(context, new PeopleModel(""));

    private static IResult ShowForm(HttpContext context, string? name) =>
        ForOperators(context) ?? Page.Of<PersonalDataPage>(new PersonalDataModel(name ?? "", Error: null));

    private static async Task<IResult> Export(HttpContext context)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        var name = await NameAsync(context);
        try
        {
            PersonRequest.Read(name, cursor: null);
            return new SeeOther(ExportOf(name));
        }
        catch (ProblemException refused)
        {
            return Refuse(name, refused);
        }
    }

    private static async Task<IResult> SignOut(HttpContext context, PersonSignOut signOut, NameCheck check)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        var name = await NameAsync(context);
        try
        {
            var person = PersonRequest.Read(name, cursor: null).Person;
            var text = PickerText.Read(PickerKind.Person, person.Text);
            var warnings = await check.WarningsAsync(context.Person(), text, context.RequestAborted);
            return await ShowAsync(context, new PeopleModel("")
            {
                SignOut = await signOut.RunAsync(person, context.Person(), key: null, context.RequestAborted),
                SignOutWarning = warnings is [var warning] ? $"No one with this name has signed in. {warning.RemedyIn(text)}" : null,
            });
        }
        catch (ProblemException refused)
        {
            return Refuse(name, refused);
        }
    }

    /// <summary>First shows a page that says what will be erased. Only the form on that page erases.</summary>
    private static async Task<IResult> Erase(HttpContext context, PersonErasureService data, ErasurePreview preview, AdminQuorum quorum)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        var form = await BodyReader.ReadFormAsync(context);
        var (name, reason, isConfirmed) = (await NameAsync(context), form["reason"].ToString().Trim(), form["confirmed"] == "yes");
        try
        {
            var request = PersonRequest.Read(name, form["cursor"].ToString() is { Length: > 0 } cursor ? cursor : null);
            var body = new ErasePersonBody(reason);
            var fault = FaultOf(request, context.Person(), body);
            if (isConfirmed && fault is null)
                return await ShowAsync(context, new PeopleModel(name) { Reason = reason, Erasure = await request.EraseAsync(data, context.Person(), body, context.RequestAborted) });
            // The first form has no field for the reason, so its fault is said only on the page that has one.
            var summary = await preview.SummarizeAsync(request.Person, context.RequestAborted);
            var model = new ErasePersonModel(request.Person, summary, reason, isConfirmed ? fault : null)
            {
                LocksOut = await quorum.DependsOnAsync(context.Person(), request.Person, context.RequestAborted),
            };
            return Page.Of<ErasePersonPage>(model, isConfirmed ? StatusCodes.Status422UnprocessableEntity : StatusCodes.Status200OK);
        }
        catch (ProblemException refused)
        {
            return Refuse(name, refused);
        }
    }

    /// <summary>What is wrong with the reason; null when nothing is.</summary>
    /// <exception cref="ProblemException">The person cannot be erased by the caller.</exception>
    private static string? FaultOf(PersonRequest request, Caller caller, ErasePersonBody body)
    {
        try
        {
            request.CheckErasure(caller, body);
            return null;
        }
        catch (ProblemException refused) when (refused.Problem.Errors is { } errors && errors.Keys.All(field => field == "reason"))
        {
            return string.Join(' ', errors["reason"]);
        }
    }

    private static async Task<string> NameAsync(HttpContext context) => (await BodyReader.ReadFormAsync(context))["name"].ToString().Trim();

    private static string ExportOf(string name) => $"/api/people/{Uri.EscapeDataString(name)}/export";

    internal static async Task<IResult> ShowAsync(HttpContext context, PeopleModel model)
    {
        var everyone = await Part.TryAsync(context.RequestServices.GetRequiredService<PeopleReader>().ReadAsync(context));
        return Page.Of<PeoplePage>(model with { Everyone = everyone });
    }

    private static IResult Refuse(string name, ProblemException refused)
    {
        var error = string.Join(' ', refused.Problem.Errors?.Values.SelectMany(messages => messages) ?? [refused.Problem.Detail]);
        return Page.Of<PersonalDataPage>(new PersonalDataModel(name, error), StatusCodes.Status422UnprocessableEntity);
    }

    private static IResult? ForOperators(HttpContext context) =>
        context.Person().Is(Roles.Operator) ? null : Page.Of<ErrorPage>(ErrorModel.NotAllowed("operator"), StatusCodes.Status403Forbidden);
}
