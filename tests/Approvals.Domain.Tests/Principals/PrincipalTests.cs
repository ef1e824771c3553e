using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Principals;

public sealed class PrincipalTests
{
    [Theory]
    [InlineData("user:ann", PrincipalKind.User, "ann")]
    [InlineData("USER:Ann@Example.COM", PrincipalKind.User, "ann@example.com")]
    [InlineData("group:team:payments", PrincipalKind.Group, "team:payments")]
    [InlineData("service:ci", PrincipalKind.Service, "ci")]
    public void Principal_is_normalized(string text, PrincipalKind kind, string name)
    {
        var principal = Principal.Parse(text);
        (principal.Kind, principal.Name, principal.IsUser).ShouldBe((kind, name, kind == PrincipalKind.User));
        Principal.Parse(principal.Text).ShouldBe(principal);
        principal.ToString().ShouldBe(principal.Text);
    }

    [Theory]
    [InlineData("user:\u03a3\u03c4\u03ad\u03bb\u03b9\u03bf\u03c2", "user:\u03c3\u03c4\u03ad\u03bb\u03b9\u03bf\u03c3")]
    [InlineData("group:\u017ftaff", "group:STAFF")]
    [InlineData("group:\u00b5", "group:\u039c")]
    [InlineData("user:\u00c5sa", "user:A\u030aSA")]
    public void Upper_and_lower_case_letters_are_the_same_name(string one, string other) => Principal.Parse(one).ShouldBe(Principal.Parse(other));

    [Fact]
    public void Composed_and_decomposed_letters_are_the_same_name() => Principal.User("Zo\u0065\u0308").ShouldBe(Principal.User("zo\u00eb"));

    [Fact]
    public void Name_is_as_long_as_its_composed_form()
    {
        var name = new string('\ud55c', Principal.MaxName);
        Principal.User(name.Normalize(System.Text.NormalizationForm.FormD)).ShouldBe(Principal.User(name));
        Principal.TryParse("user:" + name + name[0], out _).ShouldBeFalse();
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("ann")]
    [InlineData("user:")]
    [InlineData(":ann")]
    [InlineData("robot:ann")]
    [InlineData("user:an  n")]
    [InlineData("user: ann")]
    [InlineData("user:ann ")]
    [InlineData("group:a\u00a0b")]
    [InlineData("group:a\u2003b")]
    [InlineData("group:a\u3000b")]
    [InlineData("group:sec\u200burity")]
    [InlineData("\ufeffuser:ann")]
    [InlineData("user:\u202eann")]
    [InlineData("user:a\u00adnn")]
    [InlineData("user:ann\ufe0f")]
    [InlineData("user:a\u200db")]
    [InlineData("user:\u0301ann")]
    [InlineData("group:\u3164")]
    [InlineData("group:a\u2800b")]
    [InlineData("user:\ue000")]
    [InlineData("user:a\ue000")]
    [InlineData("user:a\u0378")]
    // Names are stored in lower case. That of this emoji takes no style, so the style after it would be hidden.
    [InlineData("user:\u24c2\ufe0f")]
    [InlineData("user:\uffff")]
    [InlineData("us er:ann")]
    [InlineData("user:ann\n")]
    [InlineData("user:a\u0000")]
    [InlineData("user:\ufffd")]
    [InlineData(" user:ann")]
    public void Invalid_principal_is_refused(string? text)
    {
        Principal.TryParse(text, out _).ShouldBeFalse();
        if (text is not null)
            Should.Throw<FormatException>(() => Principal.Parse(text));
    }

    [Fact]
    public void Name_with_half_a_surrogate_pair_is_refused()
    {
        // These texts are in no attribute, because attributes are stored in UTF-8, which has no half pairs.
        Principal.TryParse("user:ann\ud800", out _).ShouldBeFalse();
        Principal.DescribeError("user:ann\ud800", "Must be user:NAME.").ShouldContain("U+D800");
    }

    [Theory]
    [InlineData("group:Security Team", "security team")]
    [InlineData("group:CN=Security Team,OU=Groups,DC=example,DC=com", "cn=security team,ou=groups,dc=example,dc=com")]
    [InlineData("group:00000000-AAAA-bbbb-cccc-0123456789ab", "00000000-aaaa-bbbb-cccc-0123456789ab")]
    [InlineData("group:EXAMPLE\\Domain Users", "example\\domain users")]
    [InlineData("user:\U0001F469\u200d\U0001F4BB", "\U0001F469\u200d\U0001F4BB")]
    [InlineData("group:\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645", "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645")]
    public void Names_of_user_directories_are_accepted(string text, string name) => Principal.Parse(text).Name.ShouldBe(name);

    [Fact]
    public void Name_over_the_maximum_length_is_refused()
    {
        foreach (var letter in new[] { "a", "\u00e9", "\U00010428" })
        {
            Principal.TryParse("user:" + string.Concat(Enumerable.Repeat(letter, Principal.MaxName)), out _).ShouldBeTrue(letter);
            Principal.TryParse("user:" + string.Concat(Enumerable.Repeat(letter, Principal.MaxName + 1)), out _).ShouldBeFalse(letter);
        }
    }

    [Theory]
    [InlineData("user:ann\u200b", "U+200B")]
    [InlineData("user:a\u00a0b", "U+00A0")]
    [InlineData("user:a  b", "consecutive spaces")]
    [InlineData("user:", "missing")]
    public void Error_message_names_what_is_wrong(string text, string fault) => Principal.DescribeError(text, "Must be user:NAME.").ShouldContain(fault);

    [Fact]
    public void Json_with_an_invalid_principal_is_refused() => Should.Throw<System.Text.Json.JsonException>(() =>
        System.Text.Json.JsonSerializer.Deserialize<Principal>("\"ann\""));

    [Theory]
    [InlineData("ann", null, false, false, true)]
    [InlineData("bob", "security", false, false, true)]
    [InlineData("dora", null, false, false, true)]
    [InlineData("bob", null, false, false, false)]
    [InlineData("ann", null, true, false, false)]
    [InlineData("bob", null, true, true, true)]
    public void Caller_without_a_token_is_an_approver_only_if_asked_or_if_everybody_is(
        string name, string? group, bool hasLostRole, bool everybodyApproves, bool isApprover)
    {
        var approval = Given(Requested(Request(from: [Ann.Self, Carl.Self, Security])), DelegatedTo(Carl, Dora)).Approval!;
        IReadOnlyCollection<Principal> groups = group is null ? [] : [Principal.Group(group)];
        NamedCaller.For(approval, Principal.User(name), groups, hasLostRole, Channel.Slack, everybodyApproves: everybodyApproves).Is(Roles.Approver).ShouldBe(isApprover);
    }

    [Fact]
    public void Caller_holds_the_own_principal_and_its_groups()
    {
        var caller = Ann.In(Security);
        (caller.IsOrBelongsTo(Ann.Self), caller.IsOrBelongsTo(Security), caller.IsOrBelongsTo(Legal)).ShouldBe((true, true, false));
    }
}
