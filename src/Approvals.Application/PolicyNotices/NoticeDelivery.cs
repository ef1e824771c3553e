namespace Approvals.Application.PolicyNotices;

/// <summary>One notice of a policy change to one destination.</summary>
public sealed record NoticeDelivery(Guid Id, PolicyChangeId Change, string Recipient, string Channel, string Destination)
{
    /// <summary>Includes the attempt for which the delivery was leased.</summary>
    public int Attempts { get; init; }
}
