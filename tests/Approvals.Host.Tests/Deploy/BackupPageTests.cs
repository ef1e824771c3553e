namespace Approvals.Host.Tests.Deploy;

public sealed class BackupPageTests
{
    /// <summary>Without the service's settings, the commands would use a new file instead of a custom database.</summary>
    [Theory]
    [InlineData("User=")]
    [InlineData("EnvironmentFile=")]
    [InlineData("WorkingDirectory=")]
    public void Shell_and_timer_run_with_the_settings_of_the_service(string key)
    {
        var page = new MarkdownPage("docs/operate/backup.md");
        var setting = Repository.Read("deploy/systemd/approvals.service").Split('\n')
            .Single(line => line.StartsWith(key, StringComparison.Ordinal));

        page.Blocks("bash").First().ShouldContain($"-p {setting} ");
        page.Blocks("ini", "Back up every night").First().Split('\n').ShouldContain(setting);
    }
}
