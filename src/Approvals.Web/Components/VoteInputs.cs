using Approvals.Domain.Inputs;
using Approvals.Domain.Json;

namespace Approvals.Web.Components;

/// <summary>What a person filled in with a vote, for people.</summary>
internal static class VoteInputs
{
    /// <summary>One line for each value, with its label; null when nothing was filled in.</summary>
    /// <param name="inputs">The object that came with the vote.</param>
    public static string? Of(IReadOnlyList<InputDefinition> definitions, RawJson? inputs) =>
        InputValues.Describe(definitions, inputs) is { Count: > 0 } lines ? string.Join('\n', lines) : null;
}
