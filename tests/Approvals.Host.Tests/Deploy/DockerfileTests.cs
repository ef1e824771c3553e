using Approvals.Web.Guide;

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

    [Fact]
    public void Build_stage_copies_every_file_of_the_manual()
    {
        var copied = Repository.Read("Dockerfile").Split('\n').Where(line => line.StartsWith("COPY ", StringComparison.Ordinal))
            .SelectMany(line => line.Split(' ')[1..^1]).ToList();
        var embedded = typeof(GuideLibrary).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith("guide/", StringComparison.Ordinal)).Select(name => name["guide/".Length..]).ToList();

        embedded.ShouldContain("clients/python/README.md");
        embedded.Where(path => !copied.Exists(source => path.StartsWith(source, StringComparison.Ordinal))).ShouldBeEmpty();
    }
}
