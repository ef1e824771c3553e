// Reports the commits that a CI job ships, as the CLI does.
import type { Approval, CreateApproval, Source } from "./contracts.js";
import { ApprovalsError } from "./errors.js";
import type { Exchange } from "./exchange.js";
import { logLine } from "./log-text.js";
import { areFactsOff, isSet } from "./starters.js";
import { environment } from "./step.js";

/** Returns nothing if Git is missing or fails. */
type Git = (...args: string[]) => string;

const platforms = ["CI", "GITHUB_ACTIONS", "GITLAB_CI", "TF_BUILD", "JENKINS_URL"];

/** The variables with the commit and the ref of a run. */
const refs = [
  ["GITHUB_SHA", "GITHUB_REF"],
  ["CI_COMMIT_SHA", "CI_COMMIT_REF_NAME"],
  ["BUILD_SOURCEVERSION", "BUILD_SOURCEBRANCH"],
  ["GIT_COMMIT", "BRANCH_NAME"],
  ["GIT_COMMIT", "GIT_BRANCH"],
] as const;

/** The options override the settings that change the output. */
const log = [
  "--no-replace-objects", "log", "--max-count=30", "--first-parent", "--no-color", "--no-show-signature", "--encoding=UTF-8", "-z",
  "--format=%H%n%cI%n%s", "HEAD", "--",
];

/** A part of any other URL might be a password. */
const remote = /^([a-z+]+:\/\/([^/?#]*@)?[\w.-]+(:\d+)?\/|(?!.*:\/\/)([^/?#]*@)?[\w.-]+:)[\w.~%+/ -]+([?#][^@]*)?$/i;
const credentials = /(?<=https?:\/\/).*@|(?<=:\/\/)[^@]*:.*@|^[^/]*:[^/]*@|[?#].*/gi;

const longestRepository = 500;
const longestText = 300;
const timeoutMs = 10_000;

/** A refused source never fails a request. */
export async function createWithSource(request: CreateApproval, create: (request: CreateApproval) => Promise<Approval>): Promise<Approval> {
  const needsSource = request.concurrency && !request.source && isReportingJob();
  const source = needsSource ? await read() : undefined;
  try {
    if (source) return await create({ ...request, source });
  } catch (refusal) {
    if (!mayBeCausedBySource(refusal)) throw refusal;
  }
  return create(request);
}

/** Copies the server's warning to the job's log, if it can be read. */
export async function warnIfGoingBack(exchange: Exchange, approval: Approval): Promise<void> {
  const isUnused = ["pending", "approved"].includes(approval.status) && !approval.collectedAt;
  if (!approval.source || !isUnused || !isReportingJob()) return;
  const call = { path: `/api/approvals/${approval.id}/content`, signal: AbortSignal.timeout(timeoutMs) };
  const reply = await exchange.once<{ changes?: { warning?: string | null } | null }>(call).catch(() => undefined);
  const warning = reply?.body?.changes?.warning;
  if (warning) console.error(`Warning: ${logLine(warning)}`);
}

/** Outside CI, a program's own checkout is not what it ships. */
function isReportingJob(): boolean {
  return platforms.some(isSet) && !areFactsOff();
}

function mayBeCausedBySource(refusal: unknown): boolean {
  if (!(refusal instanceof ApprovalsError)) return false;
  const namesSource = Object.keys(refusal.problem?.errors ?? {}).some((name) => name.split(".")[0] === "source");
  return refusal.status === 413 || (refusal.code === "invalid-request" && namesSource);
}

async function read(): Promise<Source | undefined> {
  // Some runtimes cannot read files or start processes.
  const git = await findCheckout().catch(() => undefined);
  if (!git) return undefined;
  const entries = git(...log).split("\0").filter(Boolean).map((entry) => entry.split("\n"));
  const commits = entries.map(([id = "", at = "", subject = ""]) => ({ id, at, subject: lineOf(subject) }));
  if (!commits[0]) return undefined;
  const branch = git("symbolic-ref", "-q", "--short", "HEAD");
  return { repository: repositoryOf(git), ref: lineOf(branch || refOfRun(commits[0].id)), commits };
}

/** Empty if the job has checked out another commit than that of its run. */
function refOfRun(commit: string): string {
  const names = refs.filter(([variable]) => environment(variable) === commit).map(([, variable]) => environment(variable));
  return names.find(Boolean)?.replace(/^(refs\/heads|refs\/tags|origin)\//, "") ?? "";
}

/** The URL of `origin`, or else of the first remote. */
function repositoryOf(git: Git): string | null {
  const remotes = git("config", "--get-regexp", "^remote\\..+\\.url$");
  const url = (/^remote\.origin\.url (.*)/m.exec(remotes) ?? / (.*)/.exec(remotes))?.[1] ?? "";
  const plain = url.replace(credentials, "");
  return remote.test(url) && plain.length <= longestRepository ? plain : null;
}

function lineOf(text: string): string | null {
  const line = text.replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ").trim();
  if (line.length <= longestText) return line || null;
  return `${line.slice(0, longestText - 1).replace(/\p{Cs}$/u, "")}…`;
}

async function findCheckout(): Promise<Git | undefined> {
  const { spawnSync } = (await load("node:child_process")) as typeof import("node:child_process");
  const { existsSync } = (await load("node:fs")) as typeof import("node:fs");
  const path = (await load("node:path")) as typeof import("node:path");
  let folder = process.cwd();
  while (!existsSync(path.join(folder, ".git"))) {
    if (folder === path.dirname(folder)) return undefined;
    folder = path.dirname(folder);
  }
  // A CI job's checkout often belongs to another user. Git reads it only if it is named.
  const location = `--git-dir=${path.join(folder, ".git")}`;
  return (...args) => {
    try {
      const { status, stdout } = spawnSync("git", [location, ...args], { encoding: "utf8", timeout: timeoutMs });
      return status === 0 ? stdout : "";
    } catch {
      // The runtime does not permit child processes.
      return "";
    }
  };
}

/** A variable hides the module from bundlers. */
function load(module: string): Promise<unknown> {
  return import(/* webpackIgnore: true */ /* @vite-ignore */ module);
}
