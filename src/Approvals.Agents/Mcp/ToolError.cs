using ModelContextProtocol.Protocol;

namespace Approvals.Agents.Mcp;

public static class ToolError
{
    public static CallToolResult Of(string text) => new() { IsError = true, Content = [new TextContentBlock { Text = text }] };
}
