// Copies the package's version into the source, because a browser cannot read package.json.
import { readFileSync, writeFileSync } from "node:fs";

const { version } = JSON.parse(readFileSync("package.json", "utf8"));
const source = readFileSync("src/version.ts", "utf8");
const updated = source.replace(/".*"/, JSON.stringify(version));
if (updated !== source) writeFileSync("src/version.ts", updated);
