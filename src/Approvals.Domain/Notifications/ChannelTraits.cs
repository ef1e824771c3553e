namespace Approvals.Domain.Notifications;

/// <summary>The properties of a channel that the plan depends on.</summary>
/// <param name="IsForPeople">True if people read its messages, so that quiet hours apply.</param>
/// <param name="CorrectsMessages">True if it can correct a message that was sent.</param>
/// <param name="SendsMessages">False if storing a delivery completes it.</param>
public sealed record ChannelTraits(string Name, bool IsForPeople, bool CorrectsMessages, bool SendsMessages = true);
