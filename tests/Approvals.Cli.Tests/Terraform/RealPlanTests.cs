using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Terraform;

/// <summary>Plans the configuration in <c>RealPlan</c> with the real programs, which cannot reach the network.</summary>
[Trait("Tier", "Release")]
public sealed class RealPlanTests
{
    [Theory]
    [InlineData("terraform", "1 to destroy, 2 to replace, 2 to create, 5 provisioners, 1 action to invoke", "\"deployed\"")]
    [InlineData("tofu", "1 to destroy, 2 to replace, 1 to create, 1 to open, 5 provisioners", "random_password.session will be opened")]
    public async Task A_real_plan_shows_everything_that_it_runs(string program, string summary, string shown)
    {
        var run = await Shell.RunAsync(
            """exec unshare --map-root-user --net "$SCRIPT" "$PROGRAM" "$PROVIDERS" """,
            ("SCRIPT", Path.Combine(Built.Root, "tests/Approvals.Cli.Tests/Terraform/RealPlan/plan.sh")),
            ("PROGRAM", CondaPrograms.PathOf(program)),
            ("PROVIDERS", Path.GetFullPath("../../plugins", CondaPrograms.PathOf("terraform"))));
        run.Exit.ShouldBe(0, run.Error);

        foreach (var plan in await ShownPlans.RawAndReducedAsync(run.Output))
        {
            plan.Summary.ShouldBe(summary);
            plan.Warnings.ShouldContain(warning => warning.StartsWith("Can run provisioners in 4 resources", StringComparison.Ordinal));
            var text = plan.Text();
            text.ShouldContain(shown);
            text.ShouldContain("module.outer.module.inner.terraform_data.migrate can run 1 provisioner for each of 2 instances");
            text.ShouldContain("command: echo migrate orders");
            text.ShouldContain("command: echo goodbye");
            text.ShouldContain("command: (computed from var.token; not in the plan)");
            text.ShouldContain(" | wc");
            text.ShouldNotContain("Zk3vQ9xLm2Tb");
        }
    }
}
