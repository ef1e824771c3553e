// The desk: one request beside the queue. Shows requests, asks before a vote, sends the forms, and goes on to the next request after a decision.
import { announce, at, fetchLong, fetchNow, isReviewView, setTitle } from "./page.js";
import { copyChoices, isWritten, morphChildren, texts } from "./morph.js";
import { clearSelection, current, hasSelection, more, next, remaining, renew, select } from "./list.js";

const main = () => document.getElementById("main");
const pane = () => document.getElementById("request");
const slot = () => pane()?.querySelector("[data-slot]");
const after = () => pane()?.querySelector("[data-after]");
const voteForm = () => slot()?.querySelector("form.decide");
const batchForm = () => slot()?.querySelector("form[data-batch]");
const isAtRequest = () => main().classList.contains("at-request");
const slotOf = (page) => page.querySelector("[data-slot]") ?? page;

export const shown = () => slot()?.querySelector("[data-review]");
const isBusy = () => Boolean(pane()?.getAttribute("aria-busy") || document.querySelector("form [aria-busy=true]"));
/** Whether the queue and the request stand side by side. */
export const isWide = () => matchMedia("(min-width: 60rem)").matches;
const isPaneVisible = () => isWide() || isAtRequest();
const listSwitch = () => document.querySelector("[data-collapse]");
const isCollapsed = () => Boolean(isWide() && listSwitch()?.checked && shown());
const isQueueVisible = () => (isWide() ? !isCollapsed() : !isAtRequest());
/** The link to the list from which the request was opened. Such a page has no queue. */
const origin = () => document.querySelector("[data-origin]");

export function expandList() {
  if (isCollapsed()) listSwitch().click();
}

/** Returns to the list from which the request was opened, unless that would lose text that the user has typed. */
export function leave() {
  if (!origin() || isBusy() || isWritten(slot()) || document.querySelector("dialog[open], details.menu[open]")) return false;
  origin().click();
  return true;
}

/** Texts that the person typed and did not send, by form and field. They return with their form. */
const drafts = new Map();
/** The form for a vote has the address of the verdict when the page was opened with the question. */
const keyOf = (field) => `${field.form?.getAttribute("action").replace(/(decide|approve|reject)$/, "vote")} ${field.name}`;

function keepDrafts(node) {
  for (const field of texts(node)) {
    if (field.value !== field.defaultValue) drafts.set(keyOf(field), field.value);
    else if (!field.value) drafts.delete(keyOf(field));
  }
}

function returnDrafts(node) {
  for (const field of texts(node)) if (!field.value && drafts.has(keyOf(field))) field.value = drafts.get(keyOf(field));
}

function forgetDrafts(form) {
  for (const field of texts(form)) drafts.delete(keyOf(field));
  // The checkboxes of the list belong to the bulk form. The selection stays until the bulk decision is confirmed.
  if (!form.matches("[data-bulk]")) form.reset();
  if (form.matches("[data-batch]")) clearSelection();
}

/** The newest request for the pane. On a slow network an older one may be answered later, and its answer must not replace the newer one. */
let newest = null;

async function load(url, init) {
  const request = (newest = {});
  pane().setAttribute("aria-busy", "true");
  try {
    const part = await fetchLong(url, init, () => newest === request);
    return newest === request ? part : null;
  } finally {
    if (newest === request) pane().removeAttribute("aria-busy");
  }
}

function show({ main: fresh, title }) {
  // Fragments for the review view do not repeat its content.
  if (isReviewView) return morphChildren(slot(), slotOf(fresh));
  keepDrafts(slot());
  slot().replaceChildren(...slotOf(fresh).childNodes);
  returnDrafts(slot());
  main().classList.add("at-request");
  setTitle(title);
  scrollTo(0, 0);
  document.dispatchEvent(new CustomEvent("part:shown"));
}

