namespace Approvals.Http.Authentication.Sessions;

/// <summary>Marks a request that begins a session, whatever session its browser had.</summary>
public sealed record NewSession;
