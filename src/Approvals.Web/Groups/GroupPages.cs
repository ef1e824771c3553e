using Approvals.Api.Accounts;
using Approvals.Application.Accounts;
using Approvals.Application.Groups;
using Approvals.Application.People;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Components;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Groups;

/// <summary>The pages on which operators and auditors read groups, and operators change local groups.</summary>
internal static class GroupPages
{
    public static void MapGroupPages(this RouteGroupBuilder pages)
    {
        var readers = pages.For(Roles.Operator | Roles.Auditor, "operator or auditor");
        readers.MapGet("/groups", ShowList);
        readers.MapGet("/groups/members", ShowGroup);
        var forms = pages.For(Roles.Operator, "operator").AddEndpointFilter(RequireLocalAccountsAsync).MapForms();
        forms.MapPost("/groups", Create);
        forms.MapPost("/groups/add", AddMember);
        forms.MapPost("/groups/remove", RemoveMember);
        forms.MapPost("/groups/delete", Delete);
    }

    private static IResult NoGroup => Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);

    private static async ValueTask<object?> RequireLocalAccountsAsync(
        EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var off = Problems.LocalAccountsOff;
        return HasLocalAccounts(invocation.HttpContext)
            ? await next(invocation)
            : Page.Of<ErrorPage>(new ErrorModel(off.Status, off.Kind.Title, off.Detail), off.Status);
    }

    private static Task<IResult> ShowList(HttpContext context, string? done) =>
        ListAsync(context, FormOf(context) with { Confirmation = done == "deleted" ? "Group deleted." : null });

    private static async Task<IResult> ShowGroup(HttpContext context, string? group, string? done)
    {
        var confirmation = done switch
        {
            "created" => "Group created.",
            "exists" => "This group already exists. Its members are unchanged.",
            "added" => "Member added. The change also applies to open sessions.",
            "removed" => "Member removed. Their past votes still count.",
            _ => null,
        };
        return Parse(group) is { } name ? await GroupAsync(context, name, FormOf(context) with { Confirmation = confirmation }) : NoGroup;
    }

    private static async Task<IResult> Create(HttpContext context, LocalGroupService groups, IMembershipReader membership)
    {
        var typed = (await BodyReader.ReadFormAsync(context))["name"].ToString().Trim();
        var form = FormOf(context) with { Typed = typed };
        var name = GroupsField.WithoutKind(typed);
        if (Parse(name) is not { } group)
        {
            var invalid = Principal.DescribeError("group:" + name, "Enter a group name, such as security.");
            return await ListAsync(context, form with { Error = invalid }, StatusCodes.Status422UnprocessableEntity);
        }

        var done = await membership.FindGroupAsync(group, context.RequestAborted) is null ? "created" : "exists";
        return await groups.CreateAsync(group, context.Person(), context.RequestAborted) is { } error
            ? await ListAsync(context, form with { Error = error }, StatusCodes.Status409Conflict)
            : new SeeOther($"{GroupText.PathOf(group)}&done={done}");
    }

    private static Task<IResult> AddMember(HttpContext context, LocalGroupService groups) => ChangeAsync(context, "added", async group =>
        await AccountAsync(context) is { } account
            ? await groups.SetMemberAsync(group, account, isMember: true, context.Person(), context.RequestAborted)
            : "No local account has this name. Invite the person on the People page first.");

    private static Task<IResult> RemoveMember(HttpContext context, LocalGroupService groups) =>
        ChangeAsync(context, "removed", async group => await AccountAsync(context) is { } account
            ? await groups.SetMemberAsync(group, account, isMember: false, context.Person(), context.RequestAborted)
            : "No local account has this name. SSO and SCIM users are managed in your identity provider.");

    private static Task<IResult> Delete(HttpContext context, LocalGroupService groups) =>
        ChangeAsync(context, "deleted", group => groups.DeleteAsync(group, context.Person(), context.RequestAborted));

    /// <summary>Runs a change of the group that the form names.</summary>
    /// <param name="change">Returns why nothing was changed, or null on success.</param>
    private static async Task<IResult> ChangeAsync(HttpContext context, string done, Func<Principal, Task<string?>> change)
    {
        var fields = await BodyReader.ReadFormAsync(context);
        if (Parse(fields["group"]) is not { } group)
            return NoGroup;
        var form = FormOf(context) with { Typed = done == "added" ? fields["name"].ToString() : null };
        return await change(group) is { } error
            ? await GroupAsync(context, group, form with { Error = error }, StatusCodes.Status409Conflict)
            : new SeeOther(done == "deleted" ? "/groups?done=deleted" : $"{GroupText.PathOf(group)}&done={done}");
    }

    private static async Task<LocalAccount?> AccountAsync(HttpContext context) => UserNames.Parse(context.Request.Form["name"]) is { } name
        ? await context.RequestServices.GetRequiredService<ILocalAccountStore>().FindAsync(name, context.RequestAborted)
        : null;

    private static async Task<IResult> ListAsync(HttpContext context, GroupForm form, int status = StatusCodes.Status200OK)
    {
        var search = context.Request.Query["q"].ToString().Trim();
        var model = await ReaderOf(context).ListAsync(search, AfterOf(context), context.RequestAborted);
        return Page.Of<GroupListPage>(model with { Form = form }, status);
    }

    private static async Task<IResult> GroupAsync(
        HttpContext context, Principal group, GroupForm form, int status = StatusCodes.Status200OK)
    {
        var model = await ReaderOf(context).ReadAsync(group, AfterOf(context), context.RequestAborted);
        return Page.Of<GroupPage>(model with { Form = form }, status);
    }

    private static GroupForm FormOf(HttpContext context) => new()
    {
        IsOffered = context.Person().Is(Roles.Operator) && HasLocalAccounts(context),
    };

    private static GroupReader ReaderOf(HttpContext context) => context.RequestServices.GetRequiredService<GroupReader>();

    private static bool HasLocalAccounts(HttpContext context) => context.RequestServices.GetRequiredService<AuthOptions>().LocalAccounts;

    private static Principal? AfterOf(HttpContext context) =>
        Principal.TryParse(context.Request.Query["after"], out var last) ? last : null;

    private static Principal? Parse(string? name) => Principal.TryParse("group:" + name, out var group) ? group : null;
}
