using System.Text.Json;
using Approvals.Application.Facts.Artifacts;
using Approvals.Application.Facts.Readers;
using Approvals.Domain.Context;

namespace Approvals.Application.Facts;

/// <summary>Finds the artifacts in a context: every value in a recognized format, and every other value that does not fit on one line.</summary>
internal sealed class ArtifactFinder
{
    private readonly JsonElement context;
    private readonly CancellationToken cancellationToken;
    private readonly List<ArtifactFact> found = [];

    private ArtifactFinder(JsonElement context, CancellationToken cancellationToken) => (this.context, this.cancellationToken) = (context, cancellationToken);

    /// <returns>The artifacts, in the order of the context.</returns>
    public static IReadOnlyList<ArtifactFact> In(JsonElement context, CancellationToken cancellationToken)
    {
        var finder = new ArtifactFinder(context, cancellationToken);
        finder.Search(ContextPlace.Root, "", context);
        return finder.found;
    }

    /// <summary>Splits the context where <see cref="ContextFacts"/> does, which also limits the depth.</summary>
    /// <param name="name">The name of the nearest enclosing member.</param>
    private void Search(ContextPlace place, string name, JsonElement value)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (MemberNames.IsToolCall(name) && ToolCallReader.IsToolCall(value))
        {
            AddToolCall(place, value);
        }
        else if (!place.MayOpen || value.ValueKind != JsonValueKind.Object && !value.Items().Any(item => item.IsContainer()))
        {
            Add(place, ValueReader.Read(name, value, cancellationToken));
        }
        else if (!Add(place, ValueReader.ReadObject(value, cancellationToken)))
        {
            foreach (var member in value.Members())
                Search(place.Member(member.Name), member.Name, member.Value);
            foreach (var (index, item) in value.Items().Index())
                Search(place.Item(index), name, item);
        }
    }

    private bool Add(ContextPlace place, Artifact? artifact)
    {
        if (artifact is not null)
            found.Add(new ArtifactFact(place.Pointer, place.Name, artifact));
        return artifact is not null;
    }

    private void AddToolCall(ContextPlace place, JsonElement value)
    {
        var call = ToolCallReader.Read(value, cancellationToken);
        var targets = place.Depth > 1 ? [] : ToolCallReader.Targets.Select(target => (target.Member, target.Label, Value: context.Member(target.Member)))
            .Where(target => target.Value.HasValue() && !target.Value.IsContainer() && ValueReader.IsShort(target.Value)).ToList();
        call = call with { Fields = [.. call.Fields, .. targets.Select(target => KeyValuePair.Create(target.Label, FactText.Of(target.Value, isOneLine: true).InOneLine))] };
        found.Add(new ArtifactFact(place.Pointer, place.Pointer == "/toolCall" ? "" : place.Name, call) { Includes = [.. targets.Select(target => "/" + target.Member)] });
    }
}