/** Whether the request stands there as its address shows it, without the result or the question of another one. */
const isShown = (url) => shown() && new URL(url, location.href).pathname.endsWith("/" + shown().dataset.review) && !slot().querySelector("[data-result], .bar-buttons [data-bar]");

/**
 * Shows the request at an address. Back leads to the queue, however many requests were read since.
 * @param isRead False when the person only passes by, and goes on in the queue.
 */
export async function open(url, { isRead = true, isBack = false } = {}) {
  if (isShown(url)) {
    // It is kept up to date, so it need not be read again.
    cancelLoad();
    main().classList.add("at-request");
    scrollTo(0, 0);
  } else {
    const part = await load(url);
    if (!part) return;
    show(part);
  }
  if (!isBack && location.href !== new URL(url, location.href).href) {
    if (history.state?.over) history.replaceState({ over: true }, "", url);
    else history.pushState({ over: true }, "", url);
  }
  const card = document.getElementById("c-" + shown()?.dataset.review);
  select(card, { isFocused: !isRead });
  if (isRead) focusHeading();
  clearNotifications();
}

function focusHeading() {
  const heading = slot().querySelector("h1");
  if (!heading) return;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
}

/** What was about to be shown in the pane is not wanted any more. */
function cancelLoad() {
  newest = null;
  pane().removeAttribute("aria-busy");
}

function showQueue() {
  cancelLoad();
  main().classList.remove("at-request");
  setTitle(document.querySelector("#queue :is(h1, h2)")?.firstChild.textContent.trim() + " · Approvals");
  if (current() && !isWide()) current().scrollIntoView({ block: "center" });
}

/** Shows a request beside the queue when the pane is empty, or when the user has left the bulk confirmation. */
async function fill() {
  const isFree = slot().querySelector(":scope > :is(.empty-state, [data-checklist])") || (batchForm() && !isAtRequest());
  const card = isFree && isWide() && ((batchForm() && current()) || next());
  const part = card && (await load(card.querySelector("[data-title]").href));
  if (!part) return;
  show(part);
  showQueue();
  select(card);
}

let clearing = null;

/** Who has a request before them has read what told them of it. */
async function clearNotifications() {
  const badge = document.getElementById("unread");
  const id = shown()?.dataset.review;
  if (!id || !badge || badge.hidden || !isAtRequest()) return;
  const token = document.querySelector("[name=__RequestVerificationToken]").value;
  const call = (clearing = {});
  // In the background, because a page that stands open sends this every minute, and must not keep its session from becoming idle.
  const init = { method: "POST", headers: { "X-Background": "1" }, body: new URLSearchParams({ __RequestVerificationToken: token }) };
  const answer = await fetch(at(`/approvals/${id}/read`), init).catch(() => null);
  const detail = answer?.ok && (await answer.json());
  if (detail) document.querySelector(`#c-${id} .card-unread`)?.remove();
  if (detail && clearing === call) document.dispatchEvent(new CustomEvent("unread:counted", { detail }));
}

/** Asks about what the user sees as chosen: the selected rows, or else the current request. Returns false when there is nothing to ask about. */
export function askAboutTarget(verdict) {
  if (!pane()) return false;
  if (hasSelection() && isQueueVisible()) document.querySelector(`[data-bulk] [value=${verdict}]`).click();
  // While the next request loads, the page still shows the one before.
  else if (isBusy()) return true;
  else if (isPaneVisible()) return ask(verdict);
  else if (current()) {
    const { id } = current().dataset;
    open(current().querySelector("[data-title]").href).then(() => shown()?.dataset.review === id && ask(verdict));
  } else return false;
  return true;
}

