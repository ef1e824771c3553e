namespace Approvals.Host.Tests.Deploy;

public sealed class DockerfileTests
{
    /// <summary>Docker's legacy builder does not set the platform variables.</summary>
    [Fact]
    public void Manual_builds_the_image_with_BuildKit()
    {
        Repository.Read("Dockerfile").ShouldContain("FROM --platform=$BUILDPLATFORM");

        var commands = new MarkdownPage("docs/start/install.md").Blocks("sh").SelectMany(block => block.Split('\n')).ToList();
        commands.ShouldContain("docker buildx build --load -t approvals .");
        commands.ShouldNotContain(command => command.StartsWith("docker build ", StringComparison.Ordinal));
    }
}
