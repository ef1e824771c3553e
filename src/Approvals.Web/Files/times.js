// Updates texts such as "3 min ago" and "2 h 10 min left" while a page stays open. DisplayText.cs writes the same texts on the server.

function span(ms) {
  const minutes = Math.floor(ms / 60000);
  if (minutes < 1) return "under 1 min";
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} days`;
}

/** The time until a deadline, within a day with its minutes. */
function left(ms) {
  const minutes = Math.floor(ms / 60000);
  return minutes >= 60 && minutes < 1440 && minutes % 60 ? `${Math.floor(minutes / 60)} h ${minutes % 60} min` : span(ms);
}

function write(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

/** In the time zone that the person has saved, or else in that of the device. The device may not know the zone. */
function whole(date) {
  const form = { dateStyle: "medium", timeStyle: "long" };
  try {
    return date.toLocaleString([], { ...form, timeZone: document.documentElement.dataset.zone });
  } catch {
    return date.toLocaleString([], form);
  }
}

/** Tells the server the time zone of this device, in which it writes times for people who have saved none. */
function tellZone() {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const cookie = `approvals-zone=${timeZone}`;
  if (!document.cookie.split("; ").includes(cookie)) document.cookie = `${cookie}; path=/; max-age=34560000; samesite=lax${location.protocol === "https:" ? "; secure" : ""}`;
}

tellZone();

/** The time of the service minus the time of this device, in ms, because the clock of a device may be wrong by minutes. */
let difference = 0;

/** Takes the time of the service from an answer, which must not come from the cache of the browser, and updates the texts. */
export function setClock(answer) {
  const now = Date.parse(answer.headers.get("Date"));
  if (now) difference = now - Date.now();
  tellTimes();
}

export function tellTimes() {
  const now = Date.now() + difference;
  for (const time of document.querySelectorAll("time[data-ago]")) {
    const age = now - Date.parse(time.dateTime);
    write(time, age < 60000 ? "just now" : `${span(age)} ago`);
  }
  for (const node of document.querySelectorAll("[data-deadline]")) {
    const rest = Date.parse(node.querySelector("time").dateTime) - now;
    const share = Number(node.dataset.lasts) > 0 ? rest / Number(node.dataset.lasts) : 1;
    write(node.querySelector("time"), rest <= 0 ? "overdue" : left(rest));
    node.dataset.urgency = rest <= 0 ? "over" : rest < 300000 || share < 0.1 ? "short" : share < 0.3 ? "soon" : "calm";
  }
  for (const time of document.querySelectorAll("time[title]:not([data-local])")) {
    time.title = whole(new Date(time.dateTime));
    time.dataset.local = "";
  }
}
