// Finds the values that an option, a key or a URL's parameter names as a credential.

/** The place of a secret in a text. */
export interface Span {
  start: number;
  end: number;
  name: string;
  /** Nothing runs this part, so a marker can replace any character. */
  isData?: boolean;
}

const shortestPassword = 6;

/** These characters separate no words or commands, end no string, and expand nothing. */
const inertText = /^[A-Za-z0-9+/=._@%^~!#:-]+$/;

const credential = /(pass(word|phrase|wd)?|pwd|secret|token|credentials?|authorization|[_.]ps?w)$/i;
const credentialKey = /(api|private|access|secret|signing|encryption|deploy|ssh|license|master|account)[_-]?key$/i;
const lookalike = /^-*(no|ask|with|use|skip)-|(by|com|ask)pass$|(^-*(delete|remove)|existing)[_-]?secret$/i;

/** In `-psecret`, the rest is the password itself. */
const passwordOption = /^-p(?!ass|wd|rivate)[A-Za-z0-9]*$/;

/** A key such as `TOKEN_PROD` holds a secret if its value looks generated. */
const hint = /(^|_)(pass(word)?|secret|token|key|pat|webhook)($|_(?!(.*_)?id$))/i;

const shortWord = /(?<![a-z])(pass|pwd?|psw|key|cred|auth|pat|hook|dsn|sig|signature|jwt)s?(?![a-z])/i;

/** These words can also end a compound, as in `PGPASSWORD`. */
const longWord = /(passw(or)?d|passphrase|secret|token|credential|authorization|apikey|webhook|oauth)s?(?![a-z])/i;
const wordBreak = /[.-]|(?<=[a-z])(?=[A-Z])/g;

/** A name, and what separates it from its value. */
const label = new RegExp(
  "(?<![A-Za-z0-9_.$\\{-])(?:(?<option>-[A-Za-z0-9_.-]{1,100}) {1,3}|(?<key>[A-Za-z0-9_.-]{1,100})" +
    `(?:=|["']: {0,3}|(?<colon>:) {1,3}| = (?=["'])|(?<=password|passphrase) {1,3}(?=["'])))`,
  "gi",
);
const scheme = "(?:bearer|basic|token) ";

/** The value is not consumed, because it can be a script that has further secrets. */
const quoted = new RegExp(
  String.raw`(["'])(?:${scheme})?(?!${scheme})(?=((?![\s"'\x60$\\{<(\[;&|),])(?:\1(?:\\\1)?\1|(?!\1)[^\n]){1,300})\1)`,
  "diy",
);

const nextKey = String.raw`[\w.\[\]-]{1,80}[=:]`;
const valueStart = String.raw`(["']?(?:${scheme})?)(?!${scheme})(?![$\\{*,;&|<>()\[\]}]|\.[*+])`;

/** An unquoted value ends where a shell would end it, at an escaped line break, or at the next key of a list. */
const character = String.raw`[^\s;&|<>()\[\]}'"\x60\\,]|\\(?![nrt"'\s]|$)|,(?![\s"']|${nextKey}|$)`;

/** Inside quotes or a header, these characters do not end a value. */
const operators = String.raw`[;&|<>()\[\]}]+(?![;&|<>()\[\]}\s"'\\]|${nextKey}|$)`;
const unquoted = new RegExp(`${valueStart}((?:${character})+)`, "diy");
const enclosed = new RegExp(`${valueStart}((?:${character}|${operators})+)`, "diy");

/** In a settings file, operators do not end a value. A line that ends in a bracket or a separator is code. */
const lineStart = /(?<=(^|\n)[ \t]{0,90}(export |- )?)/y;
const settingValue = new RegExp(
  String.raw`()(?=\w\S{0,300}[;&|<>()\[\]}])((?:(?![,;&]${nextKey})[^\s"'\x60\\])+)(?<![,;>()\[\]{}])(?=[ \t]+#|[ \t]*(?:[\r\n]|$))`,
  "dy",
);

/** A value that is long enough to be generated, and that is not itself an assignment. */
const longValue = /(["']?)([A-Za-z0-9+/._@%^~!#-]{20,}={0,2})(?![A-Za-z0-9+/=._@%^~!#:([-])/dy;

const template = /\$[({]|=\$|\{\w+\}|\{\{|`[^`]*`/;
const fileOrUrl = /:|\.[a-z0-9]{1,7}$/;
const generatedRun = /(?=[A-Za-z]{0,19}[0-9])[A-Za-z0-9]{20}/;
const absolutePath = /^(\/|\\\\|[A-Za-z]:)/;
const symbol = /^[A-Z]{1,5}$/;

/** Approvers must see a path, an option, a variable and a constant. */
const reference = /^(|(~|\.\.?)\/\S*|\/[a-z0-9_.-]+(\/\S*)?|--?[a-z][a-z-]*(=\S*)?|[=.+*]+|\$\{?[A-Z_][A-Z0-9_]*\}?)$/;
const constant = /^(true|false|null|none|enabled|disabled)$/i;

/** A word such as `postgres` also occurs where it is no secret. */
const plainWord = /^([a-z]{1,12}|[A-Z]{1,12})$/;

export function* namedSecretsIn(text: string): Generator<Span> {
  let done = 0;
  for (const named of text.matchAll(label)) {
    const { option, key = "", colon } = named.groups ?? {};
    const name = option ?? key;
    if (named.index < done) continue;
    const isParameter = /[?&]/.test(text.charAt(named.index - 1)) && hasWord(name);
    const startsString = /["']/.test(text.charAt(named.index - 1)) && named[0].endsWith("=");
    const anyValue = startsString || name.toLowerCase() === "authorization" ? enclosed : unquoted;
    const at = named.index + named[0].length;
    const isSetting = matchAt([lineStart], text, named.index) && matchAt([settingValue], text, at);
    const patterns = isSetting ? [settingValue] : [quoted, anyValue];
    const found = matchAt(isParameter || namesCredential(name) ? patterns : [longValue], text, at);
    if (!found) continue;
    done = found.index + found[0].length;
    const [, literal, value = ""] = found;
    const [start, end] = found.indices?.[2] ?? [0, 0];
    if (/[([]/.test(text.charAt(end)) || isTemplate(value)) continue;
    const mayBeProse = colon !== undefined && !literal && !isSetting;
    if (mayBeProse && !isInert(value) && !isMixed(value)) continue;
    if (isSecret(name, value) || (isParameter && isSecretVariable(name, value))) yield { start, end, name };
  }
}

export function isInert(text: string): boolean {
  return inertText.test(text);
}

/** True if a shell or a program computes the value. */
export function isTemplate(value: string): boolean {
  return template.test(value);
}

/** True if any whole word of the name is a credential's. */
export function hasWord(name: string): boolean {
  const words = name.replace(wordBreak, "_");
  return namesCredential(name) || shortWord.test(words) || longWord.test(words);
}

/** True if an option, key or argument holds a secret. */
export function isSecret(name: string, value: string): boolean {
  if (isReference(value)) return false;
  return (namesCredential(name) && !isHomonym(name, value)) || isGeneratedSecret(name, value);
}

export function isSecretVariable(name: string, value: string): boolean {
  return hasWord(name) && !isReference(value) && !plainWord.test(value) && !isHomonym(name, value);
}

function matchAt(patterns: RegExp[], text: string, index: number): RegExpExecArray | undefined {
  for (const pattern of patterns) {
    pattern.lastIndex = index;
    const found = pattern.exec(text);
    if (found) return found;
  }
  return undefined;
}

function isReference(value: string): boolean {
  return reference.test(value) || constant.test(value);
}

function namesCredential(name: string): boolean {
  return (credential.test(name) || credentialKey.test(name)) && !lookalike.test(name) && !passwordOption.test(name);
}

/** PWD is also the working directory, and a token is also a currency such as USDC. */
function isHomonym(name: string, value: string): boolean {
  if (name === "PWD" || name === "OLDPWD") return absolutePath.test(value);
  return /token$/i.test(name) && symbol.test(value);
}

/** A sentence, a URL or a file's name stays visible, even if a part of it is generated. */
function isGeneratedSecret(name: string, value: string): boolean {
  return hint.test(name.replace(wordBreak, "_")) && generatedRun.test(value) && isInert(value) && !fileOrUrl.test(value);
}

/** A word with letters and digits is rare in a sentence, and usual in a password. */
function isMixed(word: string): boolean {
  return word.length >= shortestPassword && /[A-Za-z]/.test(word) && /[0-9]/.test(word);
}
