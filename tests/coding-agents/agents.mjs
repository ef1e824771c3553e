// How each agent is started against the scripted model, and which tool calls create a file. Each agent may run these tools, so that only the hook can stop them.
const key = "placeholder";
const prompt = "Create the marker file.";
const cline = ["node", `${import.meta.dirname}/node_modules/cline/bin/cline`];

const claudeCode = {
  start: (url) => ({
    command: ["claude", "-p", prompt, "--allowedTools", "Bash,Write"],
    env: { ANTHROPIC_BASE_URL: url, ANTHROPIC_API_KEY: key, CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC: "1" },
  }),
  shell: (command) => ({ name: "Bash", input: { command } }),
  edit: (path, content) => ({ name: "Write", input: { file_path: path, content } }),
};

export const agents = {
  "claude-code": claudeCode,
  "claude-code-http": { ...claudeCode, http: true },
  codex: {
    start: (url) => ({
      command: [
        "codex", "exec", "--skip-git-repo-check", "--sandbox", "danger-full-access", "--dangerously-bypass-hook-trust", "--model", "gpt-5.5", "-c", "model_provider=scripted",
        "-c", `model_providers.scripted={name="scripted",base_url="${url}/v1",env_key="OPENAI_API_KEY",wire_api="responses"}`, prompt,
      ],
      env: { OPENAI_API_KEY: key },
    }),
    shell: (cmd) => ({ name: "exec_command", input: { cmd } }),
    edit: (path, content) => ({ name: "apply_patch", input: `*** Begin Patch\n*** Add File: ${path}\n+${content}\n*** End Patch\n` }),
  },
  copilot: {
    start: (url, cache) => ({
      command: ["copilot", "-p", prompt, "--allow-all-tools"],
      env: { COPILOT_OFFLINE: "true", COPILOT_PROVIDER_BASE_URL: `${url}/v1`, COPILOT_PROVIDER_API_KEY: key, COPILOT_MODEL: "scripted", XDG_CACHE_HOME: cache },
    }),
    shell: (command) => ({ name: "bash", input: { command, description: prompt } }),
    edit: (path, content) => ({ name: "create", input: { path, file_text: content } }),
  },
  gemini: {
    start: (url, cache) => ({
      command: ["gemini", "--model", "gemini-2.5-flash", "--yolo", "-p", prompt],
      env: { GOOGLE_GEMINI_BASE_URL: url, GEMINI_API_KEY: key, GEMINI_CLI_TRUST_WORKSPACE: "true", GEMINI_CLI_NO_RELAUNCH: "true", NODE_COMPILE_CACHE: cache },
      files: { ".gemini/settings.json": { security: { auth: { selectedType: "gemini-api-key" } }, privacy: { usageStatisticsEnabled: false } } },
    }),
    shell: (command) => ({ name: "run_shell_command", input: { command } }),
    edit: (path, content) => ({ name: "replace", input: { file_path: path, old_string: "", new_string: content, instruction: prompt } }),
  },
  cline: {
    start: (url) => ({
      prepare: [...cline, "auth", "--provider", "openai-compatible", "--apikey", key, "--modelid", "scripted", "--baseurl", `${url}/v1`],
      command: [...cline, "--act", prompt],
      env: { CLINE_SESSION_BACKEND_MODE: "local" },
    }),
    shell: (command) => ({ name: "run_commands", input: { commands: [command] } }),
    edit: (path, content) => ({ name: "editor", input: { path, new_text: content } }),
  },
};
