using Approvals.Cli.Arguments;
using Approvals.Client.Pins;

namespace Approvals.Cli.Pins.Files;

/// <summary>Decides whether a script or SQL file can be sent to approvers without the user asking for that.</summary>
internal static class CodeFile
{
    /// <summary>The server recognizes this reason, and lists such files in one sentence.</summary>
    public const string OnlyNamed = "it can contain secrets";

    /// <returns>The content, or the reason why it is not shown.</returns>
    public static (byte[]? Bytes, string Reason) Read(UsedFile file, int maxLength)
    {
        if (file.IsDoubtful)
            return (null, "the command changes its directory, and may use another file");
        if (file.Role != FileRole.Code)
            return (null, file.UnpinnedReason ?? OnlyNamed);
        if (RegularFile.ReadStart(file.Path, maxLength + 1) is not { } bytes)
            return (null, "it cannot be read");
        if (bytes.Length > maxLength)
            return (null, "it is too large");
        try
        {
            return ScriptSecrets.AreIn(TextInput.Decode(bytes, file.Path)) ? (null, "it seems to contain a credential") : (bytes, "");
        }
        catch (UsageException)
        {
            return (null, "it is not UTF-8 text");
        }
    }
}
