using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Inputs;
using Approvals.Domain.Participants;

namespace Approvals.Channels.Formatting;

/// <summary>The words that pages and messages use for the inputs that a tool call or an earlier approver has set.</summary>
public static class InputWording
{
    public const string FixedHeading = "You approve these values, which an earlier approver chose";

    public const string CallHeading = "You approve these values from the call";

    public const string CallNote = "Answers do not change the call. If the call is wrong, request changes or reject it.";

    public const string AnswersHeading = "Earlier answers";

    private const int MaxAnswers = 300;

    /// <summary>The end of a sentence about a vote that changed earlier answers; empty for any other vote.</summary>
    public static string ChangeBy(Approval approval, Vote vote) => AgreedInputs.ChangedBy(approval, vote) is { Count: > 0 } changed
        ? $" and changed an answer ({TextLimit.Cut(string.Join("; ", InputValues.Describe(changed, vote.Inputs)), MaxAnswers)})"
        : "";
}
