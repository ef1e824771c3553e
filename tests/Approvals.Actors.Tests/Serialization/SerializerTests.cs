using System.Runtime.Serialization;
using System.Text;
using System.Text.Json;
using Akka.Actor;
using Akka.Hosting;
using Akka.Serialization;
using Approvals.Actors.Cluster;
using Approvals.Actors.Messages;
using Approvals.Actors.Serialization;
using Approvals.Actors.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Redeeming;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Approvals.Actors.Tests.Serialization;

/// <summary>
/// The messages between nodes are a contract across versions. A golden file is a message as some version sent it, and is never changed. A new message
/// or form gets a new file: run these tests with UPDATE_GOLDEN=1 to write it.
/// </summary>
public sealed class SerializerTests : IAsyncLifetime
{
    private static readonly Guid Id = Guid.Parse("019a0000-0000-7000-8000-00000000abcd");
    private static readonly Guid CommandId = Guid.Parse("019a0000-0000-7000-8000-000000001234");
    private static readonly DateTimeOffset At = new(2026, 1, 31, 9, 30, 0, 250, TimeSpan.Zero);

    private static readonly Caller Ann =
        new(Principal.User("ann@example.com"), [Principal.Group("security")], Roles.Approver | Roles.Requester, Channel.Slack) { Address = "192.0.2.1" };

    private static readonly Person WithAliases = new(CommandId, [new HeldName(Ann.Self, At)])
    {
        Aliases = [new Alias(Id, Ann.Self, At), new Alias(Id, Principal.User("team@example.com"), DateTimeOffset.MaxValue)],
    };

