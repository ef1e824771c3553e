using System.Reflection;
using System.Runtime.Loader;
using Approvals.Client;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests;

/// <summary>A hand-written fake that implements <see cref="IApprovalsClient"/> as it was in 0.6.0, its first release.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "System")]
public sealed class ReleasedInterfaceTests(LiveService service)
{
    /// <summary>Uses reflection, because 0.6.0 has no <c>RunAsync</c> to compile against.</summary>
    private const string Program = """
        using Approvals.Client;
        using Approvals.Client.Contracts;

        var run = typeof(IApprovalsClient).GetMethods().Single(method => method is { Name: "RunAsync", IsGenericMethod: false });
        Func<Approval, CancellationToken, Task> action = (_, _) => Console.Out.WriteLineAsync("Action");
        await (Task)run.Invoke(new Fake(), [new CreateApproval { Title = "Deploy" }, action, null, CancellationToken.None])!;
        """;

    private const string Approved = """
        Task.FromResult(new Approval
        {
            Id = Guid.Empty, Version = 1, Revision = 1, Status = ApprovalStatus.Approved, Title = "", Requester = "", Concurrency = "prod",
        })
        """;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Fake_compiles_loads_and_gains_RunAsync(bool isRecompiled)
    {
        var released = Path.Combine(Path.GetDirectoryName(ReleasedServer.Of("0.6.0"))!, "Approvals.Client.dll");
        var library = isRecompiled ? typeof(IApprovalsClient).Assembly.Location : released;
        using var program = await DotNetProgram.CompileAsync(service, [Program, FakeOf(released)], [library]);

        await using var run = Sample.StartIn(program.Folder, service, "dotnet", [program.Assembly]);

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldBe("AskAsync\nStartReportingResultAsync\nAction\nReportResultAsync\n");
    }

    private static string FakeOf(string library)
    {
        var contract = new AssemblyLoadContext("released").LoadFromAssemblyPath(library).GetType(typeof(IApprovalsClient).FullName!)!;
        return $$"""
            #nullable disable
            using Approvals.Client.Contracts;

            class Fake : Approvals.Client.IApprovalsClient
            {
                {{string.Join('\n', contract.GetMethods().Select(SourceOf))}}
            }
            """;
    }

    private static string SourceOf(MethodInfo method)
    {
        var parameters = string.Join(", ", method.GetParameters().Select(one => $"{NameOf(one.ParameterType)} {one.Name}"));
        var returned = NameOf(method.ReturnType);
        var value = returned == NameOf(typeof(Task<Client.Contracts.Approval>)) ? Approved : "null";
        return $$"""public {{returned}} {{method.Name}}({{parameters}}) { Console.WriteLine("{{method.Name}}"); return {{value}}; }""";
    }

    private static string NameOf(Type type) => type.IsGenericType
        ? $"{type.Namespace}.{type.Name.Split('`')[0]}<{string.Join(", ", type.GenericTypeArguments.Select(NameOf))}>"
        : type.FullName!;
}
