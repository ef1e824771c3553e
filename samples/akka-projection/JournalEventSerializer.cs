using System.Runtime.Serialization;
using System.Text.Json;
using Akka.Actor;
using Akka.Serialization;

namespace AkkaProjection;

/// <summary>Reads the <c>message</c> column. The identifier and the manifest are set by the view.</summary>
internal sealed class JournalEventSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    private const string RowManifest = "journal-row.1";

    public override int Identifier => 1302;

    public override string Manifest(object o) => RowManifest;

    public override byte[] ToBinary(object obj) => throw new NotSupportedException("The view is read-only.");

    public override object FromBinary(byte[] bytes, string manifest) => manifest == RowManifest
        ? JsonSerializer.Deserialize<JournalEvent>(bytes, JsonSerializerOptions.Web)!
        : throw new SerializationException($"Unknown manifest '{manifest}'.");
}
