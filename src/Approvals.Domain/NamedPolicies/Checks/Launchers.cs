namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds <c>runsOnly</c> entries that allow every command, because arguments can name a program or contain code.</summary>
internal static class Launchers
{
    /// <summary>Programs that are safe to list only together with a subcommand or a script.</summary>
    private static readonly HashSet<string> Programs = new(StringComparer.Ordinal)
    {
        "bash", "sh", "dash", "zsh", "fish", "pwsh", "eval", "exec", "command", "source", ".", "env", "sudo", "doas", "xargs", "nice",
        "nohup", "time", "timeout", "watch", "ssh", "awk", "python", "python3", "node", "perl", "ruby", "php", "npx", "npm", "uv", "git",
        "docker",
    };

    public static PolicyWarning? Check(PolicyLeaf leaf) => leaf.Texts.FirstOrDefault(AllowsEverything) is { } entry
        ? leaf.Warning(
            PolicyWarningCodes.UnsafePrefix,
            $"{leaf.Field} lists “{entry}” in runsOnly. Its arguments can run any other command.",
            "Remove the entry, or add the subcommand or script that is safe, as in “git status”.")
        : null;

    private static bool AllowsEverything(string entry)
    {
        var words = entry.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var program = words[0][(words[0].LastIndexOf('/') + 1)..];
        return program == "find" || (Programs.Contains(program) && words.Skip(1).All(word => word is ['-', ..] and not "--version"));
    }
}
