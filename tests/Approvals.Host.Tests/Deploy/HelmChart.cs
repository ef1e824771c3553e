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

    public static async Task<(int ExitCode, string Output)> TemplateAsync(string values)
    {
        using var command = new Command();
        // Helm must not read the developer's cluster configuration.
        command.Environment["KUBECONFIG"] = Path.Combine(command.Directory, "no-kubeconfig");
        return await command.RunAsync(CondaPrograms.PathOf("helm"), "template", "approvals", Repository.PathOf("deploy/helm/approvals"), "--values", command.Write("values.yaml", values));
    }
}