/** Asks for the confirmation of a vote. The question takes the place of the buttons, so nothing covers what the vote is about. */
function ask(verdict) {
  const form = voteForm();
  if (!form || (verdict !== "nothing" && isBusy())) return false;
  if (!form.querySelector(`[data-step=${verdict}]`)) {
    // The page was opened with another question.
    openBar(at(`/approvals/${form.dataset.of}${verdict === "nothing" ? "" : "/" + verdict}`));
    return true;
  }
  const comment = form.elements.comment;
  comment.required = verdict === "reject" || "required" in comment.dataset;
  if (/^(approve|allow)$/.test(verdict) && !form.checkValidity()) {
    form.reportValidity();
    return true;
  }
  form.dataset.asks = verdict;
  comment.placeholder = verdict === "approve" && !comment.required ? "Comment (optional)" : comment.labels[0].textContent;
  if (verdict === "reject" && !comment.value.trim()) comment.focus({ preventScroll: true });
  else if (verdict === "nothing") form.querySelector("[data-ask=approve], [data-ask=reject]").focus({ preventScroll: true });
  else form.querySelector(`[data-step=${verdict}] [data-confirm]`).focus({ preventScroll: true });
  return true;
}

/** Confirms the vote or the bulk decision that is asked for, unless the question is hidden or about to be replaced. */
export function confirm() {
  const form = voteForm() ?? batchForm();
  if (!form || !isPaneVisible() || isBusy()) return false;
  const button = form.querySelector(form === batchForm() ? "button[type=submit]" : `[data-step="${form.dataset.asks}"] [data-confirm]`);
  if (button) form.requestSubmit(button);
  return Boolean(button);
}

/** Leaves the question. Returns false when there is none. */
export function stepBack() {
  const back = slot()?.querySelector(".bar-buttons [data-bar]") ?? (isPaneVisible() && batchForm()?.querySelector("[data-back]"));
  if (back) back.click();
  else if (!voteForm() || voteForm().dataset.asks === "nothing") return false;
  else ask("nothing");
  return true;
}

/** Shows another form in the decision bar, such as that for a cancellation. The rest of the request stays as it is. */
async function openBar(url) {
  const part = await load(url);
  const [bar, fresh] = [slot().querySelector("#decision"), part?.main.querySelector("#decision")];
  if (!part) return;
  if (!bar || !fresh) return show(part);
  keepDrafts(bar);
  bar.replaceWith(fresh);
  returnDrafts(fresh);
  copyChoices(bar, fresh);
  (fresh.querySelector("[autofocus]") ?? fresh.querySelector("[data-ask], summary"))?.focus({ preventScroll: true });
}

async function send(form, submitter) {
  const button = submitter ?? form.querySelector("button");
  if (button.getAttribute("aria-busy") === "true") return;
  const body = new URLSearchParams(new FormData(form, submitter));
  const url = submitter?.hasAttribute("formaction") ? submitter.formAction : form.action;
  const asked = form.dataset.asks;
  // Who has left a form does not want what it asks for, so it is not sent again.
  const isWanted = () => form.isConnected && form.dataset.asks === asked;
  const wasAtRequest = isAtRequest();
  const hasLeft = () => wasAtRequest && !isAtRequest();
  button.setAttribute("aria-busy", "true");
  try {
    let part = await fetchLong(url, { method: "POST", body }, isWanted);
    while (part?.main.querySelector("[data-sign-in-again]")) {
      const { askInDialog } = await import("./sign-in-again.js");
      if (!(await askInDialog(part.main, () => isWanted() && !hasLeft()))) return;
      part = await fetchLong(url, { method: "POST", body }, isWanted);
    }
    if (!part) {
      announce("The server didn't respond, so the outcome is unknown. Check the request before you try again.");
      document.dispatchEvent(new CustomEvent("approval:stale"));
    } else if (!isWanted() || hasLeft()) tell(form, part);
    else await settle(form, part, hasLeft);
  } finally {
    button.removeAttribute("aria-busy");
  }
}

/** Tells the result to a person who went on before the answer came. */
function tell(form, { main: page, status }) {
  if (status < 400) forgetDrafts(form);
  const said = page.querySelector(status === 401 ? "h1" : "[data-result] p, .notice p, .error h1");
  if (said) announce(said.textContent);
  document.dispatchEvent(new CustomEvent("approval:stale"));
}

