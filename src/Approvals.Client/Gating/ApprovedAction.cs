using System.Globalization;
using Approvals.Client.Contracts;

namespace Approvals.Client.Gating;

/// <summary>Runs a function whose approval has started, and describes its result.</summary>
internal static class ApprovedAction
{
    /// <summary>Makes the approval known to the gates and child processes within the function.</summary>
    public static async Task<ResultReport> RunAsync(
        Approval started, Func<Approval, CancellationToken, Task<object?>> action, CancellationToken cancellationToken)
    {
        EnclosingApprovals.Enter(started.Id);
        var holdsGroup = started.HasGroup;
        if (holdsGroup)
            ParentRuns.Add(started.Id);
        try
        {
            return ResultOfReturn(started, await action(started, cancellationToken).ConfigureAwait(false));
        }
        finally
        {
            if (holdsGroup)
                ParentRuns.Remove(started.Id);
        }
    }

    /// <summary>Names only the type, because the message of an exception can contain secrets.</summary>
    public static ResultReport ResultOf(Exception failure, CancellationToken cancellationToken)
    {
        var isCancelled = failure is OperationCanceledException && cancellationToken.IsCancellationRequested;
        var message = isCancelled ? "The action was cancelled." : $"The action threw {failure.GetType().Name}.";
        return new ResultReport(ResultOutcome.Failed, Message: message);
    }

    /// <summary>Adapts an action that returns nothing.</summary>
    public static Func<Approval, CancellationToken, Task<bool>> WithValue(Func<Approval, CancellationToken, Task> action)
    {
        ArgumentNullException.ThrowIfNull(action);
        return async (approval, cancellationToken) =>
        {
            await action(approval, cancellationToken).ConfigureAwait(false);
            return true;
        };
    }

    /// <summary>A deployment has failed if its function returns false or an exit code other than 0.</summary>
    private static ResultReport ResultOfReturn(Approval started, object? value)
    {
        var failure = value switch
        {
            false => "false",
            int code and not 0 => string.Create(CultureInfo.InvariantCulture, $"exit code {code}"),
            _ => null,
        };
        if (started.Deployment is null || failure is null)
            return new ResultReport(ResultOutcome.Succeeded);
        return new ResultReport(ResultOutcome.Failed, Message: $"The action returned {failure}.");
    }
}
