using Approvals.Host.Configuration;

namespace Approvals.Host.CommandLine;

public static class ServerBuilder
{
    /// <summary>Creates a builder that has the settings from all sources. This adds the variables of environment files to the environment of the process.</summary>
    /// <exception cref="ConfigurationException">A file is missing or invalid.</exception>
    public static WebApplicationBuilder Create(ServerArguments arguments)
    {
        EnvironmentFile.Apply(arguments.EnvFiles);
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions
        {
            Args = [.. arguments.Settings],
            // Settings and assets are beside the assembly, and data is in the working directory.
            ContentRootPath = AppContext.BaseDirectory,
            EnvironmentName = arguments.IsDemo ? Environments.Development : null,
        });
        builder.Configuration.AddSources(AppContext.BaseDirectory, arguments.ConfigFiles);
        return builder;
    }
}
