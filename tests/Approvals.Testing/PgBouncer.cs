using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Npgsql;

namespace Approvals.Testing;

/// <summary>Debian's PgBouncer on loopback, in front of every database of one PostgreSQL server.</summary>
public sealed class PgBouncer : IAsyncDisposable
{
    private const string Password = "pgbouncer-test";

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-pgbouncer-").FullName;
    private readonly int port = Ports.Free();
    private Process process = null!;

    private PgBouncer()
    {
    }

    /// <summary>Starts with <c>deploy/pgbouncer/pgbouncer.ini</c>, changing only its ports and paths.</summary>
    /// <param name="connectionString">The connection string of any database on the server.</param>
    /// <param name="settings">Further lines for the <c>[pgbouncer]</c> section.</param>
    public static async Task<PgBouncer> StartShippedAsync(string connectionString, params string[] settings)
    {
        using var shipped = new StreamReader(typeof(PgBouncer).Assembly.GetManifestResourceStream("pgbouncer.ini")!);
        return await StartAsync(await shipped.ReadToEndAsync(), connectionString, settings);
    }

    /// <summary>Starts with PgBouncer's defaults, which include session mode.</summary>
    public static Task<PgBouncer> StartStockAsync(string connectionString, params string[] settings) =>
        StartAsync("[pgbouncer]", connectionString, settings);

    /// <summary>The connection string that reaches the same database through this PgBouncer.</summary>
    public string Over(string connectionString) =>
        new NpgsqlConnectionStringBuilder(connectionString) { Host = "127.0.0.1", Port = port, Password = Password }.ConnectionString;

    /// <summary>Changes the mode of the running PgBouncer. A server refuses to start in transaction mode, so start it first.</summary>
    public Task SetPoolModeAsync(string mode) => AdministerAsync($"SET pool_mode = {mode}");

    /// <summary>Runs a command in the admin console. Returns one line per row, with a vertical bar between the columns.</summary>
    public Task<string> AdministerAsync(string command) => Tool.RunAsync(
        Path.Combine(PostgresServer.Programs, "psql"),
        string.Create(CultureInfo.InvariantCulture, $"host=127.0.0.1 port={port} user=postgres password={Password} dbname=pgbouncer"),
        "--no-align",
        "--command",
        command);

    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
        Directory.Delete(directory, recursive: true);
    }

    private static async Task<PgBouncer> StartAsync(string configuration, string connectionString, string[] settings)
    {
        var bouncer = new PgBouncer();
        ProcessReaper.Remove(bouncer.directory);
        var file = await bouncer.WriteFilesAsync(configuration, new NpgsqlConnectionStringBuilder(connectionString).Port, settings);
        List<string> arguments = ["--quiet", file];
        // PgBouncer refuses to run as root.
        if (Environment.IsPrivilegedProcess)
        {
            await Tool.RunAsync("chown", "--recursive", Tool.PostgresUser, bouncer.directory);
            arguments.InsertRange(0, ["--user", Tool.PostgresUser]);
        }

        bouncer.process = Process.Start(new ProcessStartInfo("/usr/sbin/pgbouncer", arguments) { UseShellExecute = false })!;
        await Eventually.Async(bouncer.IsListeningAsync, because: "PgBouncer does not listen");
        return bouncer;
    }

    private async Task<string> WriteFilesAsync(string configuration, int postgresPort, string[] settings)
    {
        await File.WriteAllTextAsync(Path.Combine(directory, "userlist.txt"), $"\"postgres\" \"{Password}\"\n");
        var file = Path.Combine(directory, "pgbouncer.ini");
        // Of two values for one setting, PgBouncer uses the last. A second [pgbouncer] header would reset every setting to its default,
        // so these lines continue the section with which the configuration ends.
        await File.WriteAllTextAsync(file, string.Create(CultureInfo.InvariantCulture, $"""
            {configuration}
            listen_addr = 127.0.0.1
            listen_port = {port}
            unix_socket_dir =
            auth_file = {directory}/userlist.txt
            logfile = {directory}/log
            admin_users = postgres
            {string.Join('\n', settings)}
            [databases]
            * = host=127.0.0.1 port={postgresPort}

            """));
        return file;
    }

    private async Task<bool> IsListeningAsync()
    {
        if (process.HasExited)
            throw new InvalidOperationException("PgBouncer exited: " + await File.ReadAllTextAsync(Path.Combine(directory, "log")));
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(IPAddress.Loopback, port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
