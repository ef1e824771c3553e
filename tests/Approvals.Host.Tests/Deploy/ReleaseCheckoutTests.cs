namespace Approvals.Host.Tests.Deploy;

/// <summary>The release jobs run as root in a container, on a checkout that belongs to the runner's user.</summary>
[Trait("Tier", "Release")]
public sealed class ReleaseCheckoutTests
{
    [Theory]
    [InlineData("deploy/release/github.yml", "GITHUB_WORKSPACE", "- run: git ")]
    [InlineData("deploy/release/gitlab.yml", "CI_PROJECT_DIR", "- git ")]
    public async Task Git_reads_a_checkout_that_another_user_owns(string workflow, string variable, string step)
    {
        using var command = new Command();
        var checkout = Path.GetDirectoryName(command.Write("checkout/README.md", "Approvals"))!;
        command.Environment[variable] = checkout;
        command.Environment["GIT_CONFIG_SYSTEM"] = command.Write("system.gitconfig", "");
        command.Environment["GIT_CONFIG_GLOBAL"] = command.Write("user.gitconfig", "[user]\nname = Test\nemail = test@example.com\n");
        // Git trusts the files of the user who ran sudo.
        command.Environment["SUDO_UID"] = "";
        await command.SucceedAsync("bash", "-ec", "cd checkout; git init -q; git add .; git commit -qm First; chown -R nobody .");
        string[] archive = ["-C", checkout, "archive", "--output", Path.Combine(command.Directory, "source.tar"), "HEAD"];
        (await command.RunAsync("git", archive)).ExitCode.ShouldBe(128);

        var beforeTests = Repository.Read(workflow).Split("./lint")[0].Split('\n').Select(line => line.Trim());
        foreach (var line in beforeTests.Where(line => line.StartsWith(step, StringComparison.Ordinal)))
            await command.SucceedAsync("bash", "-ec", "git " + line[step.Length..]);

        await command.SucceedAsync("git", archive);
    }
}
