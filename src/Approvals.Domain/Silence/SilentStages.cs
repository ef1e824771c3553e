using Approvals.Domain.Participants;

namespace Approvals.Domain.Silence;

/// <summary>The stages that passed by silence and opened another stage.</summary>
/// <param name="Stages">Their zero-based indexes.</param>
/// <param name="LastAt">When the last of them passed.</param>
/// <param name="Places">The approvals that silence gave, if they had few enough people to matter later. Empty after the decision.</param>
public sealed record SilentStages(IReadOnlyList<int> Stages, DateTimeOffset LastAt, IReadOnlyList<SilentPlaces> Places);
