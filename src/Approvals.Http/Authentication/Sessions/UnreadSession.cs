namespace Approvals.Http.Authentication.Sessions;

/// <summary>Marks a request whose session could not be read, so that nobody knows who sent it.</summary>
public sealed record UnreadSession(Exception Failure);
