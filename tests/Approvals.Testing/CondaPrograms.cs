namespace Approvals.Testing;

/// <summary>The programs that <c>scripts/conda-programs.sh</c> installs.</summary>
public static class CondaPrograms
{
    public static string PathOf(string program)
    {
        var cache = Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } folder
            ? folder
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache");
        var file = Path.Combine(cache, "approvals", program, "bin", program);
        return File.Exists(file) ? file : throw new FileNotFoundException($"Run scripts/conda-programs.sh to install {program}.", file);
    }
}
