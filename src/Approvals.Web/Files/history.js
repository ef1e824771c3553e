// The history: keys as in the inbox, and fields that apply themselves. Only its page loads this script. The list itself is updated by list.js.

const titles = () => [...document.querySelectorAll("main [data-rows] .row-title")];

/** Gives the focus to the next title (step 1) or the previous one (step -1), which Enter opens. */
function move(step) {
  const all = titles();
  const at = all.indexOf(document.activeElement);
  all[at < 0 ? (step > 0 ? 0 : all.length - 1) : Math.max(0, Math.min(all.length - 1, at + step))]?.focus();
}

document.addEventListener("keydown", (event) => {
  const step = { j: 1, k: -1 }[event.key];
  if (!step || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || !titles().length) return;
  // The switch in the help for the keyboard.
  if (event.target.closest("input, textarea, select, dialog") || document.querySelector("[data-keyboard]")?.checked === false) return;
  event.preventDefault();
  move(step);
});

let waiting;
document.addEventListener("change", ({ target }) => {
  if (!target.matches("form[data-auto] input:not([data-search])")) return;
  clearTimeout(waiting);
  // A date field changes with every digit of the year.
  waiting = setTimeout(() => target.form?.requestSubmit(), target.type === "date" ? 700 : 0);
});

document.addEventListener("click", ({ target }) => {
  if (target.matches(".custom-range button")) target.closest(".date-range").open = false;
});
