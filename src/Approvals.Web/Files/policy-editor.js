import "./policy-lines.js";

const draft = () => document.querySelector("[data-policy-draft]");

const removeAll = (selector) => document.querySelectorAll(selector).forEach((element) => element.remove());

function markChanged({ target }) {
  // The server puts a condition into words, so the words are outdated once the operator changes the condition.
  target.closest(".condition")?.querySelector("[data-condition-words]")?.replaceChildren("…");
  if (/^(timeout-|unit-|timeoutAction)/.test(target.name)) removeAll("[data-stage-times]");
  if (target.closest("#stages")) removeAll("[data-approver-warnings]");
  if (!target.closest("[data-policy-draft]") || target.name === "try-name") return;
  if (target.name !== "name") removeAll(".trial-result, [data-offered-example]");
  if (target.closest("#try")) return;
  draft().dataset.policyDraft = "unsaved";
  if (target.name === "name") return;
  removeAll("section#review, section#changes, section#replay");
  document.querySelector("[data-outdated-review]")?.removeAttribute("hidden");
}

addEventListener("input", markChanged);
// A picker reports an accepted suggestion only as a change.
addEventListener("change", markChanged);

// A part of a condition that has data-for is shown only while one of those options is selected.
function showSelectedParts() {
  for (const part of document.querySelectorAll(".condition [data-for]")) {
    const options = part.dataset.for.split(" ");
    part.hidden = ![...part.closest(".condition").querySelectorAll("select")].some(({ value }) => options.includes(value));
  }
}

showSelectedParts();
addEventListener("change", ({ target }) => {
  showSelectedParts();
  const needsFallback = target.name?.startsWith("source-") && !["people", "anyone"].includes(target.value);
  if (needsFallback) target.closest(".editor-item").querySelector("[data-fallback]").open = true;
});

// Every button of the form sends the draft to the server, which returns it or saves it.
addEventListener("submit", ({ target }) => {
  if (target === draft()) target.dataset.policyDraft = "sent";
});

addEventListener("beforeunload", (event) => {
  if (draft()?.dataset.policyDraft === "unsaved") event.preventDefault();
});
