using System.Reflection;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.AspNetCore.Http.Metadata;

namespace Approvals.Http.Binding;

/// <summary>A command on one approval, read and validated as far as this is possible without the approval.</summary>
public sealed record CommandRequest<TBody>(HttpContext Context, Guid Id, TBody Body)
    : IBindableFromHttpContext<CommandRequest<TBody>>, IEndpointParameterMetadataProvider
    where TBody : class, ICommandBody
{
    public required IdempotencyKey? Key { get; init; }

    public required IReadOnlyList<int>? IfMatch { get; init; }

    public Caller Caller => Context.GetRequiredCaller();

    static async ValueTask<CommandRequest<TBody>?> IBindableFromHttpContext<CommandRequest<TBody>>.BindAsync(HttpContext context, ParameterInfo parameter)
    {
        var body = await BodyReader.ReadAsync(context);
        var id = context.GetRequiredId();
        return new(context, id, BodyReader.ParseValid<TBody>(context, body)) { Key = IdempotencyKeyHeader.Read(context, body), IfMatch = EntityTags.IfMatch(context.Request) };
    }

    static void IEndpointParameterMetadataProvider.PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) => BodyReader.Describe<TBody>(builder);
}
