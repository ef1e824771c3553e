using System.Text.Json.Nodes;

namespace Approvals.Cli.Mcp;

/// <summary>What people are asked before something reaches the other server.</summary>
/// <param name="Title">One line.</param>
/// <param name="Refused">What does not happen without an approval, as the beginning of a sentence.</param>
/// <param name="Context">What people decide on.</param>
internal sealed record Question(string Title, string Refused, JsonObject Context)
{
    /// <summary>Why the agent wants it, in its own words; null: it gave no reason.</summary>
    public string? Reason { get; init; }

    /// <summary>The name of the other server; null: it has told none.</summary>
    public string? Server { get; init; }

    /// <summary>The tool that is called; null for an answer to the server.</summary>
    public string? Tool { get; init; }

    /// <summary>Whether the client goes on with other work already, so that <see cref="Asked"/> need not say it.</summary>
    public bool GoesOn { get; init; }

    /// <summary>
    /// Hears once that people are asked. True: the client goes on with other work, so the question waits until they have decided, and ends when it is cancelled.
    /// Null: like false.
    /// </summary>
    public Func<Task<bool>>? Asked { get; init; }
}