    private static readonly Dictionary<string, object> Messages = new(StringComparer.Ordinal)
    {
        ["create.1"] = Execute(new ApprovalCommand.Create(Ann, Request, new MinimumPolicy([new MinimumPolicyRule { WorkflowId = "prod*", Approvers = [Ann.Self], MinTimeoutMs = 1000 }]))
        {
            Key = new IdempotencyKey("k", "scope", "hash"),
        }),
        ["create.1-policy"] = Execute(new ApprovalCommand.Create(Ann, UnderPolicy, new MinimumPolicy([new MinimumPolicyRule { Policy = "prod-*" }]))),
        ["create.1-judged"] = Execute(new ApprovalCommand.Create(Ann, UnderPolicy, MinimumPolicy.None) { PolicyChanges = 7 }),
        ["create.1-highlights"] = Execute(new ApprovalCommand.Create(Ann, WithHighlights, new MinimumPolicy([]))),
        ["vote.1"] = Execute(new ApprovalCommand.CastVote(Ann, Verdict.Approve)
        {
            Reason = "looks good",
            Comment = "Seen \"it\" <b>",
            Inputs = new RawJson("""{ "ticket": "CHG-1" }"""),
            IfMatch = [3, 4],
            Revision = 1,
            Key = new IdempotencyKey("k", "scope", "hash"),
        }),
        ["vote.1-traced"] = Execute(new ApprovalCommand.CastVote(Ann, Verdict.Approve)) with { TraceParent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01" },
        ["vote.1-person"] = Execute(new ApprovalCommand.CastVote(
            Ann with { Person = new Person(CommandId, [new HeldName(Principal.User("ann"), HeldName.Always, At), new HeldName(Ann.Self, HeldName.Always)]) }, Verdict.Approve)),
        ["vote.1-aliases"] = Execute(new ApprovalCommand.CastVote(Ann with { Person = WithAliases }, Verdict.Approve)),
        ["retract.1"] = Execute(new ApprovalCommand.RetractVote(Ann)),
        ["delegate.1"] = Execute(new ApprovalCommand.Delegate(Ann, Principal.User("bob"), "On holiday", Automatic: true)),
        ["replace.1"] = Execute(new ApprovalCommand.Replace(Ann, Ann.Self, Principal.User("bob"), "Has left.")),
        ["revoke.1"] = Execute(new ApprovalCommand.RevokeDelegation(Ann)),
        ["comment.1"] = Execute(new ApprovalCommand.AddComment(Ann, "Für Ænne – 日本\n")),
        ["remind.1"] = Execute(new ApprovalCommand.Remind(Ann)),
        ["cancel.1"] = Execute(new ApprovalCommand.Cancel(Ann, null)),
        ["override.1"] = Execute(new ApprovalCommand.Override(Ann, Outcome.Rejected, "Emergency")),
        ["supersede.1"] = Execute(new ApprovalCommand.Supersede(CommandId)),
        ["start.1"] = Execute(new ApprovalCommand.Start(Ann, "run") { ReportsResult = true }),
        ["redeem.1"] = Execute(new ApprovalCommand.Redeem(Ann, "vault") { ContextHash = "sha256:1", IsAudienceAllowed = true, TokenId = CommandId, KeyId = "key-1", LifetimeMs = 300_000 }),
        ["use-allowance.1"] = Execute(new ApprovalCommand.UseAllowance(Ann, CommandId, "digest") { Starters = [new(Principal.User("rita"))], WithoutSay = [Principal.User("bob")] }),
        ["use-allowance.1-person"] = Execute(new ApprovalCommand.UseAllowance(Ann, CommandId, "digest")
        {
            Target = "target",
            Key = new IdempotencyKey("k", "scope", "hash"),
            Starters = [Participant.Of(Ann.Self, WithAliases), new(Principal.User("rita"))],
        }),
        ["use-allowance.1-skipped"] = Execute(new ApprovalCommand.UseAllowance(Ann, CommandId, "digest") { SkippedStages = [1] }),
        ["revoke-approval.1"] = Execute(new ApprovalCommand.Revoke(Ann, "Wrong build")),
        ["report-result.1"] = Execute(new ApprovalCommand.ReportResult(Ann, ResultOutcome.Failed)
        {
            ExitCode = 3_221_225_477,
            Message = "Access violation",
            Link = "https://ci.example.com/1",
        }),
        ["end-allowance.1"] = Execute(new ApprovalCommand.EndAllowance(Ann)),
        ["release-run.1"] = Execute(new ApprovalCommand.ReleaseRun(Ann, Guid.Empty, "It died")),
        ["exempt.1"] = Execute(new ApprovalCommand.Exempt(Ann, "Hotfix")),
        ["return-to-approvers.1"] = Execute(new ApprovalCommand.ReturnToApprovers(CommandId)),
        ["erase.1"] = Execute(new ApprovalCommand.Erase(Ann, "Article 17")),
        ["pseudonymize.1"] = Execute(new ApprovalCommand.Pseudonymize(Ann, Principal.User("pat"), Principal.User("(erased 0a1b2c3d)"))),
        ["wake.1"] = Execute(new ApprovalCommand.RunDueTimers()),
        ["reply.1"] = new CommandReply(Id, WithEarlierComments(Commented()), null, Changed: true),
        ["reply.1-could-vote"] = new CommandReply(Id, Commented(), null, Changed: true),
        ["reply.1-aliases"] = new CommandReply(Id, VotedWithAliases(), null, Changed: true),
        ["reply.1-refused"] = new CommandReply(
            Id, null, new Refusal(RefusalCode.InvalidInputs, "Two fields are wrong.", new Dictionary<string, string[]>(StringComparer.Ordinal) { ["ticket"] = ["is required"] }), Changed: false),
        ["reply.1-redeemed"] = new CommandReply(Id, Redeemed(), null, Changed: true),
        ["reply.1-superseded"] = new CommandReply(Id, Superseded(), null, Changed: true),
        ["reply.1-expired"] = new CommandReply(Id, null, new Refusal(RefusalCode.Expired, "Ask anew."), Changed: false),
        ["reply.1-omitted"] = new CommandReply(Id, null, null, Changed: true) { IsApprovalOmitted = true },
        ["failed.1"] = new CommandFailed(Id, CommandFailure.OutcomeUnknown, "PostgreSQL does not answer"),
        ["stop.1"] = StopEntity.Instance,
        ["changed.1"] = new ApprovalChanged(Id, 7, IsPending: false),
        ["committed.1"] = new ChangesCommitted("node-1", [new ApprovalChanged(Id, 7, IsPending: true)], ["user:ann@example.com"]),
        ["committed.1-reconcilers"] = new ChangesCommitted("node-1", [], [], ["people"]),
        ["start-shard.1"] = new StartShard(12),
    };

    private readonly IHost host;

    public SerializerTests()
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Services.AddAkka("serializing", (akka, _) => akka
            .ConfigureLoggers(loggers => loggers.ClearLoggers())
            .AddHocon(Patience.Settings + "akka.stdout-loglevel = OFF", HoconAddMode.Prepend)
            .AddApprovalsSerializers());
        host = builder.Build();
    }

