using Approvals.Application.Accounts;
using Approvals.Application.Creation;
using Approvals.Application.NamedPolicies;
using Approvals.Application.People;
using Approvals.Application.Setup;
using Approvals.Channels;
using Approvals.Domain;
using Approvals.Domain.Inbox;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Accounts;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Setup;

/// <summary>The first-run checklist on an operator's empty inbox, and its forms.</summary>
internal static class ChecklistPages
{
    public const string DeployTemplate = "/new-policy?from=deploy";

    private const string Address = "/setup";
    private const int MaxGroups = 100;

    public static void MapChecklist(this RouteGroupBuilder pages)
    {
        var operators = pages.For(Roles.Operator, "operator");
        operators.MapGet(Address, Show);
        var forms = operators.MapForms().MapGroup(Address);
        forms.MapPost("/test-message", SendTestMessage);
        forms.MapPost("/dismiss", Dismiss);
    }

    /// <summary>Returns null unless the caller is an operator and a step is left.</summary>
    public static async Task<ChecklistModel?> ReadAsync(HttpContext context)
    {
        if (await ReadProgressAsync(context) is not { IsComplete: false } progress)
            return null;
        return (await Part.TryAsync(ReadStepsAsync(context, progress))).Value;
    }

    /// <summary>Returns null after the first run, and if the database is unavailable.</summary>
    public static async Task<Pipeline?> FindPipelineAsync(HttpContext context)
    {
        if (await ReadProgressAsync(context) is null)
            return null;
        return (await Part.TryAsync(ReadPipelineAsync(context))).Value;
    }

    /// <summary>Returns the checklist's path if the only policy lists a service that still needs a key; otherwise null.</summary>
    public static async Task<string?> NextAfterSavingAsync(HttpContext context)
    {
        if (await FindPipelineAsync(context) is not { HasKey: false })
            return null;
        var policies = await context.RequestServices.GetRequiredService<NamedPolicyService>().CurrentAsync();
        return policies.InForce.Skip(1).Any() ? null : Address;
    }

    /// <summary>Unlike the inbox, this page also shows the checklist while requests are pending.</summary>
    private static async Task<IResult> Show(HttpContext context, ISetupChecklist checklist)
    {
        if (await checklist.ReadAsync(context.RequestAborted) is not { } progress)
            return new SeeOther(ReturnUrl.Home);
        return Page.Of<WelcomePage>(await ReadStepsAsync(context, progress));
    }

    private static async Task<SetupProgress?> ReadProgressAsync(HttpContext context)
    {
        if (!context.Person().Is(Roles.Operator))
            return null;
        return (await Part.TryAsync(context.RequestServices.GetRequiredService<ISetupChecklist>().ReadAsync(context.RequestAborted))).Value;
    }

    private static Task<Pipeline?> ReadPipelineAsync(HttpContext context) =>
        context.RequestServices.GetRequiredService<PipelineReader>().ReadAsync(context.Person().Name, context.RequestAborted);

    private static async Task<TeamLogins> ReadLoginsAsync(HttpContext context)
    {
        var page = await context.RequestServices.GetRequiredService<PeopleReader>().ReadAsync("", after: "", context.RequestAborted);
        var people = page.Rows.Where(row => row.Status != AccountStatus.Deactivated).Select(row => row.Person).ToList();
        var missing = people.Where(person => person.Logins.Count == 0).Select(person => person.Name).ToList();
        return new TeamLogins(missing, HasAnyLogin: missing.Count < people.Count);
    }

    private static async Task<ChecklistModel> ReadStepsAsync(HttpContext context, SetupProgress progress)
    {
        var services = context.RequestServices;
        var aborted = context.RequestAborted;
        var channels = ChannelsOf(services.GetRequiredService<ChannelDirectory>());
        var model = new ChecklistModel(progress, channels, context.Links().To("", context.Request))
        {
            People = await ReadLoginsAsync(context),
            Pipeline = await ReadPipelineAsync(context),
        };
        if (progress.HasSentMessage || channels.Count == 0)
            return model;
        var groups = await services.GetRequiredService<IMembershipReader>().ListGroupsAsync("", after: null, MaxGroups, aborted);
        var configured = services.GetRequiredService<RequestDefaults>();
        var defaults = await services.GetRequiredService<NewInstallationDefaults>().ApplyToAsync(configured, aborted);
        return model with { Groups = [.. groups.Where(group => group.MemberCount > 0)], DefaultChannels = defaults.DefaultChannels };
    }

    /// <summary>The test is a real request, so it also exercises the buttons, and its page shows the result of each delivery.</summary>
    private static async Task<IResult> SendTestMessage(HttpContext context, CreateApprovalHandler creates, ChannelDirectory channels)
    {
        var form = await BodyReader.ReadFormAsync(context);
        var approver = form["approver"].ToString();
        var draft = new CreateApprovalRequest
        {
            Title = "Test request",
            Description = "This request only tests your notification channels. Approving it has no effect. "
                + "Reload the request page to see who was notified.",
            WorkflowId = SetupProgress.TestWorkflow,
            Approvers = approver switch
            {
                "" => [context.Person().Name.Text],
                InboxRow.Anyone => null,
                _ => [approver],
            },
            NotifyChannels = [.. ChannelsOf(channels)],
        };
        // Users are not notified of their own actions, so the server is the requester.
        var server = new Caller(Invitations.Server, [], Roles.Requester);
        var key = new FormKey(form, context.Person(), "test request", approver);
        var result = await creates.SubmitAsync(new CreateApprovalCommand(server, draft), key, context.RequestAborted);
        return result.Refusal is { } refusal ? Refuse("The test request wasn't sent", refusal) : new SeeOther($"/approvals/{result.Approval!.Id}");
    }

    private static async Task<IResult> Dismiss(ISetupChecklist checklist, CancellationToken cancellationToken)
    {
        await checklist.DismissAsync(cancellationToken);
        return new SeeOther(ReturnUrl.Home);
    }

    private static List<string> ChannelsOf(ChannelDirectory directory) =>
        [.. directory.Channels.Where(channel => channel is { IsForPeople: true, SendsMessages: true }).Select(channel => channel.Name)];

    private static IResult Refuse(string title, Refusal refusal)
    {
        var status = Problems.Of(refusal, null).Status;
        return Page.Of<ErrorPage>(new ErrorModel(status, title, refusal.Detail) { Errors = [.. refusal.Errors?.Values.SelectMany(messages => messages) ?? []] }, status);
    }
}
