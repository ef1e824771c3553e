// Changes the elements of the page to match new HTML, and keeps what the person is working on.

/** Changes the content of an element. The focus stays where it is, or goes to a heading when the focused element is gone. */
export function morphChildren(from, to) {
  const focused = document.activeElement;
  mergeChildren(from, to);
  document.dispatchEvent(new Event("morphed"));
  if (focused === document.activeElement) return;
  if (focused.isConnected) return focused.focus({ preventScroll: true });
  const heading = from.querySelector("#decision-title") ?? from.querySelector("h1");
  if (!heading) return;
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
}

export function morph(from, to) {
  if (from.dataset.fixed && from.dataset.fixed === to.dataset.fixed) return;
  for (const { name } of [...from.attributes]) if (!to.hasAttribute(name) && !isOurs(from, name)) from.removeAttribute(name);
  for (const { name, value } of to.attributes) if (from.getAttribute(name) !== value && !isOurs(from, name)) from.setAttribute(name, value);
  if (isField(from)) {
    mergeField(from, to);
    if (from.tagName !== "SELECT") return;
  }
  if (from.tagName === "FORM") mergeForm(from, to);
  else if (from.tagName === "SELECT" && from.textContent !== to.textContent) mergeOptions(from, to);
  else mergeChildren(from, to);
}

// Options are matched by position, so a new option would otherwise change the choice.
function mergeOptions(select, to) {
  const { value } = select;
  mergeChildren(select, to);
  select.value = value;
  if (select.selectedIndex < 0) select.value = to.value;
}

/** A field that has moved to another place in its form stays the same element, so that it keeps its value and the form contains it only once. */
function mergeForm(form, to) {
  const fields = [...form.querySelectorAll(":is(input, textarea, select)[id]")];
  // Inserting a checked radio button unchecks the others of its name, including the one that the user chose.
  const chosen = fields.filter((field) => field.type === "radio" && field.checked && isTouched(field));
  mergeChildren(form, to);
  for (const field of fields) {
    const fresh = !form.contains(field) && counterpart(field, form);
    if (!fresh) continue;
    morph(field, fresh);
    fresh.replaceWith(field);
  }
  for (const radio of chosen) radio.checked = true;
}

// The server renders neither unsent drafts nor the chips of a picker.
const isKept = (node) => node?.matches?.("[data-kept], .picker-box");

const counterpart = (field, form) => (field.id ? form.querySelector("#" + CSS.escape(field.id)) : null);

function mergeChildren(from, to) {
  const named = new Map();
  for (const child of from.children) if (child.id) named.set(child.id, child);
  let at = from.firstChild;
  for (const want of [...to.childNodes]) {
    while (isKept(at)) at = at.nextSibling;
    const match = (want.id && named.get(want.id)) || (at && !at.id && isAlike(at, want) ? at : null);
    // Moving an element resets its scroll positions, so the outdated nodes before a fixed element are removed instead.
    while (match?.dataset?.fixed && at && at !== match) {
      const outdated = at;
      at = at.nextSibling;
      take(outdated, null);
    }
    if (!match) from.insertBefore(document.importNode(want, true), at);
    else {
      if (match === at) at = at.nextSibling;
      else from.insertBefore(match, at);
      if (match.nodeType === Node.ELEMENT_NODE) morph(match, want);
      else if (match.data !== want.data) match.data = want.data;
    }
  }
  while (at) {
    const next = at.nextSibling;
    take(at, to.closest("form"));
    at = next;
  }
}

/**
 * Removes a node. Text that the person typed in it stays on the page to be copied, and can no longer be sent.
 * @param form The new HTML of the form that contains the node; null when the node is not part of a form that stays.
 */
function take(node, form) {
  if (node.nodeType !== Node.ELEMENT_NODE) return node.remove();
  if (isKept(node)) return;
  // The form puts a field that it still has into the new place.
  const moved = form ? texts(node).filter((field) => counterpart(field, form)) : [];
  if (moved.includes(node)) return node.remove();
  for (const field of moved) field.remove();
  // A field alone has no room for the note, and would look as if its value still counted.
  const isDraft = node.closest("[data-review], form.confirm") && isWritten(node) && !node.matches("input");
  const drafts = !isDraft ? [] : node.querySelector("form") ? [...node.querySelectorAll("form")].filter(isWritten) : [node];
  for (const draft of drafts) {
    for (const gone of draft.querySelectorAll("button, select, [type=hidden], [type=checkbox], [type=radio]")) gone.remove();
    for (const text of texts(draft)) {
      text.readOnly = true;
      // A form also sends its read-only fields, unless they have no name.
      if (form) text.removeAttribute("name");
    }
    draft.dataset.kept = "";
    draft.append(document.querySelector("template[data-kept-note]").content.cloneNode(true));
  }
  node.replaceWith(...drafts);
}

/** Copies the answers of radio buttons, checkboxes and lists to the fields with the same IDs in a replacement. */
export function copyChoices(from, to) {
  for (const field of from.querySelectorAll(".bar-inputs :is(select, [type=radio], [type=checkbox])")) {
    const fresh = counterpart(field, to);
    if (fresh && field.tagName === "SELECT") fresh.value = field.value;
    else if (fresh) fresh.checked = field.checked;
  }
}

/** The fields in an element into which a person types. */
export const texts = (node) => [node, ...node.querySelectorAll("*")].filter((field) => field.matches("textarea, input:not([type=hidden], [type=checkbox], [type=radio], .picker-box *)"));
export const isWritten = (node) => texts(node).some((text) => text.value.trim() && text.value !== text.defaultValue);

// Forms with different addresses are different forms, even when they have the same fields. A field does not become anything else, because the text in
// it would lose its label.
const isAlike = (a, b) =>
  a.nodeType === b.nodeType && a.nodeName === b.nodeName && !b.id && a.classList?.contains("field") === b.classList?.contains("field") && (a.nodeName !== "FORM" || a.getAttribute("action") === b.getAttribute("action"));

const isField = (node) => /^(INPUT|TEXTAREA|SELECT)$/.test(node.tagName);

// The server does not know what the person opened, typed, selected or focused, so new HTML does not change these attributes.
const isOurs = (node, name) =>
  (name === "open" && /^(DETAILS|DIALOG)$/.test(node.tagName)) || (name === "value" && isField(node) && isTouched(node)) || name === "aria-busy" || (name === "data-asks" && node.matches("form")) || (name === "tabindex" && node === document.activeElement) || (name === "aria-current" && node.matches("[data-title]"));

const isTouched = (field) =>
  field.type === "hidden" ? false : field === document.activeElement || (field.type === "checkbox" || field.type === "radio" ? field.checked !== field.defaultChecked : field.tagName === "SELECT" ? false : field.value !== field.defaultValue);

function mergeField(from, to) {
  if (isTouched(from)) return;
  if (from.type === "checkbox" || from.type === "radio") from.checked = to.checked;
  else if (from.tagName === "TEXTAREA") from.value = from.defaultValue = to.defaultValue;
  else if (from.tagName === "INPUT") from.value = to.value;
}
