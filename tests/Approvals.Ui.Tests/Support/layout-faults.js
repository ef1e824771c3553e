// Runs in the browser. Describes what is wrong with the layout of the open page at its current size.

const describe = (node) => `<${node.localName} class="${node.className}">${node.textContent.trim().slice(0, 40)}`;

const isShown = (node) => node.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !node.closest(".sr");

function* ancestors(node) {
  for (let parent = node.parentElement; parent && parent !== document.body; parent = parent.parentElement) yield parent;
}

function intersect(one, other) {
  const left = Math.max(one.left, other.left);
  const top = Math.max(one.top, other.top);
  const right = Math.min(one.right, other.right);
  const bottom = Math.min(one.bottom, other.bottom);
  return right - left > 2 && bottom - top > 2 ? { left, top, right, bottom } : null;
}

function sidewaysScrolling() {
  const widths = [...document.querySelectorAll("dialog[open]")].map((dialog) => dialog.scrollWidth - dialog.clientWidth);
  const excess = Math.max(document.documentElement.scrollWidth - innerWidth, ...widths);
  return excess > 0 ? [`the page is ${excess} pixels too wide`] : [];
}

/** Menus, dialogs and fixed bars cover other controls on purpose, so only controls on the same layer are compared. */
function layerOf(control) {
  const floats = (node) => node.matches(".menu-body, dialog") || ["fixed", "sticky"].includes(getComputedStyle(node).position);
  return [control, ...ancestors(control)].find(floats);
}

function visibleParts(control) {
  const frames = [...ancestors(control)].filter((node) => getComputedStyle(node).overflow !== "visible");
  const clip = (part) => frames.reduce((rest, frame) => rest && intersect(rest, frame.getBoundingClientRect()), part);
  return [...control.getClientRects()].map(clip).filter(Boolean);
}

function overlappingControls() {
  const controls = [...document.querySelectorAll("a[href], button, input, select, textarea, summary")]
    .filter(isShown)
    .map((node) => ({ node, layer: layerOf(node), parts: visibleParts(node) }));
  const overlap = (one, other) =>
    one.layer === other.layer &&
    !one.node.contains(other.node) &&
    one.parts.some((part) => other.parts.some((second) => intersect(part, second)));
  return controls.flatMap((one, index) =>
    controls
      .slice(index + 1)
      .filter((other) => overlap(one, other))
      .map((other) => `${describe(one.node)} overlaps ${describe(other.node)}`),
  );
}

/** True if part of the element's text lies outside a box that hides it and that the user cannot scroll. */
function isCut(node) {
  const range = document.createRange();
  range.selectNodeContents(node);
  const text = range.getBoundingClientRect();
  for (const frame of [node, ...ancestors(node)]) {
    const { overflowX, overflowY } = getComputedStyle(frame);
    const box = frame.getBoundingClientRect();
    if (/auto|scroll/.test(overflowX + overflowY)) return false;
    if (overflowX !== "visible" && (text.right > box.right + 2 || text.left < box.left - 2)) return true;
    if (overflowY !== "visible" && text.bottom > box.bottom + 4) return true;
  }
  return false;
}

function cutWarnings() {
  return [...document.querySelectorAll("[class*=warning], .notice")]
    .flatMap((warning) => [warning, ...warning.querySelectorAll("*")])
    .filter((node) => node.textContent.trim() && isShown(node) && isCut(node))
    .map((node) => `the warning ${describe(node)} is cut`);
}

export function layoutFaults() {
  return [...sidewaysScrolling(), ...overlappingControls(), ...cutWarnings()];
}
