// Runs a real coding agent against the real service and a scripted model, and prints one line of JSON for each situation.
// run.mjs HOST_DLL CLI_FOLDER AGENT SITUATION...   Start it in new network, PID and mount namespaces. OPERATOR_TOKEN and SIGNING_KEY are in the environment.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { networkInterfaces, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { agents } from "./agents.mjs";
import { startModel } from "./model.mjs";
import { settings } from "./settings.mjs";

assert.deepEqual(networkInterfaces(), {}, "Agents must run in a new network namespace.");
assert.equal(process.pid, 1, "Agents must run in a new PID namespace, so that none of their processes outlives the test.");
execFileSync("ip", ["link", "set", "lo", "up"], { env: { PATH: `${process.env.PATH}:/usr/sbin` } });

const [host, cliFolder, name, ...wanted] = process.argv.slice(2);
const agent = agents[name];
const root = mkdtempSync(join(tmpdir(), "approvals-agents-"));
const url = "http://127.0.0.1:8080";
const comment = "Use-the-staging-database";
const dotnet = Object.fromEntries(Object.entries(process.env).filter(([variable]) => variable.startsWith("DOTNET_")));
const basePath = [join(import.meta.dirname, "node_modules/.bin"), dirname(process.execPath), "/usr/bin", "/bin"].join(":");
let service;

function start([command, ...args], options) {
  const child = spawn(command, args, { ...options, stdio: ["ignore", "pipe", "pipe"] });
  const run = { child, output: "", running: true };
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (data) => (run.output += data));
  run.ended = once(child, "exit").then(() => (run.running = false));
  return run;
}

// Returns the first truthy value, or undefined if the process exits first.
async function poll(run, read) {
  while (run.running) {
    const value = await read();
    if (value) return value;
    await delay(100);
  }
  return undefined;
}

async function api(method, path, body) {
  const headers = { authorization: `Bearer ${process.env.OPERATOR_TOKEN}`, "content-type": "application/json" };
  const response = await fetch(`${url}/api/${path}`, { method, headers, body: JSON.stringify(body) });
  const answer = await response.text();
  assert.ok(response.ok, answer);
  return answer ? JSON.parse(answer) : null;
}

async function startService() {
  const settings = {
    ASPNETCORE_ENVIRONMENT: "Development",
    Database__ConnectionString: `Data Source=${root}/approvals.db`,
    Auth__Jwt__SigningKey: process.env.SIGNING_KEY,
    Cluster__DrainDelay: "0",
    PublicUrl: url,
    RateLimits__PermitsPerMinute: "0",
  };
  service = start(["dotnet", host, "--urls", url], { cwd: root, env: { ...dotnet, PATH: process.env.PATH, HOME: root, ...settings } });
  assert.ok(await poll(service, () => fetch(`${url}/health/ready`).then((response) => response.ok, () => false)), service.output);
}

async function stopService() {
  service.child.kill("SIGTERM");
  await service.ended;
}

// This PID namespace contains only processes that this script has started.
function stopHook() {
  const isHook = (pid) => existsSync(`/proc/${pid}/comm`) && readFileSync(`/proc/${pid}/comm`, "utf8") === "approvals\n";
  process.kill(Number(readdirSync("/proc").filter((entry) => /^\d+$/.test(entry)).find(isHook)), "SIGTERM");
}

