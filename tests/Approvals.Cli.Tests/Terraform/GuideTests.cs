using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Terraform;

/// <summary>
/// Runs the steps of docs/integrate/terraform.md with the real programs, which cannot reach the network, and the real server.
/// </summary>
[Trait("Tier", "Release")]
public sealed class GuideTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private readonly ScratchFolder folder = new();
    private readonly Approver ann = new(service);

    public void Dispose()
    {
        ann.Dispose();
        folder.Dispose();
    }

    [Theory]
    [InlineData("terraform")]
    [InlineData("tofu")]
    public async Task Approved_plan_is_applied_and_a_changed_plan_is_refused(string program)
    {
        var isolated = $"#!/bin/sh\nexec unshare --map-root-user --net '{CondaPrograms.PathOf(program)}' \"$@\"\n";
        folder.Write("bin/terraform", isolated, isExecutable: true);
        folder.Write("main.tf", """
            variable "release" { default = "approved" }
            resource "terraform_data" "deploy" {
              input = var.release
              provisioner "local-exec" { command = "echo ${var.release} > deployed" }
            }
            """);
        var guide = await File.ReadAllTextAsync(Path.Combine(Built.Root, "docs/integrate/terraform.md"));
        // This server has no policy. scripts/examples runs the steps with one.
        var steps = string.Concat(guide.Split("```bash\n").Skip(1).Select(block => block.Split("```")[0]))
            .Replace("--policy production-deploy --initiator user:bob@example.com", "--approver group:ops", StringComparison.Ordinal);

        using var tampered = Start($"terraform init -input=false\n{steps}");
        var id = await Approver.IdInAsync(tampered);
        using var otherPlan = Start("terraform plan -input=false -var release=unapproved -out=tfplan");
        (await otherPlan.EndAsync()).Exit.ShouldBe(0, otherPlan.Error);
        await ann.ApproveAsync(id);
        (await tampered.EndAsync()).Exit.ShouldBe(14, tampered.Error);
        tampered.Error.ShouldContain("'tfplan' has changed since the request was created.");
        File.Exists(folder.PathOf("deployed")).ShouldBeFalse();

        using var intact = Start(steps);
        id = await Approver.IdInAsync(intact);
        await ann.ApproveAsync(id);
        (await intact.EndAsync()).Exit.ShouldBe(0, intact.Error);
        (await File.ReadAllTextAsync(folder.PathOf("deployed"))).ShouldBe("approved\n");
        var approval = await ann.GetAsync(id);
        ((string?)approval["context"]!["plan"]!["resource_changes"]![0]!["change"]!["after"]!["input"]).ShouldBe("approved");
        ((string?)approval["result"]!["outcome"]).ShouldBe("succeeded");
    }

    private Shell Start(string script) => new(
        $"cd '{folder.Root}'; PATH=$PWD/bin:$PATH\n{script}",
        ("APPROVALS_URL", service.Url),
        ("APPROVALS_TOKEN", Tokens.Create("ci", ["requester"], [])),
        ("CHECKPOINT_DISABLE", "1"),
        ("HOME", folder.Root));
}
