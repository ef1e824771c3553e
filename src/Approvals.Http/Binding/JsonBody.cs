using System.Reflection;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.AspNetCore.Http.Metadata;

namespace Approvals.Http.Binding;

/// <summary>A JSON body as a parameter of a handler.</summary>
public sealed record JsonBody<T>(HttpContext Context, T Value, IdempotencyKey? Key) : IBindableFromHttpContext<JsonBody<T>>, IEndpointParameterMetadataProvider
    where T : class
{
    public Caller Caller => Context.GetRequiredCaller();

    static async ValueTask<JsonBody<T>?> IBindableFromHttpContext<JsonBody<T>>.BindAsync(HttpContext context, ParameterInfo parameter) => await BodyReader.ReadAsync<T>(context);

    static void IEndpointParameterMetadataProvider.PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) => BodyReader.Describe<T>(builder);
}
