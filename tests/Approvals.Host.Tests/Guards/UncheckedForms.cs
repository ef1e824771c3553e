namespace Approvals.Host.Tests.Guards;

/// <summary>The forms that cannot report an effect that has been undone, with the reason. Their features' tests cover them.</summary>
internal static class UncheckedForms
{
    private const string SingleUse = "It uses up a link, code or challenge, so another submission is refused.";
    private const string Session = "It only starts, confirms or ends the browser's own session.";
    private const string ReadMark = "It sets read marks, which nothing removes, and shows no message.";
    private const string Checked = "It has no key, and its page compares the result with the current state.";
    private const string Repeated = "It has no key, so each submission acts again, and only its own response reports that.";

    public static Dictionary<string, string> Reasons { get; } = new(StringComparer.Ordinal)
    {
        ["/invite/{token}"] = SingleUse,
        ["/r/{token}"] = SingleUse,
        ["/device"] = SingleUse,
        ["/settings/passkeys"] = SingleUse,
        ["/approvals/{id}/apply"] = SingleUse,
        ["/sign-in"] = Session,
        ["/sign-in/again"] = Session,
        ["/sign-in/passkey"] = Session,
        ["/passkeys/challenge"] = Session,
        ["/sign-out"] = Session,
        ["/approvals/{id}/read"] = ReadMark,
        ["/notifications/{id}/read"] = ReadMark,
        ["/notifications/read-all"] = ReadMark,
        ["/notifications/policy-changes/read"] = ReadMark,
        ["/approvals/{id}/replace"] = Checked,
        ["/approvals/{id}/exempt"] = Checked,
        ["/approvals/{id}/release"] = Checked,
        ["/cluster/drain"] = Checked,
        ["/forgot-password"] = Repeated,
        ["/people/sign-out"] = Repeated,
        ["/people/erase"] = Repeated,
        ["/people/logins"] = Repeated,
        ["/settings/password"] = Repeated,
        ["/settings/passkeys/rename"] = Repeated,
        ["/settings/passkeys/remove"] = Repeated,
        ["/deliveries/{id}/retry"] = Repeated,
        ["/people/export"] = "It only redirects to a download.",
        ["/setup/dismiss"] = "Nothing undoes it, and it shows no message.",
        ["/setup/test-message"] = "It creates its request with the code of /approvals/new.",
    };
}
