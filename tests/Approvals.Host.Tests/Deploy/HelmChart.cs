using Approvals.Testing;

namespace Approvals.Host.Tests.Deploy;

/// <summary>Renders the chart with <c>helm template</c>, which needs no cluster.</summary>
internal static class HelmChart
{
    /// <param name="values">The YAML that an operator passes with <c>--values</c>.</param>
    public static async Task<KubernetesObjects> RenderAsync(string values = "{}")
    {
        var (code, output) = await TemplateAsync(values);
        code.ShouldBe(0, output);
        return KubernetesObjects.Parse(output);
    }

    /// <summary>The notes that an installation prints. Helm runs without a network, so that it cannot reach a cluster.</summary>
    public static async Task<string> NotesAsync(string values)
    {
        using var command = new Command();
        command.Environment["KUBECONFIG"] = Path.Combine(command.Directory, "no-kubeconfig");
        var output = await command.SucceedAsync(
            "unshare", "--net", CondaPrograms.PathOf("helm"), "install", "gate", Repository.PathOf("deploy/helm/approvals"),
            "--dry-run=client", "--namespace", "tools", "--values", command.Write("values.yaml", values));
        return output.Split("NOTES:")[1];
    }

    public static async Task<(int ExitCode, string Output)> TemplateAsync(string values)
    {
        using var command = new Command();
        // Helm must not read the developer's cluster configuration.
        command.Environment["KUBECONFIG"] = Path.Combine(command.Directory, "no-kubeconfig");
        return await command.RunAsync(CondaPrograms.PathOf("helm"), "template", "approvals", Repository.PathOf("deploy/helm/approvals"), "--values", command.Write("values.yaml", values));
    }
}
