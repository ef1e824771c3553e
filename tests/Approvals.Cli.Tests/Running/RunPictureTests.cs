using Approvals.Cli.Tests.Support;
using Approvals.Testing;
using static Approvals.Cli.Tests.Running.RunScripts;

namespace Approvals.Cli.Tests.Running;

/// <summary><c>approvals run --attach</c> with a picture.</summary>
[Trait("Tier", "Release")]
public sealed class RunPictureTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Attach =
        $"echo '{Plots.PngUrl}' | cut -d, -f2 | base64 -d > plot.png; truncate -s 108000 plot.png; {Ask} --attach plot.png";

    private readonly RunScripts scripts = new(service);

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData("true", 0)]
    [InlineData("echo >> plot.png", 14)]
    public async Task Picture_is_shown_and_pinned(string change, int exitCode)
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{Attach} -- ls plot.png", change);
        run.Exit.ShouldBe(exitCode, run.Error);
        var shown = (await scripts.RunAsync($"approvals show {id}")).Output;
        shown.ShouldContain("PNG, 3 × 2, 108 kB");
        shown.ShouldNotContain("base64");
    }

    [Theory]
    [InlineData("sh ./plot.png")]
    [InlineData("sh < plot.png")]
    [InlineData("sh -c 'sh < plot.png'")]
    public async Task File_that_runs_is_never_shown_as_a_picture(string command)
    {
        var run = await scripts.RunAsync($"{Attach} -- {command}");
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain("plot.png is not valid UTF-8 text");
    }
}
