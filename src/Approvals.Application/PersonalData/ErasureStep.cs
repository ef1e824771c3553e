namespace Approvals.Application.PersonalData;

/// <summary>What the erasure of a person does with one request.</summary>
internal enum ErasureStep
{
    Erase,
    Pseudonymize,
    RemoveNotifications,

    /// <summary>The request is pending, and is left for a later erasure.</summary>
    Wait,

    /// <summary>The request is erased when its legal hold ends.</summary>
    Hold,

    /// <summary>Only the hashed payloads still have the name.</summary>
    Keep,
}
