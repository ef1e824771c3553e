using System.Collections.Concurrent;
using Approvals.Cli.Mcp;

namespace Approvals.Agents.Tests.Support;

/// <summary>Adds comments, which only the MCP proxy writes.</summary>
internal sealed partial class FakeApi : IToolGateApi
{
    public ConcurrentQueue<string> Comments { get; } = new();

    public Task CommentAsync(Guid id, string text, CancellationToken cancellationToken)
    {
        Comments.Enqueue(text);
        return Task.CompletedTask;
    }
}
