// Suggests users and groups in the fields of Picker.razor. The server renders the options and warnings, each with the field's new text.
import { Chips } from "./chips.js";
import { at } from "./page.js";

const parser = new DOMParser();

/** The picker of each field, box and entry. */
const pickers = new WeakMap();
const typingIn = (node) => node?.matches?.(".picker-box > input") && pickers.get(node);
const activeOf = (picker) => picker.options.querySelector("[aria-selected=true]");
const hasText = (picker) => picker.entry.value.trim() !== "";

/** The pending timer and request of each picker. */
const pending = new WeakMap();

/** The latest warnings of each picker, and the text that they are about. */
const checked = new WeakMap();

/** The pickers whose options are those for the text in their entry. */
const upToDate = new WeakSet();

/** For each form, the lookups that Enter has started and that are unfinished, and the submission that waits for them. */
const lookups = new WeakMap();

/** Resolves when no button is pressed. A warning moves the elements below it, which would make a click miss its target. */
let released = Promise.resolve();
let release = () => {};

function attachAll() {
  const fields = [...document.querySelectorAll("[data-picker] > :is(input, textarea):not([readonly])")];
  for (const box of document.querySelectorAll(".picker-box")) if (!fields.includes(pickers.get(box)?.field)) box.remove();
  for (const field of fields) {
    const isNew = !pickers.has(field);
    const picker = pickers.get(field) ?? new Chips(field);
    for (const element of [field, picker.box, picker.entry]) pickers.set(element, picker);
    if (picker.attach()) close(picker);
    else if (isNew && field.value) schedule(picker);
    showWarnings(picker);
  }
}

function cancel(picker) {
  clearTimeout(pending.get(picker)?.timer);
  pending.get(picker)?.request.abort();
}

function schedule(picker, { delay = 0, opens = true } = {}) {
  cancel(picker);
  const request = new AbortController();
  // The field still works without suggestions, so a failed request is ignored.
  pending.set(picker, { request, timer: setTimeout(() => update(picker, opens, request.signal).catch(() => {}), delay) });
}

async function load({ kind, field }, text, caret, signal) {
  const query = new URLSearchParams({ kind, text });
  if (caret !== undefined) query.set("caret", caret);
  if ("createsGroups" in field.parentElement.dataset) query.set("createsGroups", true);
  const response = await fetch(`${at("/suggestions")}?${query}`, { headers: { "X-Fragment": "1" }, signal });
  return response.ok ? parser.parseFromString(await response.text(), "text/html") : null;
}

async function update(picker, opens, signal) {
  const text = opens ? picker.typed : picker.field.value;
  const fresh = await load(picker, text, opens ? picker.caret : undefined, signal);
  if (!fresh) return;
  await released;
  if (signal.aborted || !picker.box.isConnected) return;
  if (text || !picker.field.value) checked.set(picker, { text: picker.field.value, warnings: fresh.querySelector("[data-warnings]") });
  showWarnings(picker);
  picker.label([...fresh.querySelector("[data-chips]").children]);
  show(picker, picker.entry === document.activeElement ? [...fresh.querySelector("[data-options]").children] : []);
  if (opens) upToDate.add(picker);
}

/** Also restores the warnings after a live update, because the server has not seen the unsent text. */
function showWarnings(picker) {
  const { field } = picker;
  const { text, warnings } = checked.get(picker) ?? {};
  const hasError = field.ariaInvalid === "true" && field.value === field.defaultValue;
  if (text !== field.value || hasError) return;
  const shown = field.parentElement.querySelector(".picker-warnings");
  if (shown.innerHTML !== warnings.innerHTML) shown.replaceChildren(...warnings.cloneNode(true).childNodes);
}

function show(picker, options) {
  const list = picker.options;
  for (const [index, option] of options.entries()) option.id = `${list.id}-${index}`;
  list.replaceChildren(...options);
  list.classList.toggle("completes", hasText(picker));
  list.togglePopover(options.length > 0);
  picker.entry.removeAttribute("aria-activedescendant");
  picker.entry.setAttribute("aria-expanded", options.length > 0);
  place(picker);
}

/** The list is a popover, so that no scrolling container clips it. It opens upward if there is more room above the field. */
function place({ box, options: list }) {
  if (!list.firstElementChild) return;
  const { top, bottom, left, width } = box.getBoundingClientRect();
  const below = (visualViewport.offsetTop + visualViewport.height) - bottom;
  list.style.left = `${left}px`;
  list.style.width = `${width}px`;
  const opensUpward = below < list.scrollHeight && top > below;
  list.style.maxHeight = `${(opensUpward ? top : below) - 12}px`;
  list.style.top = `${opensUpward ? top - list.offsetHeight - 4 : bottom + 4}px`;
}

function move(picker, step) {
  const options = [...picker.options.children];
  const active = activeOf(picker);
  const next = active ? options.at((options.indexOf(active) + step) % options.length) : options.at(step > 0 ? 0 : -1);
  active?.setAttribute("aria-selected", "false");
  next.setAttribute("aria-selected", "true");
  next.scrollIntoView({ block: "nearest" });
  picker.entry.setAttribute("aria-activedescendant", next.id);
}

function close(picker) {
  show(picker, []);
  schedule(picker, { opens: false });
}

function change(picker, text) {
  picker.set(text);
  picker.entry.focus();
  close(picker);
  notify(picker);
}

const notify = (picker) => picker.field.dispatchEvent(new Event("change", { bubbles: true }));

