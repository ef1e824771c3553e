import { isRecord } from "./canonical-json.js";
import { hmacSha256 } from "./sha256.js";
import { maskUrlPasswords } from "./url-passwords.js";

const shortestVariable = 8;
const longestName = 64;

/** Servers treat a comparison with a value that contains `(sensitive)` as unknown. */
const marker = String.raw`\[\(sensitive\):[A-Za-z0-9_.-]{1,64}:[0-9a-f]{16}\]`;

/** These characters separate no words or commands, end no string, and expand nothing. */
const inert = "[A-Za-z0-9+/=._@%^~!#-]+";
const inertText = new RegExp(`^${inert}$`);

const credential = /(pass(word|phrase|wd)?|pwd|secret|token|credentials?|authorization)$/i;
const credentialKey = /(api|private|access|secret|signing|encryption|deploy|ssh|license|master|account)[_-]?key$/i;
const lookalike = /^-*(no|ask|with|use|skip)-|(by|com|ask)pass$|^-*(delete|remove)[_-]?secret$|^-p(?!ass|wd|rivate)[a-z0-9]*$/i;

/** A variable such as `TOKEN_PROD` is a secret if its value looks generated. */
const hint = /(^|_)(pass(word)?|secret|token|key|pat|webhook)($|_(?!(.*_)?id$))/i;
const wordBreak = /[.-]|(?<=[a-z])(?=[A-Z])/g;
const fileExtension = /\.[a-z0-9]{1,7}$/;
const generatedRun = /(?=[A-Za-z]{0,19}[0-9])[A-Za-z0-9]{20}/;

const anyName = "[A-Za-z0-9_.-]{0,80}(?:pass|pwd|secret|token|credential|key|authorization)[a-z]{0,6}";
const namedValue = new RegExp(
  `(?<![A-Za-z0-9_.$\\{-])(?:(-${anyName}) {1,3}|(${anyName})(?:=|["']: {0,3}|: {1,3}| = (?=["'])` +
    `|(?<=password|passphrase) {1,3}(?=["'])))["']?` +
    `(?:(?:bearer|basic|token) )?(?!(?:bearer|basic|token) )(${inert})(?=([(\\[])?)`,
  "gi",
);

/** Any name with a value that is long enough to be generated, and that is not itself an assignment. */
const longValue = new RegExp(
  `(?<![A-Za-z0-9_.$\\{-])(?:(-[A-Za-z0-9_.-]{1,100}) {1,3}|([A-Za-z0-9_.-]{1,100})(?:=|["']: {0,3}|: {1,3}| = (?=["'])))["']?` +
    "([A-Za-z0-9+/._@%^~!#-]{20,}={0,2})(?![A-Za-z0-9+/=._@%^~!#(\\[-])",
  "g",
);

/** In text, a value ends before the colon of a drive. */
const absolutePath = /^(\/|\\\\|[A-Za-z](:|$))/;
const symbol = /^[A-Z]{1,5}$/;

/** Approvers must see a path, an option, a variable and a constant. */
const reference = /^(|(~|\.\.?)\/\S*|\/[a-z0-9_.-]+(\/\S*)?|--?[a-z][a-z-]*(=\S*)?|[=.+]+|\$\{?[A-Z_][A-Z0-9_]*\}?)$/;
const constant = /^(true|false|null|none)$/i;

/** A word such as `postgres` also occurs where it is no secret. */
const plainWord = /^([a-z]{1,12}|[A-Z]{1,12})$/;

const codeName = /(command|cmd|script|sql|query|code)s?$/i;

/** Masks the secrets in a function's arguments before they are sent. The CLI and the Python client have the same rules. */
export class Secrets {
  private readonly key: string;
  private readonly variables = new Map<string, string>();

  constructor(key: string, environment: Record<string, string | undefined>) {
    this.key = `approvals-mask:${key}`;
    for (const name of Object.keys(environment).sort()) {
      const value = environment[name]?.trim() ?? "";
      if (value.length < shortestVariable || plainWord.test(value) || this.variables.has(value)) continue;
      if (looksGenerated(name, value) || isSecret(name, value)) this.variables.set(value, name);
    }
  }

  /** Returns a copy of a JSON value. `name` is its key. */
  mask(value: unknown, name = ""): unknown {
    if (Array.isArray(value)) return value.map((item: unknown, index) => this.mask(item, nameOfItem(value, index, name)));
    if (isRecord(value)) {
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [this.maskText(key, false), this.mask(item, key)]));
    }
    if (typeof value !== "string") return value;
    return isSecret(name, value) ? this.marker(name, value) : this.maskText(value, codeName.test(name));
  }

  maskText(text: string, isCode: boolean): string {
    const replace = (found: string, option: string | undefined, key: string, value: string, call: string | undefined) =>
      call || !isSecret(option ?? key, value) ? found : found.slice(0, -value.length) + this.marker(option ?? key, value);
    const replaceGenerated = (found: string, option: string | undefined, key: string, value: string) =>
      isGeneratedSecret(option ?? key, value) ? found.slice(0, -value.length) + this.marker(option ?? key, value) : found;
    const masked = this.maskVariables(text, isCode).replace(namedValue, replace).replace(longValue, replaceGenerated);
    return maskUrlPasswords(masked, (password) => this.marker("secret", password));
  }

  /** Also masks text that looks like a marker, which would otherwise equal the secret that it imitates. */
  private maskVariables(text: string, isCode: boolean): string {
    const isOneValue = !isCode && !/\s/.test(text);
    const patterns = [...this.variables.keys()]
      .filter((secret) => text.includes(secret) && (isOneValue || inertText.test(secret)))
      .sort((one, other) => other.length - one.length)
      .map((secret) => secret.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
    return text.replace(new RegExp([...patterns, marker].join("|"), "g"), (found, index: number) => {
      const isProgram = isCode && /(^|[\n;&|(`])[ \t]*$/.test(text.slice(0, index));
      return isProgram && this.variables.has(found) ? found : this.marker("text", found);
    });
  }

  private marker(name: string, secret: string): string {
    const source = (this.variables.get(secret) ?? name).replace(/^-+/, "");
    const label = source.replace(/[^A-Za-z0-9_.-]/g, "_").slice(-longestName);
    return `[(sensitive):${label}:${hmacSha256(this.key, secret).slice(0, 16)}]`;
  }
}

function isSecret(name: string, value: string): boolean {
  if (isGeneratedSecret(name, value)) return true;
  const isCredential = (credential.test(name) || credentialKey.test(name)) && !lookalike.test(name);
  return isCredential && !reference.test(value) && !constant.test(value) && !isHomonym(name, value);
}

/** PWD is also the working directory, and a token is also a currency such as USDC. */
function isHomonym(name: string, value: string): boolean {
  if (name === "PWD" || name === "OLDPWD") return absolutePath.test(value);
  return /token$/i.test(name) && symbol.test(value);
}

/** A sentence, a URL or a file's name stays visible, even if a part of it is generated. */
function isGeneratedSecret(name: string, value: string): boolean {
  return looksGenerated(name, value) && inertText.test(value) && !fileExtension.test(value);
}

function looksGenerated(name: string, value: string): boolean {
  return hint.test(name.replace(wordBreak, "_")) && generatedRun.test(value) && !reference.test(value);
}

/** In a command line, an option names the next item. */
function nameOfItem(items: unknown[], index: number, name: string): string {
  const previous = items[index - 1];
  if (typeof previous === "string" && /^-[\w.-]+$/.test(previous)) return /^-[a-z]{0,5}[ce]$/.test(previous) ? "script" : previous;
  return index > 0 && codeName.test(name) ? "" : name;
}
