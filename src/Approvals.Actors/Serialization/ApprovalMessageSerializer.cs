using System.Runtime.Serialization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Akka.Actor;
using Akka.Serialization;
using Approvals.Actors.Messages;
using Approvals.Domain;
using Approvals.Domain.Comments;
using Approvals.Domain.Creation;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Actors.Serialization;

/// <summary>
/// Serializes the messages between nodes. A manifest is the name of a message and the version of its format. A format that the previous version of
/// the service could not read gets the next number, and the old format stays readable.
/// </summary>
public sealed class ApprovalMessageSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    /// <summary>Sent with every message between nodes, so it never changes. Akka reserves the numbers up to 100.</summary>
    public const int Id = 1301;

    /// <summary>
    /// The most bytes of a reply that contains its approval. Akka drops a message above the maximum frame size (16 MiB) without telling anybody, and a
    /// large one delays the heartbeats behind it. An approval has no maximum size, because each voter may add 256 KiB.
    /// </summary>
    public const int MaxReplySize = 4 * 1024 * 1024;

    private const string ReplyManifest = "reply.1";
    private const string FailedManifest = "failed.1";
    private const string StopManifest = "stop.1";
    private const string ChangedManifest = "changed.1";
    private const string CommittedManifest = "committed.1";
    private const string StartShardManifest = "start-shard.1";

    private static readonly CommandForm[] Commands =
    [
        new CommandForm<ApprovalCommand.Create>("create.1", WireJson.Compact.CreateOnWire),
        new CommandForm<ApprovalCommand.CastVote>("vote.1", WireJson.Compact.CastVoteOnWire),
        new CommandForm<ApprovalCommand.RetractVote>("retract.1", WireJson.Compact.RetractVoteOnWire),
        new CommandForm<ApprovalCommand.Delegate>("delegate.1", WireJson.Compact.DelegateOnWire),
        new CommandForm<ApprovalCommand.Replace>("replace.1", WireJson.Compact.ReplaceOnWire),
        new CommandForm<ApprovalCommand.RevokeDelegation>("revoke.1", WireJson.Compact.RevokeDelegationOnWire),
        new CommandForm<ApprovalCommand.AddComment>("comment.1", WireJson.Compact.AddCommentOnWire),
        new CommandForm<ApprovalCommand.Remind>("remind.1", WireJson.Compact.RemindOnWire),
        new CommandForm<ApprovalCommand.Cancel>("cancel.1", WireJson.Compact.CancelOnWire),
        new CommandForm<ApprovalCommand.Override>("override.1", WireJson.Compact.OverrideOnWire),
        new CommandForm<ApprovalCommand.Supersede>("supersede.1", WireJson.Compact.SupersedeOnWire),
        new CommandForm<ApprovalCommand.Start>("start.1", WireJson.Compact.StartOnWire),
        new CommandForm<ApprovalCommand.ReleaseRun>("release-run.1", WireJson.Compact.ReleaseRunOnWire),
        new CommandForm<ApprovalCommand.Redeem>("redeem.1", WireJson.Compact.RedeemOnWire),
        new CommandForm<ApprovalCommand.Revoke>("revoke-approval.1", WireJson.Compact.RevokeOnWire),
        new CommandForm<ApprovalCommand.ReportResult>("report-result.1", WireJson.Compact.ReportResultOnWire),
        new CommandForm<ApprovalCommand.UseAllowance>("use-allowance.1", WireJson.Compact.UseAllowanceOnWire),
        new CommandForm<ApprovalCommand.EndAllowance>("end-allowance.1", WireJson.Compact.EndAllowanceOnWire),
        new CommandForm<ApprovalCommand.Exempt>("exempt.1", WireJson.Compact.ExemptOnWire),
        new CommandForm<ApprovalCommand.ReturnToApprovers>("return-to-approvers.1", WireJson.Compact.ReturnToApproversOnWire),
        new CommandForm<ApprovalCommand.Erase>("erase.1", WireJson.Compact.EraseOnWire),
        new CommandForm<ApprovalCommand.Pseudonymize>("pseudonymize.1", WireJson.Compact.PseudonymizeOnWire),
        new CommandForm<ApprovalCommand.RunDueTimers>("wake.1", WireJson.Compact.WakeOnWire),
    ];

    private static readonly Dictionary<Type, CommandForm> ByType = Commands.ToDictionary(form => form.Type);

    private static readonly Dictionary<string, CommandForm> ByManifest = Commands.ToDictionary(form => form.Manifest, StringComparer.Ordinal);

    /// <summary>The message types that use this serializer.</summary>
    public static IReadOnlyList<Type> Bound { get; } =
        [typeof(ExecuteCommand), typeof(CommandReply), typeof(CommandFailed), typeof(StopEntity), typeof(ApprovalChanged), typeof(ChangesCommitted), typeof(StartShard)];

    public override int Identifier => Id;

    public override string Manifest(object o) => o switch
    {
        ExecuteCommand execute => ByType[execute.Command.GetType()].Manifest,
        CommandReply => ReplyManifest,
        CommandFailed => FailedManifest,
        StopEntity => StopManifest,
        ApprovalChanged => ChangedManifest,
        ChangesCommitted => CommittedManifest,
        StartShard => StartShardManifest,
        _ => throw new SerializationException($"{o.GetType()} cannot be sent to another node: it has no serializer."),
    };

    public override byte[] ToBinary(object obj) => obj switch
    {
        ExecuteCommand execute => ByType[execute.Command.GetType()].Write(execute),
        CommandReply reply => Write(reply),
        CommandFailed failed => JsonSerializer.SerializeToUtf8Bytes(failed, WireJson.Compact.CommandFailed),
        StopEntity => [],
        ApprovalChanged changed => JsonSerializer.SerializeToUtf8Bytes(changed, WireJson.Compact.ApprovalChanged),
        ChangesCommitted committed => JsonSerializer.SerializeToUtf8Bytes(committed, WireJson.Compact.ChangesCommitted),
        StartShard start => JsonSerializer.SerializeToUtf8Bytes(start, WireJson.Compact.StartShard),
        _ => throw new SerializationException($"{obj.GetType()} cannot be sent to another node: it has no serializer."),
    };

    public override object FromBinary(byte[] bytes, string manifest) => manifest switch
    {
        ReplyManifest => Reply(Read(bytes, WireJson.Compact.ReplyOnWire)),
        FailedManifest => Read(bytes, WireJson.Compact.CommandFailed),
        StopManifest => StopEntity.Instance,
        ChangedManifest => Read(bytes, WireJson.Compact.ApprovalChanged),
        CommittedManifest => Read(bytes, WireJson.Compact.ChangesCommitted),
        StartShardManifest => Read(bytes, WireJson.Compact.StartShard),
        _ when ByManifest.TryGetValue(manifest, out var form) => form.Read(bytes),
        _ => throw new SerializationException($"This server version does not support the message type '{manifest}'."),
    };

    private static byte[] Write(CommandReply reply)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(OnWire(reply), WireJson.Compact.ReplyOnWire);
        return bytes.Length <= MaxReplySize
            ? bytes
            : JsonSerializer.SerializeToUtf8Bytes(OnWire(reply with { Approval = null, IsApprovalOmitted = true }), WireJson.Compact.ReplyOnWire);
    }

    private static ReplyOnWire OnWire(CommandReply reply) => new(reply.ApprovalId)
    {
        State = reply.Approval is { } approval ? ApprovalSnapshot.Of(approval) : null,
        Request = reply.Approval?.Request,
        Comments = reply.Approval is { Comments.Count: > 0 } commented ? commented.Comments : null,
        CollectedAt = (reply.Approval as Approval.Decided)?.CollectedAt,
        Refusal = reply.Refusal,
        Changed = reply.Changed,
        Omitted = reply.IsApprovalOmitted ? true : null,
    };

    private static CommandReply Reply(ReplyOnWire wire) =>
        new(wire.Id, ApprovalOf(wire), wire.Refusal, wire.Changed) { IsApprovalOmitted = wire.Omitted == true };

    private static Approval? ApprovalOf(ReplyOnWire wire)
    {
        if (wire is not { State: { } state, Request: { } request })
            return null;
        var approval = state.Restore(wire.Id, request, wire.Comments ?? []);
        if (approval is Approval.Decided decided && wire.CollectedAt is not null)
            return decided with { CollectedAt = wire.CollectedAt };
        return approval;
    }

    private static T Read<T>(byte[] bytes, JsonTypeInfo<T> form) =>
        JsonSerializer.Deserialize(bytes, form) ?? throw new SerializationException($"Received an empty {typeof(T).Name} from another node.");

    private abstract class CommandForm(Type type, string manifest)
    {
        public Type Type { get; } = type;

        public string Manifest { get; } = manifest;

        public abstract byte[] Write(ExecuteCommand execute);

        public abstract ExecuteCommand Read(byte[] bytes);
    }

    private sealed class CommandForm<T>(string manifest, JsonTypeInfo<CommandOnWire<T>> form) : CommandForm(typeof(T), manifest)
        where T : ApprovalCommand
    {
        public override byte[] Write(ExecuteCommand execute) => JsonSerializer.SerializeToUtf8Bytes(
            new CommandOnWire<T>(execute.ApprovalId, (T)execute.Command, execute.CommandId, execute.ValidUntil) { TraceParent = execute.TraceParent }, form);

        public override ExecuteCommand Read(byte[] bytes)
        {
            var wire = ApprovalMessageSerializer.Read(bytes, form);
            return new ExecuteCommand(wire.Id, wire.Command, wire.CommandId, wire.ValidUntil) { TraceParent = wire.TraceParent };
        }
    }
}

