namespace Approvals.Cli.Login;

/// <summary>Hooks and MCP never use a personal sign-in, because its owner could not approve the agent's calls.</summary>
internal static class AgentKey
{
    public const string Advice = "An agent needs its own API key, because nobody can approve requests that are made in their own name. "
        + "An operator can create one with 'approvals key create NAME --role requester --owner YOUR_EMAIL', or on the API keys page. "
        + "Save it with 'approvals login --key'. Your personal sign-in stays.";
}
