using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Serialization;

namespace Approvals.Actors.Serialization;

/// <summary>
/// Replaces Akka's JSON serializer, which serializes every type that has no other serializer, and rejects these types. Their messages would contain
/// type names of one version and would be slow, and the receiver would create objects of any type that a sender names.
/// </summary>
public sealed class UnboundTypeSerializer(ExtendedActorSystem system) : Serializer(system)
{
    /// <summary>Akka's name of the serializer that this class replaces.</summary>
    public const string Replaced = "json";

    /// <summary>The identifier of the replaced serializer, so that incoming messages with this identifier are rejected too.</summary>
    public override int Identifier => 1;

    public override bool IncludeManifest => true;

    public override byte[] ToBinary(object obj) =>
        throw new SerializationException($"{obj.GetType()} has no serializer binding, so it cannot be sent to another node.");

    public override object FromBinary(byte[] bytes, Type type) =>
        throw new SerializationException($"Received {type} from another node, but the type has no serializer binding.");
}
