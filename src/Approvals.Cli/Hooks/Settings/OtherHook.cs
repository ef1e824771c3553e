namespace Approvals.Cli.Hooks.Settings;

/// <summary>A hook that is not an approval hook, and that can change a tool call's arguments.</summary>
/// <param name="Command">Its command, URL or script path.</param>
/// <param name="Line">Null if the line is unknown, or if the whole file is the hook.</param>
internal sealed record OtherHook(string Command, string File, int? Line = null);
