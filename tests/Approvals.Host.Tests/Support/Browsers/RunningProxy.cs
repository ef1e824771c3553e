using System.Diagnostics;
using Approvals.Host.Tests.Deploy;
using Approvals.Testing;

namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>HAProxy or nginx with the file of <c>deploy/</c>, in front of one node. Only addresses and certificates are those of the test.</summary>
internal sealed class RunningProxy : IDisposable
{
    private readonly Command files = new();
    private Process? process;

    public int Port { get; } = Ports.Free();

    /// <summary>The SHA-1 of the certificate, because nobody else signs for it.</summary>
    public string Certificate { get; private set; } = "";

    public static async Task<RunningProxy> PrepareAsync()
    {
        var proxy = new RunningProxy();
        proxy.files.Write("approvals/.keep", "");
        await proxy.files.SucceedAsync(
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=approvals", "-keyout", "approvals/tls.key", "-out", "approvals/tls.crt");
        proxy.files.Write("tls.pem", await proxy.files.SucceedAsync("cat", "approvals/tls.crt", "approvals/tls.key"));
        using var certificate = System.Security.Cryptography.X509Certificates.X509CertificateLoader.LoadCertificateFromFile(Path.Combine(proxy.files.Directory, "approvals", "tls.crt"));
        proxy.Certificate = certificate.GetCertHashString();
        return proxy;
    }

    public void Start(string program, Uri node) => Start(program, program == "haproxy" ? ForHAProxy(node) : ForNginx(node));

    /// <summary>Starts nginx without TLS and with its defaults, instead of the file of <c>deploy/</c>.</summary>
    public void StartPlainNginx(Uri node)
    {
        var settings = $"server {{ listen 127.0.0.1:{Port}; location / {{ proxy_pass http://{node.Authority}; }} }}";
        Start("nginx", NginxArguments(files.Write("plain.conf", settings)));
    }

    public void Dispose()
    {
        if (process is { HasExited: false })
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
        }

        process?.Dispose();
        files.Dispose();
    }

    private void Start(string program, string[] arguments)
    {
        var start = new ProcessStartInfo("/usr/sbin/" + program) { WorkingDirectory = files.Directory, UseShellExecute = false, RedirectStandardError = true };
        foreach (var argument in arguments)
            start.ArgumentList.Add(argument);
        process = Process.Start(start)!;
        process.ErrorDataReceived += (_, _) => { };
        process.BeginErrorReadLine();
    }

    private string[] ForHAProxy(Uri node) =>
    [
        "-db", "-f", files.Copy("deploy/haproxy.cfg"), "-f", files.Copy("deploy/servers.tls.cfg", text => string.Join('\n', text.Split('\n')
            .Where(line => !line.Contains("user haproxy", StringComparison.Ordinal) && !line.Contains("group haproxy", StringComparison.Ordinal) && !line.Contains("bind :80", StringComparison.Ordinal) && !line.Contains("server node2", StringComparison.Ordinal) && !line.Contains("server node3", StringComparison.Ordinal)))
            .Replace("bind :443", $"bind 127.0.0.1:{Port}", StringComparison.Ordinal).Replace("/etc/haproxy/approvals.pem", "tls.pem", StringComparison.Ordinal)
            .Replace("10.0.0.11:8080", node.Authority, StringComparison.Ordinal)),
    ];

    private string[] ForNginx(Uri node)
    {
        var settings = files.Copy("deploy/nginx.conf", text => string.Join('\n', text.Split('\n')
            .Where(line => !line.Contains("server 10.0.0.12", StringComparison.Ordinal) && !line.Contains("server 10.0.0.13", StringComparison.Ordinal)))
            .Replace("listen 80;", $"listen 127.0.0.1:{Ports.Free()};", StringComparison.Ordinal).Replace("listen 443", $"listen 127.0.0.1:{Port}", StringComparison.Ordinal)
            .Replace("10.0.0.11:8080", node.Authority, StringComparison.Ordinal));
        return NginxArguments(settings);
    }

    private string[] NginxArguments(string settings)
    {
        var main = files.Write("nginx.main.conf", $"pid {files.Directory}/nginx.pid;\nerror_log stderr;\ndaemon off;\nmaster_process off;\nevents {{}}\nhttp {{\n  access_log off;\n  include {settings};\n}}\n");
        return ["-p", files.Directory, "-c", main];
    }
}
