using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Approvals.Testing;

/// <summary>Runs classes and their tests in an order that <c>APPROVALS_SEED</c> decides, so that no test can rely on another.</summary>
/// <remarks>It replaces the framework, because xUnit 2 has no other way to order the classes of a collection.</remarks>
internal sealed class ShuffledTestFramework(IMessageSink messages) : XunitTestFramework(messages)
{
    private static readonly string Seed = Environment.GetEnvironmentVariable("APPROVALS_SEED") ?? "1";

    protected override ITestFrameworkExecutor CreateExecutor(AssemblyName assemblyName) =>
        new Executor(assemblyName, SourceInformationProvider, DiagnosticMessageSink);

    /// <summary>A position depends only on the seed and the name, so a selection of tests keeps their order.</summary>
    private static int PositionOf(string name) => BitConverter.ToInt32(SHA256.HashData(Encoding.UTF8.GetBytes(Seed + name)));

    private sealed class Executor(AssemblyName assembly, ISourceInformationProvider sources, IMessageSink messages)
        : XunitTestFrameworkExecutor(assembly, sources, messages)
    {
        protected override async void RunTestCases(
            IEnumerable<IXunitTestCase> testCases, IMessageSink executionMessageSink, ITestFrameworkExecutionOptions executionOptions)
        {
            var shuffled = testCases.OrderBy(test => PositionOf(test.TestMethod.TestClass.Class.Name));
            using var runner = new Runner(TestAssembly, shuffled, DiagnosticMessageSink, executionMessageSink, executionOptions);
            await runner.RunAsync();
        }
    }

    private sealed class Runner : XunitTestAssemblyRunner, ITestCaseOrderer, ITestCollectionOrderer
    {
        public Runner(
            ITestAssembly assembly, IEnumerable<IXunitTestCase> tests, IMessageSink diagnostics, IMessageSink results,
            ITestFrameworkExecutionOptions options)
            : base(assembly, tests, diagnostics, results, options)
        {
            TestCaseOrderer = this;
            TestCollectionOrderer = this;
        }

        IEnumerable<T> ITestCaseOrderer.OrderTestCases<T>(IEnumerable<T> testCases) =>
            testCases.OrderBy(test => PositionOf(test.DisplayName));

        /// <summary>Classes that share a server run one after another. They start first, so that the run does not end on one CPU.</summary>
        IEnumerable<ITestCollection> ITestCollectionOrderer.OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
            testCollections.OrderBy(collection => collection.CollectionDefinition is null)
                .ThenBy(collection => PositionOf(collection.DisplayName));
    }
}
