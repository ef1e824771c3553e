namespace Approvals.Client.Tests;

public sealed class ClientOptionsTests
{
    [Fact]
    public void Options_can_be_copied_with_a_change_and_their_text_has_no_key()
    {
        var changed = new ApprovalsClientOptions { ApiKey = "ak_secret" } with { MaxAttempts = 2 };

        (changed.ApiKey, changed.MaxAttempts).ShouldBe(("ak_secret", 2));
        changed.ToString().ShouldNotContain("secret");
    }
}
