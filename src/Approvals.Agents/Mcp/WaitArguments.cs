using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Approvals.Agents.ToolCalls;

namespace Approvals.Agents.Mcp;

internal sealed record WaitArguments
{
    /// <summary>Shorter than the 60 seconds after which many clients give a tool up.</summary>
    public const int Default = 45;

    public const int Longest = 300;

    [Description("The id that request_approval returned.")]
    public required Guid Id { get; init; }

    [Description("The tool call that you are about to make.")]
    public ToolCall? ToolCall { get; init; }

    [Description("The maximum time to wait, in seconds. Default: 45, which is below the timeout of most clients.")]
    [Range(0, Longest)]
    public int? WaitSeconds { get; init; }

    [Description("The commentsSeen of the previous result, if it had one. Those comments are not returned again.")]
    [Range(0, int.MaxValue)]
    public int? CommentsSeen { get; init; }
}