/** Does what Enter does in a text field. */
function submit(form) {
  const button = [...form.elements].find(({ type }) => type === "submit");
  if (button) button.click();
  else form.requestSubmit();
}

/** Handles an Enter that arrives before the suggestions. The text becomes a chip immediately, so that the user can keep typing. */
async function completeLater(picker) {
  const { typed, last, field } = picker;
  const { form } = field;
  const waiting = lookups.get(form) ?? { count: 0 };
  lookups.set(form, waiting);
  waiting.count++;
  change(picker, typed);
  cancel(picker);
  // Without an answer, the text stays as typed.
  const fresh = await load(picker, typed, typed.length, AbortSignal.timeout(10_000)).catch(() => null);
  const choice = fresh?.querySelector("[data-choice]")?.dataset.choice;
  if (choice && picker.replace(last, choice)) notify(picker);
  else if (fresh && !picker.isList && field.value === last) waiting.submit ??= () => submit(form);
  schedule(picker, { opens: hasText(picker) });
  if (--waiting.count > 0) return;
  lookups.delete(form);
  if (form.isConnected) waiting.submit?.();
}

/** Enter takes the selected option, or else the first. Returns false to submit the form, if a single name needs no completion. */
function complete(picker) {
  const first = picker.options.firstElementChild;
  if (activeOf(picker)) change(picker, activeOf(picker).dataset.value);
  else if (!hasText(picker)) return false;
  else if (!upToDate.has(picker)) completeLater(picker);
  else if (first) change(picker, first.dataset.value);
  else if (picker.isList) change(picker, picker.typed);
  else return false;
  return true;
}

/** Whether a comma ends the name. It can also be part of a quoted or distinguished name. */
function endsName({ isList, entry }) {
  return isList && entry.value !== "" && !/["=]/.test(entry.value) && entry.selectionStart === entry.value.length;
}

/** Returns false if the key keeps its usual meaning. */
function press(picker, { key, repeat }) {
  const isOpen = Boolean(picker.options.firstElementChild);
  if (isOpen && (key === "ArrowDown" || key === "ArrowUp")) move(picker, key === "ArrowDown" ? 1 : -1);
  else if (isOpen && key === "Escape") close(picker);
  else if (key === "Enter") return complete(picker);
  else if (key === "," && endsName(picker)) change(picker, picker.typed);
  else if (key === "Backspace" && !repeat && !picker.entry.value && picker.field.value) change(picker, picker.without(-1));
  else if (key === "ArrowDown") schedule(picker);
  else return false;
  return true;
}

async function leave(picker) {
  await released;
  // The entry keeps the focus during a live update, and while the user is in another window.
  if (picker.entry === document.activeElement || !picker.box.isConnected) return;
  if (picker.entry.value) picker.set(picker.typed);
  if (pending.has(picker)) close(picker);
}

/** Menus and the keyboard shortcuts must not react to an event that the picker has used. */
function consume(event) {
  event.preventDefault();
  event.stopPropagation();
}

const listen = (type, listener) => addEventListener(type, listener, { capture: true });

listen("input", ({ target }) => {
  const picker = typingIn(target);
  if (!picker) return;
  picker.type();
  upToDate.delete(picker);
  activeOf(picker)?.setAttribute("aria-selected", "false");
  target.removeAttribute("aria-activedescendant");
  schedule(picker, { delay: 150 });
});
listen("keydown", (event) => {
  const picker = typingIn(event.target);
  if (picker && !event.isComposing && !event.ctrlKey && !event.metaKey && press(picker, event)) consume(event);
});
// The entry would join pasted lines into one name.
listen("paste", (event) => {
  const picker = typingIn(event.target);
  const text = event.clipboardData.getData("text");
  if (!picker?.isList || !text.includes("\n")) return;
  consume(event);
  picker.entry.setRangeText("");
  change(picker, `${picker.typed}\n${text}`);
});
listen("focusout", ({ target }) => typingIn(target) && leave(typingIn(target)));
listen("submit", (event) => {
  const { target } = event;
  const waiting = lookups.get(target);
  if (waiting) {
    event.stopImmediatePropagation();
    event.preventDefault();
    waiting.submit = () => target.requestSubmit(event.submitter?.isConnected ? event.submitter : null);
    return;
  }
  for (const picker of [...target.elements].map(typingIn).filter(Boolean)) {
    if (picker.entry.value) picker.set(picker.typed);
    close(picker);
  }
});
listen("click", (event) => {
  const { target } = event;
  const picker = pickers.get(target.closest("[data-picker]")?.querySelector(".picker-box"));
  if (!picker) return;
  const choice = target.closest("[data-value], [name=remove-chip]");
  if (choice) {
    consume(event);
    change(picker, choice.dataset.value ?? picker.without(Number(choice.value)));
  } else if (picker.box.contains(target)) {
    picker.entry.focus();
    schedule(picker);
  }
});
// Keeps the focus in the entry while the user clicks an option or a chip.
listen("mousedown", (event) => event.target.closest(".picker-box") && !typingIn(event.target) && event.preventDefault());
listen("pointerdown", () => {
  release();
  released = new Promise((resolve) => (release = resolve));
});
for (const type of ["pointerup", "pointercancel"]) listen(type, () => setTimeout(release));
for (const type of ["scroll", "resize"]) listen(type, () => typingIn(document.activeElement) && place(typingIn(document.activeElement)));

// A morph restores the focus before an observer would run.
listen("morphed", attachAll);
listen("reset", () => setTimeout(attachAll));
new MutationObserver(attachAll).observe(document.body, { childList: true, subtree: true });
attachAll();
