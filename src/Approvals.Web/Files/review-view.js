// The review view: filters the index, moves between its entries, folds sections and links to lines.
import { announce } from "./page.js";

const view = document.getElementById("review-view");
const find = (selector) => view.querySelector(selector);
const all = (selector) => [...view.querySelectorAll(selector)];
const entries = () => all(".review-entries li:not([hidden]) > a");
const targetOf = ({ hash }) => document.getElementById(hash.slice(1));
const selectedLine = () => targetOf(location)?.closest(".review-lines :is(p, tr)");
const toolsBottom = () => find(".review-tools").getBoundingClientRect().bottom;

function filter(text) {
  const wanted = text.trim().toLowerCase();
  for (const item of all(".review-entries li")) item.hidden = !item.textContent.toLowerCase().includes(wanted);
  find("[data-matches]").textContent = entries().length;
  find("[data-filtered]").hidden = !wanted && !find("[data-filtered] a");
}

function isOnScreen(element) {
  const box = element?.getBoundingClientRect();
  return Boolean(box) && box.bottom > toolsBottom() && box.top < innerHeight;
}

/** The entry that the user chose or, after they have scrolled away from it, the entry of the section at the top of the screen. */
function currentEntry() {
  const chosen = entries().find((entry) => entry.ariaCurrent && isOnScreen(targetOf(entry)));
  if (chosen) return chosen;
  const section = all(".review-block").find(isOnScreen);
  // At the start of the view no entry is current, so that Next leads to the first warning.
  if (!section || find(".review-content").getBoundingClientRect().top > 0) return undefined;
  return entries().findLast((entry) => targetOf(entry) === section);
}

function move(by) {
  const listed = entries();
  const index = listed.indexOf(currentEntry()) + by;
  listed[Math.max(0, Math.min(index, listed.length - 1))]?.click();
}

function markEntry(entry) {
  if (entry?.ariaCurrent) return;
  find(".review-entries [aria-current]")?.removeAttribute("aria-current");
  if (!entry) return;
  entry.ariaCurrent = "location";
  // scrollIntoView would also scroll the page back to the index on a phone.
  const list = find(".review-entries");
  if (entry.offsetTop < list.scrollTop || entry.offsetTop + entry.offsetHeight > list.scrollTop + list.clientHeight) {
    list.scrollTop = entry.offsetTop - list.clientHeight / 2;
  }
}

/** Goes to a place without a history entry, so that Back returns to the request page. */
function goTo(link) {
  const section = targetOf(link).closest("details");
  if (section) section.open = true;
  const { scrollX, scrollY } = window;
  if (link.closest(".review-entries")) markEntry(link);
  location.replace(link.hash);
  // A click on a line number selects the line where it is.
  if (link.closest(".review-lines")) scrollTo(scrollX, scrollY);
}

function showSelection() {
  if (!find("[data-line-tools]")) return;
  find("[data-line-tools]").hidden = !selectedLine();
  find("[data-line=comment]").hidden = !document.getElementById("comment-text");
  if (find(".review-entries [aria-current]")?.hash !== location.hash) markEntry(entries().find(({ hash }) => hash === location.hash));
}

function urlOf(line) {
  const query = view.dataset.pages === "1" ? "" : "?at=" + line.id;
  return `${location.origin}${location.pathname}${query}#${line.id}`;
}

function comment() {
  const line = selectedLine();
  const field = document.getElementById("comment-text");
  if (!line || !field) return;
  const number = [...line.querySelectorAll("a, i")].findLast((part) => part.textContent)?.textContent;
  // The name comes from the requester, so only characters without a meaning in Markdown are copied into the user's comment.
  const name = line.closest("details")?.querySelector("[data-name]").textContent.match(/^[\w./-]+/)?.[0];
  const label = [name && `\`${name}\``, "line", number].filter(Boolean).join(" ");
  field.value += `${field.value ? "\n" : ""}[${label}](${urlOf(line)}): `;
  document.getElementById("comment-switch").checked = true;
  field.focus();
}

async function copyLink() {
  // Browsers offer the clipboard only on secure origins.
  if (!navigator.clipboard) return announce("Copy the link from the address bar.");
  await navigator.clipboard.writeText(urlOf(selectedLine()));
  announce("Link copied");
}

function fold(isOpen) {
  for (const section of all("details")) section.open = isOpen;
  countFolded();
  find(`[data-fold=${isOpen ? "all" : "none"}]`).focus({ preventScroll: true });
  if (view.getBoundingClientRect().top < 0) view.scrollIntoView();
}

/** The toolbar is always on the screen, so it shows how many sections are folded. */
function countFolded() {
  const folded = all("details:not([open])").length;
  find("[data-folded]").textContent = folded;
  find("[data-fold=none]").hidden = !folded;
  find("[data-fold=all]").hidden = folded > 0;
}

function onClick(event) {
  if (event.defaultPrevented || event.button || event.metaKey || event.ctrlKey || event.shiftKey) return;
  const target = event.target.closest("a, button, .review-block > summary");
  if (!target) return;
  if (target.origin === location.origin && target.pathname === location.pathname && view.contains(targetOf(target))) {
    event.preventDefault();
    goTo(target);
  } else if (target.dataset.move) move(Number(target.dataset.move));
  else if (target.dataset.fold) fold(target.dataset.fold === "none");
  else if (target.dataset.line === "comment") comment();
  else if (target.dataset.line === "copy") copyLink();
  // Folding a section from its sticky heading would otherwise leave the user far below it.
  else if (target.matches("summary") && target.parentNode.getBoundingClientRect().top < toolsBottom()) target.parentNode.scrollIntoView();
}

const keys = { n: () => move(1), p: () => move(-1), w: () => find("#review-wrap").click(), c: comment };

if (find(".review-tools")) {
  document.addEventListener("click", onClick);
  document.addEventListener("shortcut", (event) => {
    if (!Object.hasOwn(keys, event.detail) || !view.isConnected || !find(".review-tools")) return;
    event.preventDefault();
    keys[event.detail]();
  });
  addEventListener("hashchange", showSelection);
  document.addEventListener("scrollend", () => find(".review-tools") && markEntry(currentEntry()));
  view.addEventListener("toggle", countFolded, true);
  find("#review-filter").addEventListener("input", ({ target }) => filter(target.value));
  find("[data-filter]").addEventListener("submit", (event) => {
    // Only the server can search entries that are not listed.
    if (!("complete" in event.target.dataset)) return;
    event.preventDefault();
    entries()[0]?.click();
    find("#review-filter").blur();
  });
  showSelection();
  view.dataset.ready = "";
}
