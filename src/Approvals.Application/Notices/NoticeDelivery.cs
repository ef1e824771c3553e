namespace Approvals.Application.Notices;

/// <summary>One notice to one destination.</summary>
public sealed record NoticeDelivery(string Recipient, string Channel, string Destination);
