// Builds dist/ when npm installs this package from a folder. npm does not install the dev dependencies of such a folder, so this script does that first.
import { execSync } from "node:child_process";
import { existsSync } from "node:fs";

// npm passes the options of the outer command, such as --global or --prefix, as variables. They must not apply to this folder.
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_config_(global|location|prefix|local_prefix|omit|save.*)$/i.test(name)));
const run = (command) => execSync(command, { env, stdio: "inherit" });

const isInstalled = existsSync("node_modules/typescript") && existsSync("node_modules/@noble/hashes");
if (!isInstalled) run("npm ci --include=dev --ignore-scripts");
run("npm run build");
