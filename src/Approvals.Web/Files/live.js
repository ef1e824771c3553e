// Updates the page while it is open: the stream says which approvals changed, and the server renders them.
import { alertSetting, announce, at, fetchNow, pause, setTitle } from "./page.js";
import { renewResult, stepBack } from "./desk.js";
import { renewList, waitingCount } from "./list.js";
import { morphChildren } from "./morph.js";
import { setClock } from "./times.js";

/** In ms. The server sends its position every 15 s, so a connection without a message for 40 s is lost. */
const silence = 40000;

const root = document.documentElement;
/** The page shows every event up to this position of the journal, or is about to read it. A cursor is a position that the server can check. */
let position = root.dataset.cursor ?? root.dataset.position;
let socket = null;
let heard = 0;
let wait = 250;
let retry;

export function start() {
  if (!document.querySelector(".top")) return;
  connect();
  showUnread();
  showAnnouncements();
  // After "back", or after the browser discarded the tab, the page may be an old copy, so everything is read again.
  if (performance.getEntriesByType("navigation")[0]?.type === "back_forward" || document.wasDiscarded) {
    catchUp();
    renewRestored();
  }
  // Browsers do not keep a page with an open socket in their back/forward cache.
  addEventListener("pagehide", drop);
  addEventListener("pageshow", (event) => event.persisted && comeBack());
  addEventListener("pageshow", (event) => event.persisted && renewRestored());
  addEventListener("online", comeBack);
  addEventListener("offline", () => mark(true, 0));
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) return;
    if (!socket || Date.now() - heard > 20000) comeBack();
    else showUnread();
  });
  document.addEventListener("approval:stale", catchUp);
  document.addEventListener("approval:moved", showWaiting);
  document.addEventListener("approval:voted", showWaiting);
  document.addEventListener("list:renewed", showWaiting);
  document.addEventListener("part:shown", recheck);
  document.addEventListener("part:shown", () => waitingCount() === null || showWaiting());
  document.addEventListener("unread:counted", ({ detail }) => showCount(detail));
  // The signal for a new notification can be lost between nodes, so the number of unread notifications is also read every minute.
  setInterval(() => document.hidden || showUnread(), 60000);
  setInterval(() => document.hidden || showAnnouncements(), 60000);
  setInterval(check, 5000);
}

function comeBack() {
  wait = 250;
  connect();
  catchUp();
  showUnread();
}

let checked = Date.now();
let caughtUp = 0;

function check() {
  const now = Date.now();
  const slept = now - checked > 20000 && !document.hidden;
  checked = now;
  if (slept) comeBack();
  else if (socket && now - heard > (socket.readyState === WebSocket.CONNECTING ? 10000 : silence)) lose();
  // The server applies an approved change within seconds.
  else if (document.querySelector("main [data-applying]") && !document.hidden) catchUp();
  // Without a stream everything on the page is read again, at most every 15 s. So is the cluster page, because a node can fail while no approval changes.
  // An approval that has not started can expire or be superseded without an event in the stream.
  else if ((!root.dataset.live || document.querySelector("main :is([data-renews=often], [data-unstarted])")) && !document.hidden && now - caughtUp > 15000) catchUp();
  // The stream omits the requests that the user cannot read, but the overview of deployments shows them.
  else if (document.querySelector("main [data-polls]") && !document.hidden && now - caughtUp > 4000) catchUp();
}

function connect() {
  drop();
  const url = new URL(at("/api/stream"), location.href);
  url.protocol = location.protocol === "https:" ? "wss:" : "ws:";
  if (position) url.searchParams.set("since", position);
  socket = new WebSocket(url);
  heard = Date.now();
  socket.onmessage = ({ data }) => {
    heard = Date.now();
    hear(JSON.parse(data));
  };
  socket.onclose = lose;
}

function drop() {
  clearTimeout(retry);
  delete root.dataset.live;
  if (!socket) return;
  socket.onmessage = socket.onclose = null;
  socket.close();
  socket = null;
}

function lose() {
  drop();
  mark(true);
  // The delay is random, because otherwise all clients would connect to a restarted node at the same moment.
  retry = setTimeout(connect, wait * (0.5 + Math.random()));
  wait = Math.min(wait * 2, 15000);
}

/** Changes that the page does not show yet, by id of the approval: its newest version and the types of its new events. */
let moved = new Map();
let everything = false;
let told = false;
let busy = false;
/** The newest version by id, for the 2000 approvals that changed last. */
const newest = new Map();

function hear(message) {
  if (message.position !== undefined) position = message.cursor ?? message.position;
  if (!root.dataset.live) {
    root.dataset.live = "on";
    wait = 250;
    mark(false);
    // The stream does not repeat the notifications that came before it began.
    told = true;
    run();
  }
  if (message.type === "reset") catchUp();
  else if (message.type === "notification") {
    told = true;
    run();
  } else if (message.id) {
    const types = [...(moved.get(message.id)?.types ?? []), ...(message.types ?? [message.type])];
    moved.set(message.id, { version: message.version, types });
    if (newest.size > 2000) newest.delete(newest.keys().next().value);
    newest.set(message.id, message.version);
    run();
    if (localStorage.getItem(alertSetting)) import("./alerts.js").then((alerts) => alerts.onChange(message.id, types));
  }
}

