namespace Approvals.Application.PersonalData;

/// <summary>How a person occurs in a request, which decides what an erasure does with it.</summary>
public enum PersonPart
{
    /// <summary>The person acted on the request or is named in its content. The content is erased.</summary>
    Content,

    /// <summary>The person was only listed as an approver, or invited a voter. The name becomes a pseudonym.</summary>
    Listed,

    /// <summary>The person was only notified, for example as a member of a group. The notifications are removed.</summary>
    Recipient,

    /// <summary>The name has already become a pseudonym.</summary>
    Pseudonym,
}
