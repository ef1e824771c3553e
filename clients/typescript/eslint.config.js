import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import tseslint from "typescript-eslint";

const globals = ["AbortController", "atob", "btoa", "console", "crypto", "performance", "process", "URL"];

export default defineConfig(
  { ignores: ["dist", "obj"] },
  js.configs.recommended,
  {
    files: ["src/**"],
    extends: [tseslint.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
    rules: { "@typescript-eslint/no-unused-vars": ["error", { ignoreRestSiblings: true }] },
  },
  { files: ["tests/**", "scripts/**", "eslint.config.js"], languageOptions: { globals: Object.fromEntries(globals.map((name) => [name, "readonly"])) } },
);
