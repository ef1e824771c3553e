const draft = () => document.querySelector("[data-policy-draft]");

const removeAll = (selector) => document.querySelectorAll(selector).forEach((element) => element.remove());

function markChanged({ target }) {
  // The server puts a condition into words, so the words are outdated once the operator changes the condition.
  target.closest(".condition")?.querySelector("[data-condition-words]")?.replaceChildren("…");
  if (!target.closest("[data-policy-draft]") || target.name === "try-name") return;
  if (target.name !== "name") removeAll(".trial-result, [data-offered-example]");
  if (target.name.startsWith("try-")) return;
  draft().dataset.policyDraft = "unsaved";
  if (target.name === "name") return;
  removeAll("section#review, section#changes, section#replay");
  document.querySelector("[data-outdated-review]")?.removeAttribute("hidden");
}

addEventListener("input", markChanged);
// A picker reports an accepted suggestion only as a change.
addEventListener("change", markChanged);

// Every button of the form sends the draft to the server, which returns it or saves it.
addEventListener("submit", ({ target }) => {
  if (target === draft()) target.dataset.policyDraft = "sent";
});

addEventListener("beforeunload", (event) => {
  if (draft()?.dataset.policyDraft === "unsaved") event.preventDefault();
});
