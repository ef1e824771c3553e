using Approvals.Domain.Principals;
using Approvals.Http.Binding;
using Approvals.Http.Errors;

namespace Approvals.Api.Agents;

/// <summary>A request about the agent that the path names.</summary>
public sealed record AgentRequest(HttpContext Context, Principal Agent)
{
    public static Problem Unknown { get; } = new(ErrorKind.NotFound, "No API key with this name was found.");

    public static Problem Forbidden { get; } = new(ErrorKind.Forbidden, "Only the agent's owner or an operator can stop it.");

    public static async ValueTask<AgentRequest> BindAsync(HttpContext context)
    {
        // There is nothing to say in a body, but a malformed one is refused as everywhere.
        await BodyReader.ReadAsync(context);
        return new AgentRequest(context, Read((string)context.GetRouteValue("name")!));
    }

    /// <param name="name">With or without <c>service:</c>.</param>
    /// <exception cref="ProblemException">It is no name of a service (400).</exception>
    public static Principal Read(string name)
    {
        // A slash is the only character that stays escaped in a path.
        var text = name.Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);
        return Principal.TryParse(text.StartsWith("service:", StringComparison.OrdinalIgnoreCase) ? text : "service:" + text, out var agent)
            ? agent
            : throw ProblemException.Invalid("name", Principal.DescribeError("service:" + text, "Must be a valid service name."));
    }
}