/** New content may be older than a change that arrived while the content was loading. Such content is read again. */
function recheck() {
  for (const { dataset } of document.querySelectorAll("main [data-version]")) {
    const id = dataset.id ?? dataset.review ?? dataset.of;
    if (newest.get(id) > Number(dataset.version)) moved.set(id, { version: newest.get(id), types: [] });
  }
  if (moved.size) run();
}

export function catchUp() {
  everything = true;
  caughtUp = Date.now();
  run();
}

/** Runs one update at a time, so that older content never replaces newer content. Changes that arrive meanwhile are in the next update. */
async function run() {
  if (busy) return;
  busy = true;
  for (let trouble = 0; moved.size || everything || told; ) {
    await pause(30);
    const news = { moved, everything, told };
    [moved, everything, told] = [new Map(), false, false];
    try {
      const closesStage = ({ types }) => ["decided", "stage-opened", "held"].some((type) => types.includes(type));
      if (news.told || [...news.moved.values()].some(closesStage)) showUnread();
      showWaiting();
      await Promise.all([renewReview(news), renewBatch(news), renewList(news), renewResult(news), renewWhole(news)]);
      trouble = 0;
    } catch {
      // The stream does not repeat these changes, so everything is read again until that succeeds.
      everything = true;
      trouble = Math.min((trouble || 250) * 2, 15000);
      await pause(trouble);
    }
  }
  busy = false;
}

async function renewReview({ moved, everything }) {
  const shown = document.querySelector("[data-review]");
  if (!shown) return;
  const id = shown.dataset.review;
  if (!everything && !(moved.get(id)?.version > Number(shown.dataset.version))) return;
  // Below the request may stand another form than that for a vote, which has an address of its own.
  const { main } = await fetchNow(shown.querySelector("[data-at]")?.dataset.at ?? at("/approvals/" + id));
  const fresh = main.querySelector("[data-review]");
  // The answer to a form that is being sent shows what has changed, and must find its form.
  if (shown.querySelector("form [aria-busy=true]")) return;
  // Meanwhile the page may show another approval or a newer version.
  if (!shown.isConnected || shown.dataset.review !== id || Number(fresh?.dataset.version) < Number(shown.dataset.version)) return;
  // The message after an action stays until the approval changes.
  const hasStarted = shown.querySelector("[data-unstarted]") && fresh?.querySelector("[data-started]");
  const [hold, freshHold] = [shown, fresh].map((review) => review?.querySelector("[data-hold], [data-order]")?.textContent);
  const isUnchanged = fresh?.dataset.version === shown.dataset.version && !hasStarted && hold === freshHold;
  if (isUnchanged && shown.querySelector("[data-result]")) return;
  const [fixed, freshFixed] = [shown, fresh].map((review) => review?.querySelector("[name=fixed]")?.value);
  const [seen, notices] = [shown, fresh].map((review) => review?.querySelector("[name=notices]")?.value.split(" ") ?? []);
  const { status, revision } = shown.dataset;
  const before = shown.querySelector(".consequence")?.textContent;
  morphChildren(shown.closest("[data-slot]"), main.querySelector("[data-slot]") ?? main);
  if (!fresh) return;
  const vote = document.querySelector("form.decide");
  const isAsked = vote && vote.dataset.asks !== "nothing";
  if (fresh.dataset.status !== status) announce(fresh.querySelector("[data-decided]")?.textContent ?? "");
  else if (fresh.dataset.revision !== revision && isAsked) {
    // Another stage has opened, so this is another question than the one that the person was about to answer.
    announce("The next stage has opened. " + vote.querySelector(".consequence").textContent);
    stepBack();
  } else if (fixed !== freshFixed && isAsked) {
    announce("The values to approve have changed.");
    stepBack();
  } else if (isAsked && vote.dataset.asks !== "reject" && notices.some((key) => key && !seen.includes(key))) {
    announce("There is new information about this request. Read it, and try again.");
    stepBack();
  } else if (isAsked && vote.querySelector(".consequence").textContent !== before) announce(vote.querySelector(`[data-step=${vote.dataset.asks}] .consequence`).textContent);
}

/** Removes what is no longer possible from the question about several requests. */
async function renewBatch({ moved, everything }) {
  const form = document.querySelector("form[data-batch]");
  const button = form?.querySelector("button[type=submit]");
  if (!button || !(everything || form.dataset.of.split(" ").some((id) => moved.has(id)))) return;
  const { main } = await fetchNow(form.action, { method: "POST", body: asking(form) });
  if (!form.isConnected || button.getAttribute("aria-busy") === "true") return;
  const seen = form.elements.notices?.value;
  morphChildren(form.closest("[data-slot]"), main.querySelector("[data-slot]") ?? main);
  // A notice that an update adds may be out of view, so the server must still hold that request's approval.
  if (form.elements.notices && seen !== undefined) form.elements.notices.value = seen;
  const banner = main.querySelector(".notice");
  if (banner) announce(banner.textContent);
}