/// <summary>The format of an <see cref="ExecuteCommand"/> between nodes. The manifest names the type of the command.</summary>
internal sealed record CommandOnWire<T>(Guid Id, T Command, Guid CommandId, DateTimeOffset ValidUntil)
    where T : ApprovalCommand
{
    public string? TraceParent { get; init; }
}

/// <summary>The format of a <see cref="CommandReply"/> between nodes: the state in the format of the state row, and the immutable request.</summary>
internal sealed record ReplyOnWire(Guid Id)
{
    public ApprovalSnapshot? State { get; init; }

    public ApprovalRequest? Request { get; init; }

    /// <summary>Separate from the state, as in the database.</summary>
    public IReadOnlyList<Comment>? Comments { get; init; }

    /// <summary>Separate from the state, as in the database.</summary>
    public DateTimeOffset? CollectedAt { get; init; }

    public Refusal? Refusal { get; init; }

    public bool Changed { get; init; }

    /// <summary>True when the approval is left out because of its size; otherwise null.</summary>
    public bool? Omitted { get; init; }
}

/// <summary>The format <c>use-allowance.1</c> has the starters' names and the first starter's person as separate members.</summary>
internal sealed class UseAllowanceConverter : JsonConverter<ApprovalCommand.UseAllowance>
{
    public override ApprovalCommand.UseAllowance Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var wire = JsonSerializer.Deserialize(ref reader, WireJson.Compact.UseAllowanceMembers)!;
        var starters = wire.StarterNames.Select((name, index) => Participant.Of(name, index == 0 ? wire.Starter : null));
        return new(wire.Caller, wire.By, wire.Call) { Target = wire.Target, Starters = [.. starters], WithoutSay = wire.WithoutSay, Key = wire.Key, SkippedStages = wire.SkippedStages };
    }

    public override void Write(Utf8JsonWriter writer, ApprovalCommand.UseAllowance value, JsonSerializerOptions options) => JsonSerializer.Serialize(
        writer,
        new Members(
            value.Caller, value.By, value.Call, value.Target, [.. value.Starters.Select(starter => starter.Name)], value.Starters is [var first, ..] ? first.Person : null, value.WithoutSay, value.Key,
            value.SkippedStages),
        WireJson.Compact.UseAllowanceMembers);

    internal sealed record Members(
        Caller Caller, Guid By, string Call, string? Target, IReadOnlyList<Principal> StarterNames, Person? Starter, IReadOnlyList<Principal> WithoutSay, IdempotencyKey? Key,
        IReadOnlyList<int>? SkippedStages = null);
}

