using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Approvals.Web.Requests;
using Approvals.Web.Setup;

namespace Approvals.Web.Desk;

/// <summary>The first page of a user who is not an approver, and whose inbox would therefore always be empty.</summary>
internal static class HomePage
{
    public static async Task<IResult> ShowAsync(HttpContext context, IApprovalReader reader, TimeProvider time)
    {
        if (await ChecklistPages.ReadAsync(context) is { } checklist)
            return Page.Of<WelcomePage>(checklist);
        var caller = context.Person();
        if (caller.Is(Roles.Requester))
            return await MyRequestsPages.ShowAsync(context, reader, time);
        return new SeeOther(caller.Is(Roles.Operator) ? "/cluster" : "/history");
    }
}