async function settle(form, part, hasLeft) {
  const { main: page, status } = part;
  // The server often refuses a form because the approval has changed, so everything on the page is read again.
  if (status >= 400) document.dispatchEvent(new CustomEvent("approval:stale"));
  if (status === 401 || page.querySelector(".error")) return announce(page.querySelector("h1").textContent + ". " + page.querySelector("h1 + p").textContent);
  // The sent form is reset, because the page keeps changed text as an unsent draft. So is one that cannot be sent any more, because the server returns its text.
  if (status < 400 || (form.matches("[data-vote]") && !page.querySelector("form.decide"))) forgetDrafts(form);
  const id = page.querySelector("[data-review]")?.dataset.review;
  // The review view has no queue, so the request page shows the result of a vote and links to the next request.
  if (form.matches("[data-vote]") && status < 400) return isReviewView ? location.assign(part.url) : goOn(id, part, hasLeft);
  if (page.querySelector("form[data-batch]")) return showBatch(part);
  if (form.closest("[data-after]")) {
    // The vote was taken back, so the request waits again.
    after().replaceChildren();
    decided.delete(id);
    show(part);
    if (!origin()) history.replaceState(history.state, "", at("/approvals/" + id));
    select(document.getElementById("c-" + id));
    focusHeading();
  } else if (!id) {
    show(part);
    if (page.querySelector("#queue")) morphChildren(document.getElementById("queue"), page.querySelector("#queue"));
  } else morphChildren(slot(), slotOf(page));
  const vote = voteForm();
  if (vote && status >= 400) vote.dataset.asks = page.querySelector("form.decide")?.dataset.asks ?? "nothing";
  slot().querySelector("[aria-invalid=true]")?.focus();
  document.dispatchEvent(new CustomEvent("part:shown"));
  const said = page.querySelector("[data-result] p");
  if (said) announce(said.textContent);
  document.dispatchEvent(new CustomEvent("approval:moved", { detail: { id } }));
}

/** Shows the bulk confirmation. It gets an entry in the browser history, so that Back returns to the list and its selection. */
function showBatch(part) {
  cancelLoad();
  show(part);
  if (!history.state?.over) history.pushState({ over: true }, "");
  const reason = slot().querySelector("[autofocus]");
  if (reason) reason.focus();
  else focusHeading();
}

/** The requests that the person decided since the page was opened. */
const decided = new Set();

/** After a vote: the next request, with the result of the vote above it. Who goes to the queue meanwhile stays there. */
async function goOn(id, part, hasLeft) {
  const result = part.main.querySelector("[data-result]");
  part.main.querySelector("[data-review] .next")?.remove();
  decided.add(id);
  document.dispatchEvent(new CustomEvent("approval:voted"));
  const renewed = renew(id)?.catch(() => {});
  const card = next(id) ?? (await more().catch(() => {})) ?? next(id);
  if (card && !hasLeft()) await open(card.querySelector("[data-title]").href);
  // The pane still has the form that was sent, and the person may come back to it.
  if (hasLeft()) morphChildren(slot(), slotOf(part.main));
  else if (!card) {
    show(part);
    slot().querySelector("[data-result]")?.remove();
    focusHeading();
  }
  if (card) result?.removeAttribute("data-stated");
  if (result) after().replaceChildren(result);
  await renewed;
  tally();
}

function tally() {
  const place = after()?.querySelector("[data-tally]");
  const list = document.querySelector("[data-list]");
  if (!place || !list) return;
  const { later } = list.dataset;
  place.textContent = `${decided.size} of ${decided.size + remaining(decided) + Number(later ?? 0)}${later ? "" : "+"} done`;
}

