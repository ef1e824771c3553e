namespace Approvals.Cli.Hooks.Checks;

/// <summary>Uses <c>gemini extensions list</c>, which also fails if Gemini CLI cannot parse a settings file.</summary>
internal sealed class GeminiValidator : AgentValidator
{
    public override string Program => "gemini";

    public override async Task<AgentFindings> ValidateAsync(
        AgentProgram program, ValidationTarget target, CancellationToken cancellationToken)
    {
        var loaded = ArrayIn(await program.RunAsync(["extensions", "list", "--output-format", "json"], cancellationToken))
            .Where(extension => extension.GetProperty("isActive").GetBoolean() && extension.TryGetProperty("hooks", out _))
            .ToList();
        var findings = new AgentFindings();
        findings.Files.AddRange(loaded.Select(extension => HookFileOf(extension.GetProperty("path"))));
        if (target.Expected == target.UserFile && !loaded.Exists(extension => extension.GetProperty("name").ValueEquals("approvals")))
            findings.Gaps.Add((target.UserFile, "Gemini CLI does not load the extension. Run 'gemini extensions list' to see why."));
        return findings;
    }
}
