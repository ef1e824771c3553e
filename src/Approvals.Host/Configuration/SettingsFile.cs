using System.Text;
using System.Text.Json;
using Approvals.Application;

namespace Approvals.Host.Configuration;

/// <summary>Reads the settings files that the command line names.</summary>
internal static class SettingsFile
{
    private const int MaxBytes = 1024 * 1024;

    /// <summary>Reads a file in the format of appsettings.json.</summary>
    /// <exception cref="ConfigurationException">The file is missing or invalid.</exception>
    public static IConfigurationSource ReadJson(string path)
    {
        using var content = new MemoryStream(Encoding.UTF8.GetBytes(ReadText(path)));
        try
        {
            // ASP.NET Core ranks variables such as ASPNETCORE_URLS below every file, so their settings are removed from the file.
            var defined = EnvironmentNames.DefinedSettings();
            var values = new ConfigurationBuilder().AddJsonStream(content).Build().AsEnumerable().Where(pair => pair.Value is not null && !defined.Contains(pair.Key));
            return new SettingsFileProvider(path, [.. values]);
        }
        catch (JsonException invalid)
        {
            throw new ConfigurationException([$"{path}, line {invalid.LineNumber + 1}: the file is not valid JSON. {invalid.Message.Split(" LineNumber:")[0]}"]);
        }
        catch (FormatException invalid)
        {
            throw new ConfigurationException([$"{path}: {invalid.Message}"]);
        }
    }

    /// <exception cref="ConfigurationException">The file cannot be read as text.</exception>
    public static string ReadText(string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            // The length of a pipe is unknown, so the limit applies to what is read.
            var bytes = new byte[MaxBytes + 1];
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            if (length > MaxBytes)
                throw new ConfigurationException([$"{path} is larger than 1 MiB, which is the limit for a settings file."]);
            return TextFile.Read(new MemoryStream(bytes, 0, length), path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            var reason = fault switch
            {
                FileNotFoundException or DirectoryNotFoundException or ArgumentException => $"The settings file '{path}' does not exist.",
                UnauthorizedAccessException when Directory.Exists(path) => $"'{path}' is a directory. Expected a settings file.",
                _ => fault.Message,
            };
            throw new ConfigurationException([reason]);
        }
    }
}
