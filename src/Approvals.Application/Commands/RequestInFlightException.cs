namespace Approvals.Application.Commands;

/// <summary>The first request with this idempotency key has no response yet.</summary>
public sealed class RequestInFlightException() : Exception("Another request with this Idempotency-Key is still in progress. Try again shortly.");
