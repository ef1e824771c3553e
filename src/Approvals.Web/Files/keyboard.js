// Keyboard shortcuts for frequent actions. No single key decides: "a" and "r" ask, and Ctrl+Enter confirms.
import { askAboutTarget, confirm, expandList, isWide, leave, open, stepBack, undo } from "./desk.js";
import { at } from "./page.js";
import { current, move, tick } from "./list.js";

const setting = "approvals.shortcuts";
const places = { i: "/", h: "/history", s: "/statistics", n: "/notifications" };
let went = 0;

const isOn = () => localStorage.getItem(setting) !== "off";

export function wire() {
  const box = document.querySelector("[data-keyboard]");
  if (box) {
    box.checked = isOn();
    box.addEventListener("change", () => localStorage.setItem(setting, box.checked ? "on" : "off"));
  }
  document.addEventListener("keydown", (event) => {
    if ((event.ctrlKey || event.metaKey) && event.key === "Enter") return confirmNow(event);
    // An open menu or dialog closes first.
    if (event.key === "Escape" && !document.querySelector("dialog[open], details.menu[open]") && stepBack()) return event.preventDefault();
    if (event.ctrlKey || event.metaKey || event.altKey || !isOn() || isTyping(event.target)) return;
    if (press(event.key)) event.preventDefault();
  });
}

const isTyping = (target) => target.closest("input:not([type=checkbox]):not([type=radio]), textarea, select, [contenteditable]");

/** Sends the form in which the person types, and otherwise the vote that is asked for. */
function confirmNow(event) {
  const form = event.target.closest("form.act, form.action-form, form.confirm");
  if (form && !form.matches("[data-batch]")) form.requestSubmit(form.querySelector("button:not([name])"));
  else if (!confirm()) return;
  event.preventDefault();
}

function press(key) {
  if (document.querySelector("#help[open]")) return false;
  if (Date.now() - went < 1200 && places[key]) return go(places[key]);
  went = key === "g" ? Date.now() : 0;
  switch (key) {
    case "j":
    case "k":
      return step(key === "j" ? 1 : -1);
    case "Enter":
      return current() && document.activeElement.matches("body, main, .card *:not(input)") ? (open(titleOf(current()).href), true) : false;
    case "a":
    case "r":
      return askAboutTarget(key === "a" ? "approve" : "reject");
    case "Escape":
      return leave();
    case "u":
      return undo();
    case "x":
      return tick(), true;
    case "/":
      return focusSearch();
    case "?":
      return document.getElementById("help").showModal(), true;
    default:
      // A script that only some pages load can handle the key.
      return !document.dispatchEvent(new CustomEvent("shortcut", { detail: key, cancelable: true }));
  }
}

const titleOf = (card) => card.querySelector("[data-title]");

function step(by) {
  const card = move(by);
  if (card && isWide()) open(titleOf(card).href, { isRead: false });
  return Boolean(card);
}

function focusSearch() {
  expandList();
  const field = document.querySelector("main input[type=search]");
  field?.focus();
  field?.select();
  return Boolean(field);
}

function go(place) {
  location.href = at(place);
  return true;
}