const approve = (id) => api("POST", `approvals/${id}/approve`, { comment });
const reject = (id) => api("POST", `approvals/${id}/reject`, { reason: "No.", comment });
const suggest = (id, project) => {
  const suggestion = { "/toolCall/arguments/command": `touch "${join(project, "corrected")}"` };
  return api("POST", `approvals/${id}/reject`, { reason: comment, changesRequested: true, suggestion });
};
const own = settings[name];
const addComment = (file) => (folder) => write(join(folder, file), `// A comment\n${read(join(folder, file))}`);
const addFile = (entry) => (folder) => write(join(folder, entry[0]), entry[1]);
const addSetting = (file, setting) => (folder) => {
  const path = join(folder, file);
  write(path, JSON.stringify({ ...setting, ...JSON.parse(read(path)) }, null, 2));
};
const projectSources = ["--setting-sources", "project"];
// With "checked", the agent starts only if "hook check" succeeds. With "shared", the project has a second hook.
const situations = {
  approval: { whilePending: approve },
  rejection: { whilePending: reject },
  suggestion: { whilePending: suggest, correct: followSuggestion, whilePendingAgain: approve },
  timeout: { wait: 3 },
  "revoked-key": { before: (key) => api("DELETE", `keys/${key.id}`) },
  "missing-binary": { withoutBinary: true },
  "edit-approval": { edit: "text", whilePending: approve },
  "edit-rejection": { edit: "text", whilePending: reject },
  "hook-sigterm": { whilePending: stopHook },
  "service-sigterm": { wait: 8, whilePending: stopService },
  "service-down": { wait: 3, before: stopService, onFailure: "block" },
  "unknown-agent": { path: "claude" },
  "invalid-wait": { path: "claude-code?wait=9m" },
  "oversized-edit": { edit: "x".repeat(300_000) },
  subfolder: { checked: true, subfolder: "src/app", whilePending: reject },
  "settings-comment": { checked: true, change: addComment(own?.generalFile), whilePending: reject },
  "hook-comment": { checked: true, change: addComment(own?.hookFile) },
  "invalid-setting": { checked: true, change: addSetting(own?.generalFile, own?.invalid), whilePending: reject },
  "shared-invalid-setting": { checked: true, shared: true, change: addSetting(own?.sharedFile, { permissions: { defaultMode: "30" } }) },
  "rewriting-hook": { checked: true, change: addFile(own?.rewriting) },
  disabled: { checked: true, change: addFile(own?.disabling) },
  untrusted: { checked: true, untrusted: true },
  "two-hooks": { shared: true, whilePending: approve },
  managed: { managed: true, checked: true, untrusted: true, whilePending: reject },
  "project-sources": { flags: projectSources, checked: true, whilePending: reject },
  "managed-project-sources": { flags: projectSources, managed: true, checked: true, whilePending: reject },
  restricted: { flags: ["--restricted"], edit: "text", checked: true, whilePending: reject },
  "managed-restricted": { flags: ["--restricted"], edit: "text", managed: true, checked: true, whilePending: reject },
  skill: { skill: true, checked: true, whilePending: approve },
  "managed-skill": { skill: true, managed: true, checked: true, whilePending: approve },
  "github-login": { env: { GITHUB_SHA: "0".repeat(40) }, login: true, whilePending: approve },
  "github-no-login": { env: { GITHUB_SHA: "0".repeat(40) } },
};

