// Shows a browser notification when a request starts to wait for the user's vote.
import { openings } from "./list.js";
import { alertSetting, at } from "./page.js";

/** More requests than this are announced in one notification. */
const maxSeparate = 3;
/** The server returns at most 50 requests by ID (NamedRows.cs). */
const maxIds = 50;
const shownSetting = `${alertSetting}.shown`;

const isAvailable = () => isSecureContext && "Notification" in window;
const isOn = () => isAvailable() && Notification.permission === "granted" && localStorage.getItem(alertSetting) === "on";
const shownKeys = () => localStorage.getItem(shownSetting)?.split(" ") ?? [];

const changed = new Set();
let isReading = false;

/** Uses no timers, because browsers delay them by up to a minute in a background tab. */
export async function onChange(id, types) {
  if (!isOn() || !types.some((type) => openings.has(type) && type !== "vote-retracted")) return;
  changed.add(id);
  if (isReading) return;
  isReading = true;
  try {
    while (changed.size) await announce(await readChanged());
  } finally {
    isReading = false;
  }
}

async function readChanged() {
  const ids = [...changed].slice(0, maxIds);
  for (const id of ids) changed.delete(id);
  const headers = { "X-Fragment": "1", "X-Background": "1" };
  const response = await fetch(at(`/waiting/alerts?ids=${ids}`), { headers, signal: AbortSignal.timeout(20000) }).catch(() => null);
  return response?.ok ? response.json() : [];
}

async function announce(alerts) {
  const claims = await Promise.all(alerts.map(({ key }) => claim(key)));
  const own = alerts.filter((_, index) => claims[index]);
  if (own.length > maxSeparate) show({ title: `${own.length} requests need your approval`, path: "/" });
  else own.forEach(show);
}

/**
 * Resolves to true in exactly one tab. That tab holds a lock for a minute, because other tabs see a change of the storage only after a
 * delay.
 */
function claim(key) {
  return new Promise((resolve) => navigator.locks.request(`${alertSetting} ${key}`, { ifAvailable: true }, (lock) => {
    if (!lock || shownKeys().includes(key)) return resolve(false);
    localStorage.setItem(shownSetting, [...shownKeys(), key].slice(-500).join(" "));
    resolve(true);
    return new Promise((done) => setTimeout(done, 60000));
  }));
}

function show({ title, body, key, path }) {
  const notification = new Notification(title, { body, tag: key });
  notification.addEventListener("click", () => {
    notification.close();
    // A new tab keeps any text that the user has typed into this one.
    if (open(at(path))) return;
    focus();
    location.href = at(path);
  });
}

/** Wires the checkbox of BrowserNotifications.razor. */
export function wire(section) {
  const box = section.querySelector("input");
  const report = (state) => {
    box.checked = state === "on";
    box.disabled = state === "insecure" || state === "unsupported";
    for (const message of section.querySelectorAll("[data-state]")) message.hidden = message.dataset.state !== state;
  };
  report(currentState());
  box.addEventListener("change", async () => report(box.checked ? await turnOn() : turnOff()));
}

function currentState() {
  if (!isSecureContext) return "insecure";
  if (!isAvailable()) return "unsupported";
  if (Notification.permission === "denied") return "blocked";
  return isOn() ? "on" : "off";
}

async function turnOn() {
  if ((await Notification.requestPermission()) !== "granted") return "blocked";
  try {
    show({ title: "Browser notifications are on", body: "New requests will appear like this.", path: "/" });
  } catch {
    // Browsers on phones grant the permission, but let only service workers use it.
    return "unsupported";
  }
  localStorage.setItem(alertSetting, "on");
  return "on";
}

function turnOff() {
  localStorage.removeItem(alertSetting);
  localStorage.removeItem(shownSetting);
  return "off";
}
