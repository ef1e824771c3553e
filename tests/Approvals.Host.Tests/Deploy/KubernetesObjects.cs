using k8s;
using k8s.Models;

namespace Approvals.Host.Tests.Deploy;

/// <summary>The objects of a rendered chart. A field that Kubernetes does not know is an error.</summary>
internal sealed class KubernetesObjects
{
    /// <summary>Of operators that may be installed in a cluster. The client library does not know them.</summary>
    private static readonly Dictionary<string, Type> Custom = new(StringComparer.Ordinal)
    {
        ["cert-manager.io/v1/Certificate"] = typeof(Dictionary<string, object>),
        ["gateway.networking.k8s.io/v1/HTTPRoute"] = typeof(Dictionary<string, object>),
        ["monitoring.coreos.com/v1/ServiceMonitor"] = typeof(Dictionary<string, object>),
    };

    private readonly List<object> all;

    private KubernetesObjects(string yaml) => all = KubernetesYaml.LoadAllFromString(yaml, Custom, strict: true);

    public V1Deployment Deployment => One<V1Deployment>();

    public V1PodSpec Pod => Deployment.Spec.Template.Spec;

    public V1Container Container => Pod.Containers.Single();

    public int Count => all.Count;

    public static KubernetesObjects Parse(string yaml) => new(yaml);

    public T One<T>() => all.OfType<T>().Single();
}