/// <summary>
/// The JSON formats of the messages between nodes. Nodes of different versions exchange messages, so golden files contain every format.
/// </summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    IgnoreReadOnlyProperties = true,
    UseStringEnumConverter = true,
    Converters = [typeof(UtcJsonConverter), typeof(UseAllowanceConverter)])]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Create>), TypeInfoPropertyName = "CreateOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.CastVote>), TypeInfoPropertyName = "CastVoteOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.RetractVote>), TypeInfoPropertyName = "RetractVoteOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Delegate>), TypeInfoPropertyName = "DelegateOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Replace>), TypeInfoPropertyName = "ReplaceOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.RevokeDelegation>), TypeInfoPropertyName = "RevokeDelegationOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.AddComment>), TypeInfoPropertyName = "AddCommentOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Remind>), TypeInfoPropertyName = "RemindOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Cancel>), TypeInfoPropertyName = "CancelOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Override>), TypeInfoPropertyName = "OverrideOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Supersede>), TypeInfoPropertyName = "SupersedeOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Start>), TypeInfoPropertyName = "StartOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Redeem>), TypeInfoPropertyName = "RedeemOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.UseAllowance>), TypeInfoPropertyName = "UseAllowanceOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Revoke>), TypeInfoPropertyName = "RevokeOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.ReportResult>), TypeInfoPropertyName = "ReportResultOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.EndAllowance>), TypeInfoPropertyName = "EndAllowanceOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.ReleaseRun>), TypeInfoPropertyName = "ReleaseRunOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Exempt>), TypeInfoPropertyName = "ExemptOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.ReturnToApprovers>), TypeInfoPropertyName = "ReturnToApproversOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Erase>), TypeInfoPropertyName = "EraseOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.Pseudonymize>), TypeInfoPropertyName = "PseudonymizeOnWire")]
[JsonSerializable(typeof(CommandOnWire<ApprovalCommand.RunDueTimers>), TypeInfoPropertyName = "WakeOnWire")]
[JsonSerializable(typeof(UseAllowanceConverter.Members), TypeInfoPropertyName = "UseAllowanceMembers")]
[JsonSerializable(typeof(ReplyOnWire))]
[JsonSerializable(typeof(CommandFailed))]
[JsonSerializable(typeof(ApprovalChanged))]
[JsonSerializable(typeof(ChangesCommitted))]
[JsonSerializable(typeof(StartShard))]
internal sealed partial class WireJson : JsonSerializerContext
{
    /// <summary>Escapes only what JSON requires, because the text is never part of HTML.</summary>
    public static WireJson Compact => Holder.Instance;

    // A separate class, because the order of static initializers in the generated parts is not defined.
    private static class Holder
    {
        public static readonly WireJson Instance = new(new JsonSerializerOptions(Default.Options!) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
    }
}
