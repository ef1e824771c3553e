import * as desk from "./desk.js";
import * as keyboard from "./keyboard.js";
import * as list from "./list.js";
import * as live from "./live.js";
import { announce, at, refresh } from "./page.js";
import { tellTimes } from "./times.js";

document.documentElement.classList.add("js");
desk.wire();
list.wire();
keyboard.wire();
// This also updates the times, as soon as an answer has told what time it is.
live.start();
setInterval(tellTimes, 15000);
// These scripts are loaded on demand, to keep the inbox small.
const loadPicker = () => document.querySelector("[data-picker]:not(.more-filters:not([open]) *)") && import("./picker.js");
loadPicker();
for (const type of ["focusin", "toggle", "part:shown"]) document.addEventListener(type, loadPicker, { capture: true });
if (document.getElementById("review-view")) import("./review-view.js");
if (document.querySelector("[data-policy-draft]")) import("./policy-editor.js");
// A reload would send the form again, which creates another key if this one has been revoked.
if (document.getElementById("new-key")) history.replaceState(null, "", at("/keys"));
const alertSection = document.querySelector("[data-alerts]");
if (alertSection) import("./alerts.js").then((alerts) => alerts.wire(alertSection));
document.addEventListener("click", (event) => {
  if (event.defaultPrevented) return;
  const target = event.target.closest("a, button");
  if (target?.matches("[data-retry]")) {
    event.preventDefault();
    refresh(undefined, location.href);
  } else if (target?.matches("[commandfor]")) command(target);
  else if (target?.matches("[data-copy]")) copy(document.getElementById(target.dataset.copy));
  else if (target?.matches("[data-reveal]")) reveal(target);
  else if (event.target instanceof HTMLDialogElement && isOutside(event)) event.target.close();
});
document.addEventListener("click", ({ target }) => {
  const field = document.getElementById(target.closest("[data-own-zone]")?.dataset.ownZone);
  if (field) field.value = Intl.DateTimeFormat().resolvedOptions().timeZone;
});
// The inbox changes the URL without loading a page.
document.addEventListener("submit", ({ target }) => {
  target.querySelector("[data-current-url]")?.setAttribute("value", location.pathname + location.search);
});
// A double click would send a form twice, and the browser would show only the second response, such as "This group already exists".
// This listener is on the window, so it runs after those that send a form themselves.
let lastSubmit = null;
addEventListener("submit", (event) => {
  if (event.defaultPrevented || event.target.method !== "post") return;
  const source = event.submitter ?? event.target;
  // A download or a stopped navigation leaves the page open, so the button works again after a moment.
  if (lastSubmit?.source === source && event.timeStamp - lastSubmit.at < 2000) event.preventDefault();
  else lastSubmit = { source, at: event.timeStamp };
});
addEventListener("pageshow", () => (lastSubmit = null));
// A click outside an open menu closes it.
document.addEventListener("click", (event) => {
  if (event.target.closest("dialog")) return;
  // A click on another field of the filter form keeps the menu open, because a phone shows these fields together with the menu.
  for (const menu of document.querySelectorAll("details.menu[open]")) {
    const area = (menu.matches(".more-filters") && menu.closest("form.filters")) || menu;
    if (!area.contains(event.target) || isInAnotherMenu(event.target, menu)) menu.open = false;
  }
});
document.addEventListener("keydown", (event) => {
  // Escape closes only a dialog, so that the focus can return to the menu item that opened it.
  if (event.key !== "Escape" || document.querySelector("dialog[open]")) return;
  for (const menu of document.querySelectorAll("details.menu[open]")) {
    menu.open = false;
    menu.querySelector("summary").focus();
  }
});

// A dialog that the server has opened becomes modal, so that it keeps the focus.
for (const dialog of document.querySelectorAll("dialog[open]")) {
  dialog.close();
  dialog.showModal();
}

/** Opens or closes a dialog in a browser that does not support the command attribute. */
function command(button) {
  if ("commandForElement" in button) return;
  const dialog = document.getElementById(button.getAttribute("commandfor"));
  if (button.getAttribute("command") === "close") dialog.close();
  else dialog.showModal();
}

async function copy(source) {
  try {
    await navigator.clipboard.writeText(source.textContent);
    announce("Copied");
  } catch {
    // Browsers have navigator.clipboard only on HTTPS and localhost, and can deny its use.
    getSelection().selectAllChildren(source);
    announce(document.execCommand("copy") ? "Copied" : "Couldn't copy. The text is selected, so you can copy it yourself.");
  }
}

function reveal(button) {
  const field = document.getElementById(button.dataset.reveal);
  button.ariaPressed = field.type === "password";
  field.type = field.type === "password" ? "text" : "password";
}

function isInAnotherMenu(target, menu) {
  return (target.closest("details.menu") ?? menu) !== menu;
}

function isOutside({ target, clientX, clientY }) {
  const box = target.getBoundingClientRect();
  return clientX < box.left || clientX > box.right || clientY < box.top || clientY > box.bottom;
}
