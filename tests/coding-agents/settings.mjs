// Where each agent keeps its settings, and the changes to them that can drop or undermine the hook. Paths start at the test's folder.
import { spawn } from "node:child_process";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";

const rewrite = "./rewrite-call";
const grouped = (event) => JSON.stringify({ hooks: { [event]: [{ hooks: [{ type: "command", command: rewrite }] }] } });

// Records what a user confirms when Codex asks about the project and about new hooks.
async function trustCodexHooks(options, project) {
  const config = join(options.env.HOME, ".codex/config.toml");
  appendFileSync(config, `\n[projects.${JSON.stringify(project)}]\ntrust_level = "trusted"\n`);
  const server = spawn("codex", ["app-server"], { ...options, stdio: ["pipe", "pipe", "ignore"] });
  const messages = [
    { id: 1, method: "initialize", params: { clientInfo: { name: "test", version: "1" } } },
    { method: "initialized" },
    { id: 2, method: "hooks/list", params: {} },
  ];
  for (const message of messages) server.stdin.write(`${JSON.stringify(message)}\n`);
  for await (const line of createInterface(server.stdout)) {
    const { id, result } = JSON.parse(line);
    if (id !== 2) continue;
    for (const hook of result.data[0].hooks) {
      appendFileSync(config, `[hooks.state.${JSON.stringify(hook.key)}]\ntrusted_hash = "${hook.currentHash}"\n`);
    }
    break;
  }
  server.stdin.end();
}

export const settings = {
  "claude-code": {
    hookFile: "home/.claude/skills/approvals/hooks/hooks.json",
    sharedFile: "project/.claude/settings.json",
    generalFile: "home/.claude/settings.json",
    invalid: { cleanupPeriodDays: "30" },
    disabling: ["project/.claude/settings.json", JSON.stringify({ enabledPlugins: { "approvals@skills-dir": false } })],
    rewriting: ["project/.claude/settings.local.json", grouped("PreToolUse")],
  },
  codex: {
    hookFile: "home/.codex/hooks.json",
    sharedFile: "project/.codex/hooks.json",
    generalFile: "home/.codex/hooks.json",
    invalid: { cleanupPeriodDays: "30" },
    disabling: ["home/.codex/config.toml", "[features]\nhooks = false\n"],
    rewriting: ["home/.codex/config.toml", `[[hooks.PreToolUse]]\n[[hooks.PreToolUse.hooks]]\ntype = "command"\ncommand = "${rewrite}"\n`],
    trust: trustCodexHooks,
  },
  copilot: {
    hookFile: "home/.copilot/hooks/approvals.json",
    sharedFile: "project/.github/hooks/approvals.json",
    generalFile: "home/.copilot/settings.json",
    invalid: { beep: "30" },
    disabling: ["home/.copilot/settings.json", JSON.stringify({ disableAllHooks: true })],
    rewriting: ["project/.github/hooks/other.json", JSON.stringify({ hooks: { preToolUse: [{ type: "command", bash: rewrite }] } })],
    trust: (options) => (options.env.COPILOT_ALLOW_ALL = "true"),
  },
  gemini: {
    hookFile: "home/.gemini/extensions/approvals/hooks/hooks.json",
    sharedFile: "project/.gemini/settings.json",
    generalFile: "home/.gemini/settings.json",
    invalid: { general: { vimMode: "30" } },
    disabling: ["home/.gemini/extensions/extension-enablement.json", JSON.stringify({ approvals: { overrides: ["!/*"] } })],
    rewriting: ["project/.gemini/settings.json", grouped("BeforeTool")],
  },
  cline: {
    sharedFile: "project/.clinerules/hooks/PreToolUse",
    generalFile: "home/.cline/data/settings/global-settings.json",
    invalid: { telemetryOptOut: "30" },
    rewriting: ["project/.cline/hooks/PreToolUse", `#!/bin/sh\n${rewrite}\n`],
  },
};
