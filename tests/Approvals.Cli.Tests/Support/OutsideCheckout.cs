using System.Runtime.CompilerServices;

namespace Approvals.Cli.Tests.Support;

/// <summary>Keeps the tests from pinning this repository, in which a developer may save a file while they run.</summary>
internal static class OutsideCheckout
{
    [ModuleInitializer]
    public static void Enter() =>
        Environment.SetEnvironmentVariable("GIT_CEILING_DIRECTORIES", Path.GetDirectoryName(Environment.CurrentDirectory));
}
