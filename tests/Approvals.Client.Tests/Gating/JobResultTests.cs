using Approvals.Client.Contracts;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Gating;

public sealed class JobResultTests
{
    [Fact]
    public void Any_object_becomes_JSON_with_the_conventions_of_the_API()
    {
        JobResult.Success(new { Build = 4711 }).Output!.Value.GetRawText().ShouldBe("""{"build":4711}""");
        JobResult.Success(new Durations(1.5, null, null)).Output!.Value.GetRawText().ShouldBe("""{"average":1.5}""");
        JobResult.Failure("No.", new List<string> { "a" }).Output!.Value[0].GetString().ShouldBe("a");
    }

    [Fact]
    public void Null_is_no_output()
    {
        object? nothing = null;

        JobResult.Success(null).Output.ShouldBeNull();
        JobResult.Success(nothing).Output.ShouldBeNull();
        JobResult.Failure("No.", nothing).Output.ShouldBeNull();
    }
}
