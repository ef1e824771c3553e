using System.Text.Json.Serialization;

namespace Approvals.Cli.Service;

/// <summary>A valid policy setting that probably does not do what the operator intends.</summary>
/// <param name="Path">The field that the warning is about.</param>
internal sealed record PolicyWarning(string Code, string Path, string Message)
{
    /// <summary>False for the warning that depends on who has signed in so far, because no change to the file can resolve that.</summary>
    [JsonIgnore]
    public bool FailsStrictMode => Code != "too-few-approvers";
}
