using Approvals.Domain;

namespace Approvals.Channels.GitHub;

/// <summary>Answers GitHub, which has asked about a deployment. It is no channel that a request could name.</summary>
public sealed class GitHubChannel(DeploymentAnswers answers, DeploymentRequests requests) : IChannel
{
    public string Name => GitHubChannelType.ChannelName;

    public IReadOnlyList<string> DestinationsOf(Recipient recipient) => GitHubDeployment.RepositoryOf(recipient.Principal) is { } repository ? [repository] : [];

    public async Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        if (message.Approval is not Approval.Decided approval)
            return new SendResult.Delivered();
        if (GitHubDeployment.Of(approval) is not { } deployment)
            return new SendResult.GiveUp("The request was erased, so its deployment is unknown.");
        if (deployment is { Deployment: { } id, Workflow: { } workflow })
            return await ResultOf(() => answers.AnswerDeploymentAsync(approval, deployment, id, workflow, cancellationToken)) ?? new SendResult.Delivered();
        SendResult? failure = null;
        // A run that cannot be answered does not keep the others waiting.
        foreach (var run in WaitingRuns.Of(approval))
        {
            var result = await ResultOf(() => requests.AnswerRunAsync(approval, deployment, run, cancellationToken));
            failure = failure as SendResult.TryLater ?? result ?? failure;
        }

        return failure ?? new SendResult.Delivered();
    }

    /// <returns>Null when GitHub has taken the answer.</returns>
    private static async Task<SendResult?> ResultOf(Func<Task<Refusal?>> answer)
    {
        try
        {
            return await answer() switch
            {
                null => null,
                { Code: RefusalCode.Frozen } => SendResult.Frozen,
                var refusal => new SendResult.TryLater(refusal.Detail),
            };
        }
        catch (GitHubException refused)
        {
            return refused.ToResult();
        }
    }
}
