using Approvals.Client.Ci;

namespace Approvals.Cli.Errors;

/// <summary>Explains why a request does not satisfy a policy's <c>requireInitiator</c>.</summary>
internal static class InitiatorError
{
    private const string NameAuthor = "To name the commit's author, add --initiator \"user:$(git log -1 --format=%ae)\"";

    /// <param name="detail">The server's explanation. For an unknown login, it links to the form that adds the login to a person.</param>
    public static string Describe(string detail, ErrorContext context)
    {
        var parsed = context.Parsed;
        if (parsed is null || FieldOptions.Find("initiator", parsed) is not var (option, _) || FieldOptions.IsGiven(option, parsed))
            return ErrorText.OnOneLine(detail);

        var variable = context.Environment;
        var names = StarterVariables.Read(variable);
        // GitHub names the last editor of the schedule, who did not start the run.
        if (variable("GITHUB_EVENT_NAME") == "schedule")
            return $"The policy requires an initiator, but a schedule started this run. {NameAuthor}";
        if (names.Count > 0 && names.All(name => name.EndsWith("[bot]", StringComparison.OrdinalIgnoreCase)))
            return $"The policy requires an initiator, but a bot started this run. {NameAuthor}";
        if (names.Count > 0)
            return ErrorText.OnOneLine(detail);
        if (context.IsInCi)
            return $"The policy requires an initiator, but this CI run names no user. {NameAuthor}";
        return "The policy requires an initiator. Name the person who started the run with --initiator user:EMAIL";
    }
}
