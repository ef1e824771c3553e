// Keeps the one-line summaries of EditorLine.razor true. An edit hides a line's words, and closing the line gets new words from the server.

const form = document.querySelector("[data-policy-draft]");
const line = ".editor-line > details";
let edits = 0;

function markEdited(control) {
  edits++;
  control.closest(line)?.setAttribute("data-edited", "");
  // The type of a form field determines how a condition reads its value.
  if (!/^field-(name|type)-/.test(control.name)) return;
  for (const stage of form.querySelectorAll(`${line}:has(.comparison)`)) stage.setAttribute("data-edited", "");
}

/** Returns null if the server is unavailable, or if the session has expired. */
async function renderDraft() {
  const body = new URLSearchParams(new FormData(form));
  body.set("action", "describe");
  try {
    const response = await fetch(form.getAttribute("action"), { method: "POST", body });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    return page.querySelector(line) ? page : null;
  } catch {
    return null;
  }
}

async function updateClosedLines() {
  if (!form.querySelector(`${line}[data-edited]:not([open])`)) return;
  const sent = edits;
  const page = await renderDraft();
  if (!page) return;
  if (sent !== edits) return updateClosedLines();
  for (const part of form.querySelectorAll("[data-from-draft]")) part.replaceChildren(...page.getElementById(part.id).childNodes);
  for (const edited of form.querySelectorAll("[data-edited]")) edited.removeAttribute("data-edited");
}

function isChanged(control) {
  if (control.type === "checkbox") return control.checked !== control.defaultChecked;
  if (control.options) return [...control.options].some((option) => option.defaultSelected && !option.selected);
  return control.value !== control.defaultValue;
}

/** Finds the values that the browser has restored, or that the operator typed before this script was loaded. */
function findEarlierEdits() {
  [...form.querySelectorAll(`${line} :is(input, select, textarea)`)].filter(isChanged).forEach(markEdited);
  updateClosedLines();
}

for (const type of ["input", "change"]) form.addEventListener(type, ({ target }) => markEdited(target));
form.addEventListener("change", updateClosedLines);
form.addEventListener("toggle", updateClosedLines, { capture: true });
addEventListener("pageshow", findEarlierEdits);
findEarlierEdits();
