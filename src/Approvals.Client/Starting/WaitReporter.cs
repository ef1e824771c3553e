using Approvals.Client.Contracts;

namespace Approvals.Client.Starting;

/// <summary>Reports the wait for one approval to the logger and the callbacks.</summary>
internal sealed class WaitReporter(ApprovalsClientOptions options, Guid id)
{
    public void ReportRequest(Approval asked, Uri link)
    {
        options.Logger?.Asked(id, link);
        options.OnWait?.Invoke($"Waiting for {link.AbsoluteUri}");
        options.OnAsked?.Invoke(asked, link);
    }

    public void Warn(string problem)
    {
        options.Logger?.ReportFailed(id, problem);
        options.OnWait?.Invoke(problem);
    }

    public void Report(string reason)
    {
        options.Logger?.Waiting(id, reason);
        options.OnWait?.Invoke(reason);
    }
}
