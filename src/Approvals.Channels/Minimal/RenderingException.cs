namespace Approvals.Channels.Minimal;

/// <summary>The full message could not be rendered. The sender then asks the channel for the <see cref="MinimalMessage"/>.</summary>
public sealed class RenderingException(Exception cause) : Exception(cause.GetBaseException().Message, cause);
