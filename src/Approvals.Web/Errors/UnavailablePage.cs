using Approvals.Application.Lifecycle;
using Approvals.Http.Errors;
using Approvals.Http.Requests;
using Approvals.Web.Rendering;

namespace Approvals.Web.Errors;

internal sealed class UnavailablePage(Readiness readiness) : IUnavailablePage
{
    private const string ReloadSeconds = "5";

    public Task WriteAsync(HttpContext context, Problem problem)
    {
        context.Response.Headers.CacheControl = "no-store";
        if (problem != Problems.NotPrepared)
            return Page.Of<ErrorPage>(ErrorModel.Of(problem, context), problem.Status).ExecuteAsync(context);

        // A reload would replace a form's POST with a GET.
        var reloads = context.Request.IsRead();
        if (reloads)
            context.Response.Headers["Refresh"] = ReloadSeconds;
        return Page.Of<StartingPage>(new StartingModel(readiness.Progress, reloads), problem.Status).ExecuteAsync(context);
    }
}