/** Reads the result of the last vote again when its request has changed. The vote may have become final, or have been undone. */
export async function renewResult({ moved, everything }) {
  const result = after()?.querySelector("[data-result][data-done]");
  const id = result?.dataset.result;
  if (!result || !(everything || moved.get(id)?.version > Number(result.dataset.version))) return;
  const { main: page } = await fetchNow(at(`/approvals/${id}?done=${result.dataset.done}`));
  // If the person is retracting the vote on this page, the response to that form updates the result.
  if (!result.isConnected || result.querySelector("[aria-busy=true]")) return;
  if (!page.querySelector("[data-result]")) {
    after().replaceChildren();
    decided.delete(id);
  } else if (!page.querySelector(`form[action$="/retract"]`)) result.querySelector("form")?.remove();
}

export function undo() {
  const button = document.querySelector("[data-undo]");
  button?.click();
  return Boolean(button);
}

const isRequest = (link) => /^\/approvals\/[0-9a-f-]{36}$/.test(link.pathname.slice(at("").length)) && link.origin === location.origin;

export function wire() {
  if (!pane()) return;
  document.addEventListener("click", (event) => {
    if (event.defaultPrevented || event.button || event.metaKey || event.ctrlKey || event.shiftKey) return;
    const target = event.target.closest("a, button");
    if (!target?.closest("#main")) return;
    const { ask: verdict } = target.dataset;
    // The second press of a double click lands on the button that has just taken the place of the first one. On a touch screen that is "Back".
    const isDouble = event.detail > 1 && event.pointerType !== "touch";
    if (target.matches("[data-confirm]") && isDouble) event.preventDefault();
    else if (verdict) {
      event.preventDefault();
      if (!isDouble) ask(verdict);
    } else if (target.matches("[data-retry]") && pane().contains(target)) {
      event.preventDefault();
      load(target.href).then((part) => part && morphChildren(slot(), slotOf(part.main)));
    } else if (target.matches("[data-bar]")) {
      event.preventDefault();
      openBar(target.href);
    } else if (target.matches("[data-back]")) {
      event.preventDefault();
      // Where the queue is in sight anyway, the request of which the person came takes the place again.
      const card = isWide() && (current() ?? next());
      if (card) open(card.querySelector("[data-title]").href, { isRead: false });
      else if (history.state?.over) history.back();
      else {
        history.replaceState(null, "", document.querySelector("[data-address]")?.dataset.address ?? at("/"));
        showQueue();
      }
    } else if (target.matches("a") && !target.target && isRequest(target) && !isReviewView && !origin()) {
      event.preventDefault();
      open(target.href);
    }
  });
  document.addEventListener("submit", (event) => {
    const { target: form, submitter } = event;
    if (form.matches("[data-kept]")) return event.preventDefault();
    if (!form.matches("[data-vote], [data-submit], [data-bulk]") || submitter?.matches("[data-changes]")) return;
    event.preventDefault();
    if (form.matches("[data-vote]")) {
      // Enter in a field presses the first button of the form, also when the question has taken its place.
      if (!submitter?.matches("[data-confirm]")) return form.dataset.asks === "nothing" ? ask("approve") : undefined;
      const comment = form.elements.comment;
      if (form.dataset.asks === "reject" && !comment.value.trim()) return comment.focus(), comment.reportValidity();
    }
    send(form, submitter);
  });
  document.addEventListener("change", ({ target }) => {
    if (target !== listSwitch()) return;
    document.cookie = `approvals-list=hidden; path=${at("/")}; samesite=lax; max-age=${target.checked ? 365 * 86400 : 0}`;
  });
  addEventListener("popstate", () => {
    if (!location.pathname.slice(at("").length).startsWith("/approvals/")) {
      showQueue();
      fill();
    } else if (location.pathname.includes(shown()?.dataset.review)) main().classList.add("at-request");
    else open(location.href, { isBack: true });
  });
  document.addEventListener("unread:told", clearNotifications);
  document.addEventListener("part:shown", fill);
}
