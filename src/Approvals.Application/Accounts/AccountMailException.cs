namespace Approvals.Application.Accounts;

/// <summary>An email about an account was not sent. The message gives the reason, and never contains the link.</summary>
public sealed class AccountMailException(string reason) : Exception(reason);