    public static TheoryData<string> Names => [.. Messages.Keys];

    private Akka.Serialization.Serialization Serialization => host.Services.GetRequiredService<ActorSystem>().Serialization;

    private SerializerWithStringManifest Serializer => (SerializerWithStringManifest)Serialization.FindSerializerForType(typeof(ExecuteCommand));

    public Task InitializeAsync() => host.StartAsync();

    public async Task DisposeAsync()
    {
        await host.StopAsync();
        host.Dispose();
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Message_is_written_as_in_its_golden_file(string name)
    {
        var message = Messages[name];
        Serialization.FindSerializerFor(message).ShouldBeOfType<ApprovalMessageSerializer>();
        Serializer.Manifest(message).ShouldBe(ManifestOf(name));
        Golden(name, Serializer.ToBinary(message)).ShouldBe(Text(Serializer.ToBinary(message)));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Message_in_a_golden_file_is_read_without_loss(string name)
    {
        var sent = Encoding.UTF8.GetBytes(Golden(name, null));
        var read = Serializer.FromBinary(sent, ManifestOf(name));
        read.ShouldBeOfType(Messages[name].GetType());
        Text(Serializer.ToBinary(read)).ShouldBe(Text(sent));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Message_of_a_newer_version_with_an_additional_member_is_read(string name)
    {
        var sent = Golden(name, null);
        if (sent.Length == 0)
            return;
        var more = sent[..^1] + (sent.Length > 2 ? "," : "") + """ "new": {"a": [1]}}""";
        Text(Serializer.ToBinary(Serializer.FromBinary(Encoding.UTF8.GetBytes(more), ManifestOf(name)))).ShouldBe(sent);
    }

    [Fact]
    public void Start_with_a_member_that_only_version_0_6_0_has_is_read()
    {
        var start = Golden("start.1", null);
        var sent = start.Replace("\"reportsResult\"", "\"isBesideOlderNode\":false,\"reportsResult\"", StringComparison.Ordinal);

        sent.ShouldNotBe(start);
        Text(Serializer.ToBinary(Serializer.FromBinary(Encoding.UTF8.GetBytes(sent), "start.1"))).ShouldBe(start);
    }

    [Fact]
    public void Every_type_of_message_and_command_has_a_golden_file()
    {
        var files = Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "Serialization", "Golden")).Select(Path.GetFileNameWithoutExtension);
        files.ShouldBe(Messages.Keys, ignoreOrder: true);
        Messages.Values.Select(message => message.GetType()).Distinct().ShouldBe(ApprovalMessageSerializer.Bound, ignoreOrder: true);
        Messages.Values.OfType<ExecuteCommand>().Select(execute => execute.Command.GetType()).Distinct()
            .ShouldBe(typeof(ApprovalCommand).GetNestedTypes().Where(type => type.IsSubclassOf(typeof(ApprovalCommand))), ignoreOrder: true);
    }

    [Fact]
    public void Approval_is_unchanged_after_it_was_written_and_read()
    {
        var approval = Commented() with { RecentCommands = [new RecentCommand(CommandId, At)] };
        var reply = (CommandReply)Serializer.FromBinary(Serializer.ToBinary(new CommandReply(Id, approval, null, Changed: true)), "reply.1");
        JsonSerializer.Serialize(ApprovalSnapshot.Of(reply.Approval!), DomainJson.Compact.ApprovalSnapshot)
            .ShouldBe(JsonSerializer.Serialize(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot));
        reply.Approval!.Comments.ShouldBe(approval.Comments);
        reply.Approval.Id.ShouldBe(Id);
        JsonSerializer.Serialize(reply.Approval.Request, DomainJson.Compact.ApprovalRequest)
            .ShouldBe(JsonSerializer.Serialize(approval.Request, DomainJson.Compact.ApprovalRequest));
    }

    [Fact]
    public void Reply_with_a_very_large_approval_is_written_without_it()
    {
        var comments = Enumerable.Repeat(Commented().Comments[0] with { Text = new string('x', 1024 * 1024) }, 4).ToList();
        Read(comments[..3]).Approval!.Comments.Count.ShouldBe(3);
        Read(comments).ShouldBe(new CommandReply(Id, null, null, Changed: true) { IsApprovalOmitted = true });

        CommandReply Read(List<Domain.Comments.Comment> comments) => (CommandReply)Serializer.FromBinary(
            Serializer.ToBinary(new CommandReply(Id, Commented() with { Comments = comments }, null, Changed: true)), "reply.1");
    }

    [Fact]
    public void Message_with_an_unknown_manifest_is_refused() =>
        Should.Throw<SerializationException>(() => Serializer.FromBinary([], "reply.2")).Message.ShouldContain("reply.2");

    [Fact]
    public void Type_without_a_serializer_is_neither_sent_nor_received()
    {
        var serializer = Serialization.FindSerializerFor(new Unbound(1));
        Should.Throw<SerializationException>(() => serializer.ToBinary(new Unbound(1))).Message.ShouldContain(nameof(Unbound));
        // 1 is the identifier of Akka's own serializer for such types.
        Should.Throw<SerializationException>(() => Serialization.Deserialize("""{"$type":"System.Object"}"""u8.ToArray(), 1, typeof(Unbound).AssemblyQualifiedName!));
    }

    private static ExecuteCommand Execute(ApprovalCommand command) => new(Id, command, CommandId, At);

    private static Domain.Requests.ApprovalRequest Request => Some.Request() with { Context = new RawJson("""{ "environment": "production", "builds": [1, 2.50] }""") };

    private static Domain.Requests.ApprovalRequest WithHighlights => Request with
    {
        Highlights = [new Highlight { Path = "/builds", Label = "Builds", Kind = HighlightKind.Text }],
        Link = "https://ci.example.com/runs/4711",
    };

    private static Domain.Requests.ApprovalRequest UnderPolicy =>
        Request with { Initiator = Principal.User("rita"), Policy = new PolicyReference("deploy", 3), Concurrency = "checkout", ValidForMs = 60_000 };

    private static Approval Superseded() =>
        CommandSteps.Next(CommandSteps.Create(Id, At, Some.Create(UnderPolicy)).After, At, new ApprovalCommand.Supersede(CommandId)).After with { HeadHash = "head" };

    private static Approval Redeemed()
    {
        var asked = CommandSteps.Create(Id, At, Some.Create(UnderPolicy)).After;
        var approved = CommandSteps.Next(asked, At, Some.Approve(Some.Ann), Some.Approve(Some.Bob)).After.ShouldBeOfType<Approval.Decided>();
        return approved with { HeadHash = "head", Redemptions = [new Redemption("vault", CommandId, "key-1", At, At.AddMinutes(1))] };
    }

    private static Approval VotedWithAliases()
    {
        var asked = CommandSteps.Create(Id, At, Some.Create(Request with { OtherStarters = [Principal.User("rita")] })).After;
        return CommandSteps.Next(asked, At, Some.Approve(Some.Ann with { Person = WithAliases with { Names = [new HeldName(Some.Ann.Self, HeldName.Always)] } })).After with { HeadHash = "head" };
    }

    /// <summary>The state as a version before 0.7.0 stored it.</summary>
    private static Approval WithEarlierComments(Approval approval) =>
        approval with { Comments = [.. approval.Comments.Select(comment => comment with { CouldVote = null })] };

    private static Approval Commented()
    {
        var ann = Some.Ann;
        var state = CommandSteps.Create(Id, At, Some.Create(Request)).After with { HeadHash = "head" };
        state = CommandSteps.Next(state, At.AddSeconds(1), Some.Approve(ann, "Seen"), Some.Comment(ann, "Please hurry")).After;
        return state with { HeadHash = "head" };
    }

    /// <summary>A message may have several golden files, which differ in the part of the name after the manifest.</summary>
    private static string ManifestOf(string name) => name[..(name.IndexOf('.', StringComparison.Ordinal) + 2)];

    private static string Golden(string name, byte[]? written)
    {
        var source = Path.Combine(AppContext.BaseDirectory, "../../../Serialization/Golden", name + ".json");
        if (written is not null && Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1" && !File.Exists(source))
            File.WriteAllText(source, Text(written) + "\n");
        return File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "Serialization", "Golden", name + ".json")).TrimEnd('\n');
    }

    private static string Text(byte[] bytes) => Encoding.UTF8.GetString(bytes);

    private sealed record Unbound(int Value);
}