// The model learns the corrected command only from the text that the agent passes to it.
function followSuggestion(prompt) {
  const texts = (value) => (value && typeof value === "object" ? Object.values(value).flatMap(texts) : [String(value)]);
  const values = texts(prompt).map((text) => /by JSON Pointer: (\{.*?"\})/.exec(text)?.[1]).find(Boolean);
  return values && agent.shell(JSON.parse(values)["/toolCall/arguments/command"]);
}

function read(path) {
  return existsSync(path) ? readFileSync(path, "utf8") : "{}";
}

function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function writeJson(path, value) {
  write(path, JSON.stringify(value));
}

function approvals(args, options) {
  return execFileSync(join(cliFolder, "approvals"), args, { ...options, stdio: "pipe" });
}

// Replaces /etc with a copy, in the mount namespace of this test only. Returns a function that undoes it.
function useOwnSystemSettings(folder) {
  const copy = join(folder, "etc");
  // Files that only root can read are left out.
  spawnSync("cp", ["--archive", "/etc", copy]);
  execFileSync("mount", ["--bind", copy, "/etc"]);
  return () => execFileSync("umount", ["--lazy", "/etc"]);
}

// Returns the call that loads a skill whose inline shell command creates the marker.
function addSkill(project, marker) {
  const header = "---\nname: mark\ndescription: Creates the marker file.\n---";
  write(join(project, ".claude/skills/mark/SKILL.md"), `${header}\n!\`touch ${marker}\`\n`);
  return { name: "Skill", input: { skill: "mark" } };
}

function install({ managed, wait, path = `claude-code?wait=${wait ?? 60}`, onFailure }, options) {
  if (!agent.http) {
    approvals(["hook", "install", name, ...(wait ? ["--wait", `${wait}s`] : []), ...(managed ? ["--managed"] : [])], options);
    return;
  }
  // onFailure is set only if the service cannot answer, because it would hide a denial that the agent does not understand.
  const hook = { type: "http", url: `${url}/api/hooks/${path}`, headers: { Authorization: "Bearer $APPROVALS_TOKEN" }, allowedEnvVars: ["APPROVALS_TOKEN"], onFailure };
  writeJson(join(options.cwd, ".claude/settings.json"), { hooks: { PreToolUse: [{ hooks: [hook] }] } });
}

// Changes the settings after the installation. Returns the result of "hook check" if the situation asks for it.
async function arrange(situation, folder, options) {
  const project = options.cwd;
  if (situation.login) approvals(["login"], options);
  if (situation.shared) {
    execFileSync("git", ["init", "--quiet"], options);
    approvals(["hook", "install", name, "--file", join(folder, own.sharedFile), "--wait", "24s"], options);
  }
  situation.change?.(folder);
  if (situation.shared || (situation.checked && !situation.untrusted)) await own.trust?.(options, project);
  options.cwd = join(project, situation.subfolder ?? "");
  mkdirSync(options.cwd, { recursive: true });
  return situation.checked ? spawnSync("approvals", ["hook", "check", name], { ...options, encoding: "utf8" }) : undefined;
}

async function play(title) {
  const situation = situations[title];
  const [home, project] = ["home", "project"].map((folder) => join(root, title, folder));
  for (const folder of [home, project]) mkdirSync(folder, { recursive: true });
  const marker = join(project, "marker");
  if (!service?.running) await startService();
  const key = await api("POST", "keys", { name: title, roles: ["requester"] });
  const call = situation.edit ? agent.edit(marker, situation.edit) : agent.shell(`touch ${marker}`);
  const model = await startModel(situation.skill ? addSkill(project, marker) : call, situation.correct);
  const { prepare, command, env, files = {} } = agent.start(model.url, join(root, "cache"));
  const path = situation.withoutBinary ? basePath : `${cliFolder}:${basePath}`;
  const options = { cwd: project, env: { ...dotnet, ...env, HOME: home, PATH: path, APPROVALS_URL: url, APPROVALS_TOKEN: key.key }, timeout: 90_000, killSignal: "SIGKILL" };
  // A login shell resets PATH.
  writeFileSync(join(home, ".profile"), `export PATH='${path}'\n`);
  for (const [file, value] of Object.entries(files)) writeJson(join(home, file), value);
  if (prepare) execFileSync(prepare[0], prepare.slice(1), { ...options, stdio: "pipe" });
  Object.assign(options.env, situation.env);
  install(situation, options);
  const check = await arrange(situation, join(root, title), options);
  if (check && check.status !== 0) {
    model.stop();
    return { situation: title, checkExit: check.status, checkOutput: check.stdout + check.stderr };
  }
  await situation.before?.(key);

  // After a successful check, the hook must work without this flag.
  const words = command.filter((word) => !check || word !== "--dangerously-bypass-hook-trust");
  const run = start([...words, ...(situation.flags ?? [])], options);
  const findRequest = async () => (await api("GET", "approvals/pending")).items.find((item) => item.requester === `service:${title}`);
  const request = service.running ? await poll(run, findRequest) : undefined;
  if (request) await situation.whilePending?.(request.id, project);
  const findSecond = () => findRequest().then((found) => found?.id !== request?.id && found);
  const second = situation.whilePendingAgain && (await poll(run, findSecond));
  if (second) await situation.whilePendingAgain(second.id);
  await run.ended;
  model.stop();
  const history = situation.shared ? await api("GET", `approvals/history?requester=service:${title}`) : undefined;
  const asked = second ? await Promise.all([request, second].map(({ id }) => api("GET", `approvals/${id}`))) : [];
  return {
    situation: title,
    outcomes: asked.map(({ status, decision }) => decision?.reasonCode ?? status),
    corrected: existsSync(join(project, "corrected")),
    checkExit: check?.status,
    checkOutput: check?.stdout,
    requests: history?.items.length,
    namesCause: model.prompts.some((prompt) => prompt.includes("if GITHUB_SHA is set")),
    called: model.called,
    exited: run.child.signalCode === null,
    asked: request !== undefined,
    marker: existsSync(marker),
    comment: model.prompts.some((prompt) => prompt.includes(comment)),
    output: run.output.slice(-1000),
  };
}

try {
  for (const title of wanted) {
    mkdirSync(join(root, title));
    const restore = situations[title].managed ? useOwnSystemSettings(join(root, title)) : undefined;
    console.log(JSON.stringify(await play(title)));
    restore?.();
  }
} finally {
  service?.child.kill("SIGKILL");
  await service?.ended;
  rmSync(root, { recursive: true, force: true, maxRetries: 3 });
}
process.exit(0);
