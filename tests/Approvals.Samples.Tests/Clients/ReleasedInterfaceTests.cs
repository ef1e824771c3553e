using System.Reflection;
using System.Runtime.Loader;
using Approvals.Client;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Clients;

/// <summary>A fake that implements only the abstract members of the previous release's <see cref="IApprovalsClient"/>.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class ReleasedInterfaceTests(LiveService service)
{
    private const string Program = """
        using Approvals.Client;
        using Approvals.Client.Contracts;

        IApprovalsClient client = new Fake();
        await client.RunAsync(new CreateApproval { Title = "Deploy" }, (_, _) => Console.Out.WriteLineAsync("Action"));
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
        var released = Path.Combine(Path.GetDirectoryName(ReleasedServer.Previous)!, "Approvals.Client.dll");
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
                {{string.Join('\n', contract.GetMethods().Where(method => method.IsAbstract).Select(SourceOf))}}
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
