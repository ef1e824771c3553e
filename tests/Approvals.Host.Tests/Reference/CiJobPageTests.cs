using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Deploy;
using Approvals.Testing;
using Approvals.Web.PolicyEditor;
using Approvals.Web.Setup;

namespace Approvals.Host.Tests.Reference;

/// <summary>The manual prints the jobs of Get started. Run with UPDATE_GOLDEN=1 to regenerate the pages.</summary>
public sealed class CiJobPageTests
{
    private const string Url = "https://approvals.example.com";

    [Fact]
    public void Guide_has_every_job() => ReferencePage.Verify("integrate/ci.md", [.. CiJob.All.Select(job => BlockOf(job))]);

    [Fact]
    public void Guide_to_ID_tokens_has_the_same_jobs_without_a_key() => ReferencePage.Verify(
        "integrate/authenticate-ci.md",
        BlockOf(
            CiJob.GitHub,
            ("  contents: read\n", "  contents: read\n  id-token: write\n"),
            ("APPROVALS_TOKEN: ${{ secrets.APPROVALS_TOKEN }}", $"APPROVALS_OIDC_AUDIENCE: {Url}")),
        BlockOf(CiJob.GitLab, ("  variables:\n", $"  id_tokens:\n    APPROVALS_TOKEN:\n      aud: {Url}\n  variables:\n")));

    [Fact]
    public void Printed_job_is_the_example_for_the_Deploy_template()
    {
        var template = PolicyTemplate.All.Single(offered => offered.Key == "deploy");
        var policy = new NamedPolicy(template.Name, 1, template.Document) { UpdatedAt = default, UpdatedBy = Principal.User("olga") };

        foreach (var job in CiJob.All)
            job.For(Url, new Pipeline(Principal.Service("ci"), policy)).ShouldBe(job.Example.TrimEnd());
        CiJob.GitLab.Example.ShouldContain("timeout: 3h");
        template.Document.TimeoutMs.Milliseconds.ShouldBe(2 * TimeSpan.MillisecondsPerHour, "an hour of the job is left for deploying");
    }

    [Fact]
    public void Step_in_the_README_is_part_of_the_shell_job()
    {
        var lines = new MarkdownPage("README.md").Blocks("sh", "Gate a deployment").Single().Split('\n');

        var command = lines.Single(line => line.Contains("--policy production-deploy", StringComparison.Ordinal));
        CiJob.Shell.Example.ShouldContain(command, Case.Sensitive);
    }

    private static (string Name, string Markdown) BlockOf(CiJob job, params (string Old, string New)[] changes)
    {
        var text = job.Example;
        foreach (var (old, replacement) in changes)
        {
            text.ShouldContain(old, Case.Sensitive);
            text = text.Replace(old, replacement, StringComparison.Ordinal);
        }

        return (job.Key, $"```{job.Language}\n{text}```\n");
    }
}
