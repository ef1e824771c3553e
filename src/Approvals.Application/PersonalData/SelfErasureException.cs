namespace Approvals.Application.PersonalData;

/// <summary>Nothing was erased, because the person is the caller or is behind the caller's API key.</summary>
public sealed class SelfErasureException() : Exception(
    "You cannot erase yourself, even with an API key that you created, because the audit log records who performed the erasure. "
    + "Ask another operator.");
