using Approvals.Api.Agents;
using Approvals.Application.Agents;
using Approvals.Http.Addresses;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Inbox;

/// <summary>The button that stops an agent. It asks for no new sign-in, because a stop has no time.</summary>
internal static class AgentPages
{
    public static void MapAgentForms(this RouteGroupBuilder pages) => pages.MapForms().MapPost("/agents/{name}/stop", Stop);

    private static async Task<IResult> Stop(HttpContext context, string name, AgentStop agents) =>
        await agents.RunAsync(AgentRequest.Read(name), context.Person(), context.RequestAborted) switch
        {
            { Stopped: not null } => new SeeOther(context.Request.Form["from"] == "agents" ? "/agents?done=stopped" : "/"),
            { IsForbidden: true } => throw new ProblemException(AgentRequest.Forbidden),
            _ => Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound),
        };
}
