// The rules for JavaScript outside the TypeScript client, whose packages this file borrows.
import { createRequire } from "node:module";

const require = createRequire(new URL("../../clients/typescript/", import.meta.url));
const globals = require("globals");

export default [
  require("@eslint/js").configs.recommended,
  { files: ["src/**", "samples/embed/**", "tests/Approvals.Ui.Tests/**"], languageOptions: { globals: globals.browser } },
  { ignores: ["src/**"], languageOptions: { globals: globals.node } },
];
