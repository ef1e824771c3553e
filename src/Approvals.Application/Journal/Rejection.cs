namespace Approvals.Application.Journal;

/// <summary>Why the database rejected an entry. The entity reads the state again and decides again, except that a create with an old <see cref="Judgement"/> is refused.</summary>
public enum Rejection
{
    /// <summary>The approval, its claim, its group or the freezes have changed; or, for a create, the approval exists already.</summary>
    Version,

    /// <summary>The database's clock is outside the bounds of the entry. The version may have changed too.</summary>
    Time,

    /// <summary>For a create with an idempotency key: the requester has used the key before, or <see cref="Version"/> applies.</summary>
    Key,

    /// <summary>For a create: a named policy was changed after the request was judged, or people allow it already, or do so no more.</summary>
    Judgement,
}
