using System.Text.RegularExpressions;

namespace Approvals.Architecture.Tests;

/// <summary>Which project may refer to which other project. The tests read the references of the assemblies.</summary>
public sealed class ProjectReferenceTests
{
    private static readonly Dictionary<string, string[]> AllowedReferences = new(StringComparer.Ordinal)
    {
        ["Approvals.Domain"] = [],
        ["Approvals.Application"] = ["Approvals.Domain"],
        ["Approvals.Actors"] = ["Approvals.Domain", "Approvals.Application"],
        ["Approvals.Storage"] = ["Approvals.Domain", "Approvals.Application"],
        ["Approvals.Channels"] = ["Approvals.Domain", "Approvals.Application", "Approvals.Actors"],
        ["Approvals.Client"] = [],
        ["Approvals.Agents"] = ["Approvals.Client"],
        ["Approvals.Http"] = ["Approvals.Domain", "Approvals.Application"],
        ["Approvals.Api"] = ["Approvals.Domain", "Approvals.Application", "Approvals.Http", "Approvals.Channels", "Approvals.Client", "Approvals.Agents"],
        ["Approvals.Web"] = ["Approvals.Domain", "Approvals.Application", "Approvals.Http", "Approvals.Channels", "Approvals.Api"],
        ["Approvals.Host"] =
        [
            "Approvals.Domain", "Approvals.Application", "Approvals.Actors", "Approvals.Storage", "Approvals.Channels", "Approvals.Client", "Approvals.Agents",
            "Approvals.Http", "Approvals.Api", "Approvals.Web",
        ],
        ["Approvals.Cli"] = ["Approvals.Client", "Approvals.Agents"],
    };

    public static TheoryData<string> Projects => [.. Source.Projects];

    [Theory]
    [MemberData(nameof(Projects))]
    public void Project_refers_only_to_allowed_projects(string project)
    {
        AllowedReferences.ShouldContainKey(project, "a new project needs its arrows here and in the design");
        Source.References(project).Where(name => name.StartsWith("Approvals.", StringComparison.Ordinal)).ShouldBeSubsetOf(AllowedReferences[project]);
    }

    [Fact]
    public void Domain_refers_only_to_the_base_class_library() =>
        Source.References("Approvals.Domain").ShouldAllBe(name => name.StartsWith("System.", StringComparison.Ordinal));

    [Fact]
    public void Domain_does_no_input_or_output() =>
        Source.References("Approvals.Domain").ShouldAllBe(name => !Regex.IsMatch(name, @"^System\.(Net|IO|Data|Threading\.(Tasks|Channels|Thread)|Diagnostics\.Process)", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(60)));

    [Fact]
    public void Application_refers_only_to_the_domain_to_abstractions_to_the_retry_library_and_to_the_parsers_of_artifacts() =>
        Source.References("Approvals.Application").ShouldAllBe(name =>
            Regex.IsMatch(name, @"^System\.|^Approvals\.Domain$|^Microsoft\.(Extensions\..+|AspNetCore\.DataProtection)\.Abstractions$|^Polly\.Core$|^CsvHelper$|^DiffPlex$|^YamlDotNet$", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(60)));

    [Fact]
    public void Actors_do_not_refer_to_a_database_or_web_server() =>
        Source.References("Approvals.Actors").ShouldAllBe(name => !Regex.IsMatch(name, "Npgsql|Sqlite|Dapper|AspNetCore", RegexOptions.None, TimeSpan.FromSeconds(60)));

    [Fact]
    public void Only_actors_and_channels_refer_to_Akka() =>
        Source.Projects.Where(project => project is not ("Approvals.Actors" or "Approvals.Channels"))
            .ShouldAllBe(project => !Source.References(project).Any(name => name == "Akka" || name.StartsWith("Akka.", StringComparison.Ordinal)));

    [Fact]
    public void Storage_does_not_refer_to_a_web_server() =>
        Source.References("Approvals.Storage").ShouldAllBe(name => !name.Contains("AspNetCore", StringComparison.Ordinal));
}
