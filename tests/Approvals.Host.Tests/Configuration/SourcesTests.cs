using System.Text;
using Approvals.Application;
using Approvals.Host.Configuration;
using Approvals.Host.Operations;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;

namespace Approvals.Host.Tests.Configuration;

public sealed class SourcesTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-settings-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Fact]
    public void Command_line_takes_precedence_over_cluster_hocon_and_that_over_appsettings()
    {
        File.WriteAllText(Path.Combine(directory, "appsettings.json"), """{"Test":{"A":"json","B":"json","C":"json"}}""");
        File.WriteAllText(Path.Combine(directory, "cluster.hocon"), """{"Test":{"B":"hocon","C":"hocon"}}""");
        var configuration = Build("--Test:C", "line");
        configuration["Test:A"].ShouldBe("json");
        configuration["Test:B"].ShouldBe("hocon");
        configuration["Test:C"].ShouldBe("line");
    }

    [Fact]
    public void Hocon_may_have_comments_of_both_kinds_and_trailing_commas()
    {
        File.WriteAllText(Path.Combine(directory, "cluster.hocon"), """
            # about "everything"
            {
              "Test": { // it's a "test"
                "A": "a # b // c", # after
                "B": "quote \" # inside",
                // "C": "no",
                # "D": "no",
                "List": ["x", "y",],
              },
            }
            # the end
            """);
        var configuration = Build();
        configuration["Test:A"].ShouldBe("a # b // c");
        configuration["Test:B"].ShouldBe("quote \" # inside");
        configuration["Test:C"].ShouldBeNull();
        configuration["Test:D"].ShouldBeNull();
        configuration["Test:List:1"].ShouldBe("y");
    }

    [Fact]
    public void Hocon_may_omit_quotes_and_colons_and_its_Akka_section_is_not_read()
    {
        File.WriteAllText(Path.Combine(directory, "cluster.hocon"), """
            Test { A = 1, Inner.B = 5s }
            akka.loglevel = DEBUG
            """);
        var configuration = Build();
        configuration["Test:A"].ShouldBe("1");
        configuration["Test:Inner:B"].ShouldBe("5s");
        configuration["akka:loglevel"].ShouldBeNull();
    }

    [Fact]
    public void Invalid_hocon_is_refused_with_an_error_that_names_the_file()
    {
        File.WriteAllText(Path.Combine(directory, "cluster.hocon"), "Test { A = ${absent} }");
        Should.Throw<InvalidDataException>(() => Build()).Message.ShouldContain("cluster.hocon");
    }

    [Fact]
    public void Invalid_JSON_is_refused_with_its_file_and_line()
    {
        File.WriteAllText(Path.Combine(directory, "appsettings.json"), "{\n  \"PublicUrl\": \"https://approvals.example.com\"\n  \"Test\": 1\n}");
        StartupErrors.LinesOf(Should.Throw<InvalidDataException>(() => Build())).ShouldHaveSingleItem().ShouldSatisfyAllConditions(
            line => line.ShouldContain("appsettings.json"), line => line.ShouldContain("Line 3: "));
    }

    [Theory]
    [InlineData("appsettings.json", """{"Channels":{"Email":{"FromName":"Müller"}}}""")]
    [InlineData("cluster.hocon", "Channels.Email.FromName = \"Müller\"")]
    public void File_in_another_encoding_than_UTF_8_is_refused_with_its_name(string file, string text)
    {
        File.WriteAllText(Path.Combine(directory, file), text, Encoding.Latin1);
        StartupErrors.LinesOf(Should.Throw<Exception>(() => Build())).ShouldHaveSingleItem().ShouldSatisfyAllConditions(
            line => line.ShouldContain(file), line => line.ShouldContain("is not valid UTF-8"));
        File.WriteAllText(Path.Combine(directory, file), text, Encoding.Unicode);
        Build()["Channels:Email:FromName"].ShouldBe("Müller", "an editor that saves UTF-16 with a byte order mark");
    }

    [Theory]
    [InlineData("610062000A00")] // UTF-16 without a byte order mark
    [InlineData("FFFE610000D8")] // UTF-16 with a lone surrogate
    public void Invalid_UTF_16_is_refused_instead_of_misread(string hex)
    {
        using var content = new MemoryStream(Convert.FromHexString(hex));
        Should.Throw<IOException>(() => TextFile.Read(content, "secret")).Message.ShouldStartWith("secret is not valid UTF-8");
    }

    [Fact]
    public void File_with_the_mark_of_UTF_8_is_read_as_strictly_as_without()
    {
        byte[] name = [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes("Müller")];
        TextFile.Read(new MemoryStream(name), "names").ShouldBe("Müller");
        name = [.. Encoding.UTF8.Preamble, .. Encoding.Latin1.GetBytes("Müller")];
        Should.Throw<IOException>(() => TextFile.Read(new MemoryStream(name), "names")).Message.ShouldContain("is not valid UTF-8");
    }

    [Fact]
    public void Setting_of_appsettings_that_cluster_hocon_overrides_is_named()
    {
        File.WriteAllText(Path.Combine(directory, "appsettings.json"), """{"Approvals":{"DefaultTimeout":"2h","TimeoutCheckInterval":"1s"},"Cluster":{"NodeTimeout":"9s"}}""");
        File.WriteAllText(Path.Combine(directory, "cluster.hocon"), "Approvals { DefaultTimeout = 3h, TimeoutCheckInterval = 1s }\nCluster.NodeTimeout = 8s");
        ConfigurationSources.WarningOf(Build("--Cluster:NodeTimeout", "7s")).ShouldBe("cluster.hocon overrides these settings in appsettings.json: Approvals:DefaultTimeout. Define each setting in only one file.");
    }

    [Fact]
    public void Setting_of_appsettings_takes_effect_beside_the_cluster_hocon_that_comes_with_the_service()
    {
        File.WriteAllText(Path.Combine(directory, "appsettings.json"), """{"Approvals":{"DefaultTimeout":"2h"},"Channels":{"Retry":{"Schedule":"1s"}}}""");
        File.Copy(Path.Combine(AppContext.BaseDirectory, "cluster.hocon"), Path.Combine(directory, "cluster.hocon"));
        var settings = ServiceSettings.Read(Build(), development: false);
        settings.Approvals.DefaultTimeout.ShouldBe(TimeSpan.FromHours(2));
        settings.Channels.Retry.Schedule.ShouldBe([TimeSpan.FromSeconds(1)]);
    }

    [Fact]
    public void Default_configuration_files_are_valid()
    {
        var configuration = new ConfigurationManager();
        configuration.AddJsonFile(Path.Combine(AppContext.BaseDirectory, "appsettings.json"), optional: false);
        configuration.AddSources(AppContext.BaseDirectory);
        ServiceSettings.Read(configuration, development: false).Approvals.DefaultTimeout.ShouldBe(TimeSpan.FromHours(1));
    }

    private ConfigurationManager Build(params string[] args)
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions { Args = args, ContentRootPath = directory });
        builder.Configuration.AddSources(directory);
        return builder.Configuration;
    }
}
