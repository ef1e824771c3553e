using System.Text;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>A call of a consumer, and how far it has come.</summary>
internal sealed class ProxiedCall(string method, string path)
{
    public string Path => path;

    /// <summary>The server's answer, which the consumer may not have yet.</summary>
    public RelayedAnswer? Answer { get; set; }

    public bool IsHeld { get; set; }

    public bool IsDropped { get; set; }

    public bool HasEnded { get; set; }

    public bool IsCreate => method == "POST" && path.TrimEnd('/') == "/api/approvals";

    public bool IsStart => method == "POST" && path.EndsWith("/start", StringComparison.Ordinal);

    public bool RevealsFreeze =>
        Answer is { } answer && Encoding.UTF8.GetString(answer.Body).Contains(ConformanceServer.FreezeReason, StringComparison.Ordinal);

    public bool IsAbout(string id) => path.Contains(id, StringComparison.Ordinal);

    /// <summary>A consumer that polls by repeating its create can find the approval already expired. That refusal has no ID.</summary>
    public bool RevealsDecision(string id) => Answer is { } answer && (answer.RevealsDecision(id, path) || (IsCreate && answer.IsExpired));

    public override string ToString() => $"{method} {path}: {(IsDropped ? "dropped" : $"{Answer?.Status}")}";
}
