using Approvals.Cli.Arguments;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Running;

public sealed class ExecutableTests : IDisposable
{
    private const string Script = "#!/bin/sh\n";

    private readonly ScratchFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Fact]
    public void Search_takes_the_first_executable_file_on_the_path()
    {
        folder.Write("a/deploy/readme", "");
        folder.Write("b/deploy", Script);
        var first = folder.Write("c/deploy", Script, isExecutable: true);
        folder.Write("d/deploy", Script, isExecutable: true);
        Executable.Find("deploy", string.Join(':', "none a b c d".Split(' ').Select(folder.PathOf))).ShouldBe(first);
    }

    [Theory]
    [InlineData(Script, false, "is not executable")]
    [InlineData("echo hello\n", true, "has no #! line")]
    [InlineData("#!/bin/sh\r\necho hello\r\n", true, "Windows line endings")]
    [InlineData("#! /no/such/python -u\n", true, "its interpreter '/no/such/python' was not found")]
    public void Script_that_could_not_start_is_refused(string content, bool isExecutable, string message)
    {
        var script = folder.Write("deploy", content, isExecutable);
        Should.Throw<UsageException>(() => Executable.Find(script, null)).Message.ShouldContain(message);
        Should.Throw<UsageException>(() => Executable.Find("deploy", folder.Root)).Message.ShouldContain(message);
    }

    [Theory]
    [InlineData("", "was not found")]
    [InlineData("/", "is a directory")]
    [InlineData("make build && make deploy", "sh -c")]
    [InlineData("approvals.dll", "write ./approvals.dll")]
    public void Missing_program_is_explained(string name, string message) =>
        Should.Throw<UsageException>(() => Executable.Find(name, folder.Root)).Message.ShouldContain(message);
}
