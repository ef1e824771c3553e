const unprintable = /(?!\u200c|\u200d)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** CI systems obey commands such as `##vso[task.complete]` anywhere in a line. */
const commandStart = /##(?=[A-Za-z]*\[)/g;

/** Prepares another person's text for a job's log: one line without control characters or CI commands. */
export function logLine(text: string): string {
  return text.replace(unprintable, nameOf).replace(commandStart, "## ");
}

function nameOf(character: string): string {
  return `[U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0")}]`;
}
