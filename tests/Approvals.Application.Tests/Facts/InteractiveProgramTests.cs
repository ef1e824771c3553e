using System.Text.Json;

namespace Approvals.Application.Tests.Facts;

public sealed class InteractiveProgramTests
{
    [Theory]
    [InlineData("python3", "python3")]
    [InlineData("/usr/local/bin/python3.12 -u -W ignore 2>&1", "python3.12")]
    [InlineData("python3 -i app.py", "python3")]
    [InlineData("python3 -ic 'import os'", "python3")]
    [InlineData("python3 - argument", "python3")]
    [InlineData("python3 -m pdb app.py", "python3")]
    [InlineData(@"C:\Python312\python.exe", "python.exe")]
    [InlineData("cd /srv && TERM=dumb 'bash' --norc -i", "bash")]
    [InlineData("bash -euo pipefail", "bash")]
    [InlineData("exec \"$SHELL\" -l", "$SHELL")]
    [InlineData("sudo -u postgres env PAGER=cat psql -h db shop", "psql")]
    [InlineData("sudo -i", "sudo")]
    [InlineData("sudo su - root", "su")]
    [InlineData("timeout 60 uv run node", "node")]
    [InlineData("bash -lc 'cd app; irb'", "irb")]
    [InlineData("cat | sh", "sh")]
    [InlineData("python3 | tee log", "python3")]
    [InlineData("if true; then (zsh); fi", "zsh")]
    [InlineData("cat <<EOF >notes\nnode\nEOF\nsqlite3 shop.db", "sqlite3")]
    [InlineData("mysql -uroot -psecret shop", "mysql")]
    [InlineData("ssh -p 2222 -i key web1", "ssh")]
    [InlineData("ssh -t web1 'sudo bash'", "bash")]
    [InlineData("docker exec -it -u root web sh", "sh")]
    [InlineData("docker container run --rm -it -v /srv:/srv ubuntu", "docker run")]
    [InlineData("docker compose -f dev.yml exec db psql", "psql")]
    [InlineData("kubectl -n shop exec -it web -c app -- /bin/bash", "bash")]
    [InlineData("pwsh -NoProfile", "pwsh")]
    [InlineData("bash </dev/tty &", "bash")]
    [InlineData("make watch & python3", "python3")]
    [InlineData("sh; sh; node; irb; psql", "sh, node, irb and 1 more")]
    public void Command_that_waits_for_more_commands_has_a_warning(string command, string programs)
    {
        var artifact = Read.Text(command, "command");
        artifact.Content().ShouldBe(command);
        artifact.Warnings.ShouldBe([$"Starts an interactive program: {programs}. Later input runs without approval"]);
    }

    [Theory]
    [InlineData("python3 script.py -i")]
    [InlineData("python3 -c 'print(1)'")]
    [InlineData("python3 -m pytest -i")]
    [InlineData("python3 --version && node -v")]
    [InlineData("bash -c 'make test'")]
    [InlineData("bash -euo pipefail deploy.sh")]
    [InlineData("curl -s https://example.com/install |\n  sh -s -- --yes")]
    [InlineData("python3 - <<'EOF'\nbash\nEOF")]
    [InlineData("psql shop < report.sql")]
    [InlineData("psql shop -Atc 'SELECT 1'")]
    [InlineData("sqlite3 shop.db .tables")]
    [InlineData("ssh web1 uptime")]
    [InlineData("python3 & make test")]
    [InlineData("ssh -N -L 5432:db:5432 web1")]
    [InlineData("docker exec web sh")]
    [InlineData("docker exec -it web ls -l")]
    [InlineData("sudo -i make install")]
    [InlineData("perl -pi -e 's/a/b/' notes")]
    [InlineData("which python3; command -v bash; echo 'a; node' # ; sh")]
    [InlineData("case $1 in\n  bash|zsh) echo shell;;\nesac")]
    [InlineData("env")]
    [InlineData("echo 'unfinished \\")]
    public void Command_that_ends_by_itself_has_no_warning(string command) => Read.Text(command, "command").Warnings.ShouldBeEmpty();

    [Theory]
    [InlineData("""{"cmd":"python3","tty":true}""", 1)]
    [InlineData("""{"commands":["ls","python3"]}""", 1)]
    [InlineData("""{"command":["bash","-lc","python3"]}""", 1)]
    [InlineData("""{"command":["python3","app.py"]}""", 0)]
    [InlineData("""{"command":"python3","args":["-i"]}""", 1)]
    [InlineData("""{"command":"python3","args":["app.py"]}""", 0)]
    public void Tool_call_has_the_warning_of_its_command(string arguments, int warnings) =>
        Read.Artifact($$$"""{"toolCall":{"name":"shell","arguments":{{{arguments}}}}}""").Warnings.Count.ShouldBe(warnings);

    [Theory]
    [InlineData("env ")]
    [InlineData("eval ")]
    [InlineData("docker container ")]
    [InlineData("(")]
    public void Deep_nesting_does_not_remove_the_warning_about_the_rest(string prefix)
    {
        var command = string.Concat(Enumerable.Repeat(prefix, 10_000)) + "ls\npython3";
        Read.Artifact(JsonSerializer.Serialize(new { command })).Warnings.ShouldHaveSingleItem().ShouldContain("python3");
    }
}
