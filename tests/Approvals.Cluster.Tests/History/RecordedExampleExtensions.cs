using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.History;

internal static class RecordedExampleExtensions
{
    public static RecordedExample With(this RecordedExample scenario, Action<RecordedExample> change)
    {
        change(scenario);
        return scenario;
    }
}
