using System.Globalization;

namespace Approvals.Bench.Processes;

/// <summary>Limits the CPU time of one process with a Linux control group of its own. This requires root.</summary>
internal sealed class CpuQuota : IDisposable
{
    private const string Unified = "/sys/fs/cgroup", Legacy = "/sys/fs/cgroup/cpu";

    /// <summary>Short, so that a throttled process pauses only briefly.</summary>
    private const int PeriodMicroseconds = 20_000;

    private readonly string group;

    public CpuQuota(int processId, double cores)
    {
        var isLegacy = File.Exists(Path.Combine(Legacy, "cpu.cfs_quota_us"));
        group = Directory.CreateDirectory(Path.Combine(isLegacy ? Legacy : Unified, $"approvals-bench-{processId}")).FullName;
        var quota = (int)(cores * PeriodMicroseconds);
        if (isLegacy)
        {
            Write("cpu.cfs_period_us", $"{PeriodMicroseconds}");
            Write("cpu.cfs_quota_us", $"{quota}");
        }
        else
        {
            Write("cpu.max", $"{quota} {PeriodMicroseconds}");
        }

        Write("cgroup.procs", $"{processId}");
    }

    /// <summary>Removes the control group. The process must have exited.</summary>
    public void Dispose() => Directory.Delete(group);

    private void Write(string file, FormattableString value) => File.WriteAllText(Path.Combine(group, file), value.ToString(CultureInfo.InvariantCulture));
}
