using System.Security.Cryptography;
using System.Text;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Holds;

namespace Approvals.Facts.Notices;

/// <summary>A form names the notices, earlier answers and hold that it showed, so that an approval waits until changes were seen.</summary>
public static class NoticeKeys
{
    private const int BytesOfKey = 6;

    public static string Of(Approval approval, IEnumerable<RequestNotice> notices)
    {
        var texts = notices.Select(notice => $"{notice.Related} {notice.Statement} {notice.Detail}");
        if (approval.Request.Inputs.Count > 0 && new VoteForm(approval).AnswerLines is [_, ..] answers)
            texts = texts.Append(string.Join('\n', answers));
        return string.Join(' ', texts.Select(text => KeyOf($"{approval.Id} {text}")));
    }

    public static string Of(Approval approval, IEnumerable<RequestNotice> notices, Hold? hold) =>
        $"{Of(approval, notices)} {KeyOf(approval, hold)}".Trim();

    public static bool IsOutdated(string seen, Approval approval, IEnumerable<RequestNotice> notices, Hold? hold) =>
        HasUnseen(seen, Of(approval, notices)) || HasHoldChanged(seen, approval, hold);

    /// <summary>True if the form promised a hold other than the current one. Votes do not change the key of a hold.</summary>
    public static bool HasHoldChanged(string seen, Approval approval, Hold? hold) => approval is Approval.Pending
        && Split(seen).Any(key => key.StartsWith($"{approval.Id}:", StringComparison.Ordinal) && key != KeyOf(approval, hold));

    public static bool HasUnseen(string seen, string current) => Split(current).Except(Split(seen), StringComparer.Ordinal).Any();

    private static string[] Split(string keys) => keys.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static string KeyOf(Approval approval, Hold? hold) => hold is null ? "" : $"{approval.Id}:{KeyOf($"{hold.Until:O}")}";

    private static string KeyOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, BytesOfKey);
}
