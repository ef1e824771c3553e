// Suggests users and groups in the fields of Picker.razor. The server renders the options and warnings, each with the field's new text.
import { morphChildren } from "./morph.js";
import { at } from "./page.js";

const parser = new DOMParser();
const isField = (node) => node?.matches?.("[data-picker] > :is(input, textarea)");
const listOf = (field) => field.parentElement.querySelector("[role=listbox]");
const activeOf = (field) => listOf(field).querySelector("[aria-selected=true]");

/** The pending timer and request of each field. */
const pending = new WeakMap();

/** Resolves when no button is pressed. A warning moves the elements below it, which would make a click miss its target. */
let released = Promise.resolve();
let release = () => {};

function cancel(field) {
  clearTimeout(pending.get(field)?.timer);
  pending.get(field)?.request.abort();
}

function schedule(field, { delay = 0, opens = true } = {}) {
  cancel(field);
  const request = new AbortController();
  // The field still works without suggestions, so a failed request is ignored.
  pending.set(field, { request, timer: setTimeout(() => update(field, opens, request.signal).catch(() => {}), delay) });
}

async function update(field, opens, signal) {
  const picker = field.parentElement;
  const query = new URLSearchParams({ kind: picker.dataset.picker, text: field.value });
  if (opens) query.set("caret", field.selectionStart);
  const response = await fetch(`${at("/suggestions")}?${query}`, { headers: { "X-Fragment": "1" }, signal });
  if (!response.ok) return;
  const fresh = parser.parseFromString(await response.text(), "text/html");
  await released;
  if (signal.aborted || !field.isConnected) return;
  morphChildren(picker.querySelector(".picker-warnings"), fresh.querySelector("[data-warnings]"));
  show(field, field === document.activeElement ? [...fresh.querySelector("[data-options]").children] : []);
}

function show(field, options) {
  const list = listOf(field);
  for (const [index, option] of options.entries()) option.id = `${list.id}-${index}`;
  list.replaceChildren(...options);
  list.togglePopover(options.length > 0);
  field.removeAttribute("aria-activedescendant");
  if (field.matches("[role=combobox]")) field.setAttribute("aria-expanded", options.length > 0);
  place(field);
}

/** The list is a popover, so that no scrolling container clips it. It opens upward if there is more room above the field. */
function place(field) {
  const list = listOf(field);
  if (!list.firstElementChild) return;
  const { top, bottom, left, width } = field.getBoundingClientRect();
  const below = (visualViewport.offsetTop + visualViewport.height) - bottom;
  list.style.left = `${left}px`;
  list.style.width = `${width}px`;
  const opensUpward = below < list.scrollHeight && top > below;
  list.style.maxHeight = `${(opensUpward ? top : below) - 12}px`;
  list.style.top = `${opensUpward ? top - list.offsetHeight - 4 : bottom + 4}px`;
}

function move(field, step) {
  const options = [...listOf(field).children];
  const active = activeOf(field);
  const next = active ? options.at((options.indexOf(active) + step) % options.length) : options.at(step > 0 ? 0 : -1);
  active?.setAttribute("aria-selected", "false");
  next.setAttribute("aria-selected", "true");
  next.scrollIntoView({ block: "nearest" });
  field.setAttribute("aria-activedescendant", next.id);
}

function close(field) {
  show(field, []);
  schedule(field, { opens: false });
}

function choose(field, choice) {
  field.value = choice.dataset.value;
  field.focus();
  close(field);
  field.dispatchEvent(new Event("change", { bubbles: true }));
}

/** Returns false if the key keeps its usual meaning. */
function press(field, key) {
  const isOpen = Boolean(listOf(field).firstElementChild);
  const isOnLastLine = !field.value.includes("\n", field.selectionStart);
  if (isOpen && (key === "ArrowDown" || key === "ArrowUp")) move(field, key === "ArrowDown" ? 1 : -1);
  else if (isOpen && key === "Escape") close(field);
  else if (key === "Enter" && activeOf(field)) choose(field, activeOf(field));
  else if (key === "ArrowDown" && isOnLastLine) schedule(field);
  else return false;
  return true;
}

/** Menus and the keyboard shortcuts must not react to an event that the picker has used. */
function consume(event) {
  event.preventDefault();
  event.stopPropagation();
}

const listen = (type, listener) => addEventListener(type, listener, { capture: true });

listen("input", ({ target }) => {
  if (!isField(target)) return;
  activeOf(target)?.setAttribute("aria-selected", "false");
  target.removeAttribute("aria-activedescendant");
  schedule(target, { delay: 150 });
});
listen("keydown", (event) => {
  if (isField(event.target) && !event.isComposing && !event.ctrlKey && !event.metaKey && press(event.target, event.key)) consume(event);
});
listen("focusout", ({ target }) => isField(target) && pending.has(target) && close(target));
listen("submit", ({ target }) => {
  for (const field of [...target.elements].filter(isField)) {
    cancel(field);
    show(field, []);
  }
});
listen("click", (event) => {
  const choice = event.target.closest("[data-picker] [data-value]");
  if (choice) {
    consume(event);
    choose(choice.closest("[data-picker]").querySelector("input, textarea"), choice);
  } else if (isField(event.target)) schedule(event.target);
});
// Keeps the focus in the field while the user clicks an option.
listen("mousedown", (event) => event.target.closest(".picker-options") && event.preventDefault());
listen("pointerdown", () => {
  release();
  released = new Promise((resolve) => (release = resolve));
});
for (const type of ["pointerup", "pointercancel"]) listen(type, () => setTimeout(release));
for (const type of ["scroll", "resize"]) listen(type, () => isField(document.activeElement) && place(document.activeElement));

// The user may have started typing before this script was loaded.
const focused = document.activeElement;
if (isField(focused) && focused.value !== focused.defaultValue) schedule(focused);
