namespace Approvals.Storage;

/// <summary>The rows of <c>completed_setup</c>. An upgraded database has all of them, and a new database has none.</summary>
internal static class CompletedSetup
{
    public const string FirstOperator = "first-operator";

    public const string Checklist = "checklist";
    public const string DefaultChannels = "default-channels";
}
