// The server puts a condition into words, so the words are outdated once the operator changes the condition.
addEventListener("input", ({ target }) => {
  target.closest(".condition")?.querySelector("[data-condition-words]")?.replaceChildren("…");
});