function asking(form) {
  const body = new URLSearchParams(new FormData(form));
  body.delete("confirmed");
  return body;
}

let renewed = 0;
let later = null;

/**
 * Reads a page again as a whole: the notifications when they change, and the cluster page at most every 5 s, because its figures change too often to
 * follow each change.
 */
async function renewWhole({ moved, everything, told }) {
  const page = document.querySelector("main [data-renews]");
  if (!page) return;
  const often = page.dataset.renews === "often";
  if (often && !everything && moved.size) later ??= setTimeout(catchUp, 5000 - Math.min(5000, Date.now() - renewed));
  if (!(everything || (!often && ((told && page.dataset.renews === "told") || (moved.size && page.dataset.renews === "own") || [...moved.keys()].some((id) => document.querySelector(`main [data-of="${id}"]`)))))) return;
  later = null;
  renewed = Date.now();
  const { main } = await fetchNow(location.href);
  if (page.isConnected) morphChildren(document.getElementById("main"), main);
}

/** Reads a page again after Back, unless it updates itself or is the response to a form. This also updates the freeze banner. */
async function renewRestored() {
  const shown = document.getElementById("main");
  if (!shown.matches("[data-get]") || shown.querySelector("[data-renews], [data-list], [data-slot]")) return;
  try {
    const { main } = await fetchNow(location.href);
    // A page that is a form keeps the version on which its values are based, so that the server can detect a conflict.
    if (!shown.querySelector("form.form")) morphChildren(shown, main);
  } catch {
    announce("This page may be out of date. Reload it.");
  }
}

let counted = 0;
let counting = false;

/**
 * Shows the number of unread notifications, at most every 2 s, because one event of a large group reaches thousands of pages. The answer also tells the
 * time.
 */
async function showUnread() {
  if (counting) return;
  counting = true;
  await pause(Math.max(0, counted + 2000 - Date.now()));
  [counted, counting] = [Date.now(), false];
  const answer = await fetch(at("/api/notifications/count")).catch(() => null);
  if (answer) setClock(answer);
  if (!answer?.ok) return;
  showCount(await answer.json());
  document.dispatchEvent(new CustomEvent("unread:told"));
}

let waitingCounted = 0;
let isCountingWaiting = false;

/** Shows the number of requests that wait for the user's vote. Unless the list has all of them, asks the server, at most every 2 s. */
async function showWaiting() {
  if (!document.getElementById("waiting")) return;
  if (waitingCount() !== null) return showWaitingCount(waitingCount());
  if (isCountingWaiting) return;
  isCountingWaiting = true;
  await pause(Math.max(0, waitingCounted + 2000 - Date.now()));
  [waitingCounted, isCountingWaiting] = [Date.now(), false];
  const answer = await fetch(at("/waiting"), { headers: { "X-Fragment": "1", "X-Background": "1" } }).catch(() => null);
  if (!answer?.ok) return;
  const count = Number(await answer.text());
  showWaitingCount(waitingCount() ?? count);
}

function showWaitingCount(count) {
  const badge = document.getElementById("waiting");
  const text = count > 99 ? "99+" : count ? String(count) : "";
  badge.hidden = !text;
  badge.querySelector("[data-waiting]").textContent = text;
  setTitle(null, text);
  const heading = document.querySelector("[data-count=waiting]");
  if (heading) heading.textContent = text || "0";
}

let unreadNotifications = 0;
let unreadAnnouncements = 0;

/** Announcements of policy changes are not about a request, so the API does not count them. */
async function showAnnouncements() {
  const headers = { "X-Fragment": "1", "X-Background": "1" };
  const answer = await fetch(at("/notifications/policy-changes/count"), { headers }).catch(() => null);
  const count = answer?.ok ? Number(await answer.text().catch(() => NaN)) : NaN;
  if (Number.isNaN(count) || count === unreadAnnouncements) return;
  unreadAnnouncements = count;
  showCount({ unread: unreadNotifications });
}

function showCount(counts) {
  unreadNotifications = counts.unread;
  const unread = unreadNotifications + unreadAnnouncements;
  const badge = document.getElementById("unread");
  badge.hidden = !unread;
  badge.querySelector("[data-unread]").textContent = unread > 99 ? "99+" : unread;
}

function mark(isDown, after = 2000) {
  clearTimeout(mark.timer);
  const note = document.querySelector("[data-offline]");
  // A short interruption is not shown.
  if (isDown) mark.timer = setTimeout(() => (note.hidden = false), after);
  else note.hidden = true;
}
