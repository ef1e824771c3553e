namespace Approvals.Application.PersonalData;

/// <summary>Stores the erasures that wait for the end of a legal hold.</summary>
public interface IHeldErasures
{
    /// <summary>A repeat changes nothing.</summary>
    Task AddAsync(HeldErasure erasure, CancellationToken cancellationToken);

    /// <summary>The erasures whose requests were decided more than <paramref name="hold"/> ago.</summary>
    Task<IReadOnlyList<HeldErasure>> ListDueAsync(TimeSpan hold, CancellationToken cancellationToken);

    Task RemoveAsync(HeldErasure erasure, CancellationToken cancellationToken);
}
