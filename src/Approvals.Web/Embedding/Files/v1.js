// <approval-card request-id="…" open> and <approval-inbox>: requests of this service inside another application.
// The service renders their content as HTML. The tokens come from the application's own server: either from the attribute token-url (a POST to this
// address returns {token, expiresAt}), or from the property getToken, a function that resolves to the same object.
(() => {
  "use strict";
  const service = new URL("..", document.currentScript.src).href.replace(/\/$/, "");
  const tokens = new Map();
  let styles;

  const sheet = () => styles ??= fetch(`${service}/embed/v1.css`).then((answer) => answer.text()).then((text) => {
    const made = new CSSStyleSheet();
    made.replaceSync(text);
    return made;
  });

  const fetchToken = async (url) => {
    const answer = await fetch(url, { method: "POST", credentials: "same-origin" });
    if (!answer.ok) throw new Error(`Token request failed: ${answer.status}`);
    return answer.json();
  };

  // All elements with the same token source share one token until shortly before it expires.
  const tokenOf = (element) => {
    const key = keyOf(element);
    if (!key) return Promise.reject(new Error("token-url or getToken is required"));
    const known = tokens.get(key);
    if (known && known.until > Date.now()) return known.token;
    const asking = typeof key === "function" ? Promise.resolve().then(key) : fetchToken(key);
    const entry = { until: Date.now() + 10_000, token: asking.then((made) => {
      // For a minute at least, because the clock of the device may be ahead.
      entry.until = Math.max(Date.parse(made.expiresAt) - 30_000 || 0, Date.now() + 60_000);
      return made.token;
    }) };
    entry.token.catch(() => tokens.delete(key));
    tokens.set(key, entry);
    return entry.token;
  };

  const pause = (ms) => new Promise((done) => setTimeout(done, ms));
  const keyOf = (element) => element.getToken ?? element.getAttribute("token-url");

  const isBox = (field) => field.type === "checkbox" || field.type === "radio";

  // A selector that finds the same field, button or link in new content. Null for other elements.
  const selectorOf = (node) => {
    const name = ["id", "name", "data-input", "data-verdict", "data-ask", "data-open", "data-close", "data-page"].find((attribute) => node.hasAttribute(attribute));
    return name ? `[${name}="${CSS.escape(node.getAttribute(name))}"]` : null;
  };

  // Elements with the same token source poll together for changes since they were rendered. At most 3 of these requests wait on the server for a
  // change, because browsers open few connections to one server. Further groups poll every 3 s.
  const groups = new Map();
  let waiting = 0;
  let refreshes = 0;

  const follow = async (key) => {
    const group = groups.get(key) ?? { elements: new Set(), stop: new AbortController() };
    groups.set(key, group);
    group.stop.abort();
    const { signal } = (group.stop = new AbortController());
    for (let trouble = 0, rest = 0; !signal.aborted; ) {
      const elements = [...group.elements].filter((element) => element.position !== undefined);
      if (!elements.length || document.hidden) return;
      const of = elements.every((element) => element.shows()) ? elements.map((element) => element.shows()).join() : "";
      const wait = waiting < 3 ? 25 : 0;
      waiting++;
      try {
        const path = `/embed/changes?since=${Math.min(...elements.map((element) => element.position))}&wait=${wait}` + (of && `&of=${of}`);
        const answer = await elements[0].call(path, undefined, signal);
        if (!answer.ok) throw new Error(`Failed to fetch updates: ${answer.status}`);
        const news = await answer.json();
        await Promise.all(elements.map((element) => element.hear(news)));
        trouble = 0;
        // The pause joins several changes into one refresh. It is random, so that not all viewers send a request at the same moment.
        rest = wait ? (news.reset || news.moved.length ? 250 + Math.random() * 500 : 0) : 3000;
      } catch {
        trouble = Math.min((trouble || 500) * 2, 30_000);
      } finally {
        waiting--;
      }
      await pause(trouble || rest);
    }
  };

  const leave = () => groups.forEach(({ stop }) => stop.abort());
  const comeBack = () => groups.forEach(({ elements }, key) => {
    for (const element of elements) element.refresh();
    follow(key);
  });
  document.addEventListener("visibilitychange", () => (document.hidden ? leave() : comeBack()));
  addEventListener("pagehide", leave);
  addEventListener("pageshow", (event) => event.persisted && comeBack());

  class ApprovalElement extends HTMLElement {
    constructor() {
      super();
      this.attachShadow({ mode: "open" });
      this.place = document.createElement("div");
      this.shadowRoot.append(this.place);
      this.shadowRoot.addEventListener("click", (event) => this.clicked(event));
      this.shadowRoot.addEventListener("submit", (event) => event.preventDefault());
    }

    async connectedCallback() {
      this.shadowRoot.adoptedStyleSheets = [await sheet()];
      await this.refresh();
    }

    disconnectedCallback() { this.leave(); }

    // Leaves the group of polling elements. The next content that is shown joins again with its own position.
    leave() {
      groups.get(this.group)?.elements.delete(this);
      this.position = this.group = undefined;
    }

    async call(path, body, signal, isRepeat) {
      const [key, token] = [keyOf(this), tokenOf(this)];
      const headers = { Authorization: `Bearer ${await token}` };
      if (body) headers["Content-Type"] = "application/json";
      const answer = await fetch(service + path, { method: body ? "POST" : "GET", headers, body: body && JSON.stringify(body), credentials: "omit", signal });
      if (answer.status !== 401 || isRepeat) return answer;
      // By the clock of the device an expired token can still be good, so a refused one is replaced once. Another element may have done that already.
      if (tokens.get(key)?.token === token) tokens.delete(key);
      return this.call(path, body, signal, true);
    }

    // Shows a fragment that the service rendered. Parsing it does not run scripts.
    show(text) {
      const drawn = new DOMParser().parseFromString(text, "text/html").querySelector("[data-embed]");
      const at = this.focused();
      this.put(drawn);
      if (at) this.focusOn(at);
      this.position = Math.max(Number(drawn.dataset.cursor ?? drawn.dataset.position), this.position ?? 0);
      if (this.group || !this.isConnected) return;
      this.group = keyOf(this);
      const group = groups.get(this.group) ?? { elements: new Set(), stop: new AbortController() };
      groups.set(this.group, group);
      group.elements.add(this);
      follow(this.group);
    }

    put(drawn) { this.place.replaceChildren(...drawn.childNodes); }

    // Focuses an element in the new content. When it is gone or hidden, the heading gets the focus, or else the first request of a list.
    focusOn(selector) {
      this.place.querySelector(selector)?.focus();
      if (this.shadowRoot.activeElement) return;
      const heading = this.place.querySelector("h2");
      if (heading) heading.tabIndex = -1;
      (heading ?? this.place.querySelector("button"))?.focus({ preventScroll: true });
    }

    // A selector that finds the focused element again in the new content. Null when nothing in this element has the focus.
    focused() {
      const node = this.shadowRoot.activeElement;
      if (!node || !this.place.contains(node)) return null;
      return selectorOf(node) ?? "h2";
    }

    async hear({ position, cursor = position, reset, moved }) {
      if (this.position === undefined) return;
      // After a reset the old position is invalid.
      if (reset) this.position = cursor;
      if (reset || moved.some((one) => this.concerns(one))) await this.refresh(true);
      if (this.position !== undefined) this.position = Math.max(cursor, this.position);
    }

    say(text) {
      const line = this.place.querySelector("[data-say]") ?? this.place.appendChild(document.createElement("p"));
      line.dataset.say = "";
      line.setAttribute("role", "alert");
      line.textContent = text;
    }

    tell(name, detail) { this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true })); }

    async refresh(throws) {
      const path = this.path();
      if (!path) return;
      const number = ++refreshes;
      try {
        const answer = await this.call(path);
        const text = await answer.text();
        // Answers can arrive in another order than their requests were sent, and the element can show something else by now.
        if (number < this.answered || path !== this.path()) return;
        this.answered = number;
        if (answer.ok) this.show(text);
        else {
          if (throws && answer.status >= 500) throw new Error(`Server error: ${answer.status}`);
          this.say(this.getAttribute("failed-text") ?? `This request could not be loaded (${answer.status}).`);
        }
      } catch (failure) {
        if (throws) throw failure;
        this.say(this.getAttribute("failed-text") ?? "Can't connect to the approval server.");
      }
    }
  }

  // The API's details for these codes are written for programs. The refreshed card shows who decided, and when.
  const refusals = {
    "already-decided": "Your vote wasn't recorded, because the request is no longer pending.",
    "version-mismatch": "Your vote wasn't recorded, because the request has changed. Check the request, and try again.",
    "invalid-request": "Your vote wasn't recorded.",
  };

  customElements.define("approval-card", class extends ApprovalElement {
    static observedAttributes = ["request-id", "open"];

    attributeChangedCallback(name, before, after) {
      if (before === after || !this.isConnected) return;
      if (name === "open" && after === null) this.place.replaceChildren();
      if (name === "request-id" || after === null) this.leave();
      this.refresh();
    }

    path() {
      const id = this.getAttribute("request-id");
      return id && (this.hasAttribute("open") || this.hasAttribute("inline")) ? `/embed/cards/${encodeURIComponent(id)}` : null;
    }

    shows() { return this.getAttribute("request-id"); }

    concerns({ id }) { return id === this.shows(); }

    // The card is a modal dialog, or with the attribute "inline" a dialog in the place of the element. A card that is open is updated and stays open.
    put(drawn) {
      const dialog = this.place.querySelector("dialog");
      if (dialog?.open && this.drawn === this.shows()) {
        const [old, fresh] = [dialog.querySelector("article"), drawn.querySelector("article")];
        this.keep(old, fresh);
        old.replaceWith(fresh);
        const decided = fresh.querySelector("[data-decided]");
        // What was said of the decision stays, because the card may be drawn again a moment later.
        const said = old.querySelector("[data-decided]") ? old.querySelector("[data-say]")?.textContent : !this.own && decided?.textContent;
        if (said) this.say(said);
        // A card that asks again no longer has the vote, because the person took it back elsewhere.
        if (fresh.querySelector("[data-ask]")) this.recorded.textContent = "";
        return;
      }
      super.put(drawn);
      this.drawn = this.shows();
      const shown = this.place.querySelector("dialog");
      shown.addEventListener("close", () => this.closed(), { once: true });
      // Outside the article, which is replaced after each change, because screen readers read out what changes in a status that was there before.
      this.recorded = shown.appendChild(document.createElement("p"));
      this.recorded.setAttribute("role", "status");
      if (this.hasAttribute("inline")) shown.show();
      else shown.showModal();
    }

    // Keeps the text that the person typed: in the new form, or, when there is no form any more, read-only so that it can be copied.
    keep(old, fresh) {
      const isWritten = (field) => isBox(field) ? field.checked !== field.defaultChecked : field.value !== (field.defaultValue ?? "");
      const written = [...old.querySelectorAll("textarea, input, select")].filter(isWritten);
      const [before, after] = [old.querySelector("form"), fresh.querySelector("form")];
      if (before && after) {
        for (const field of written) {
          const same = after.querySelector(selectorOf(field));
          if (same) [same.value, same.checked] = [field.value, field.checked];
        }
        const step = before.querySelector("[data-step]:not([hidden])")?.dataset.step;
        if (before.dataset.revision === after.dataset.revision) for (const part of after.querySelectorAll("[data-step]")) part.hidden = part.dataset.step !== step;
      } else if (before && written.length) {
        for (const part of before.querySelectorAll("[data-step], fieldset, label")) if (!written.some((field) => part.contains(field))) part.remove();
        for (const field of written) [field.readOnly, field.disabled] = [true, isBox(field) || !("readOnly" in field)];
        fresh.querySelector("[data-say]").before(before);
      }
    }

    closed() {
      if (!this.isConnected || !this.hasAttribute("open")) return;
      this.removeAttribute("open");
      this.tell("close", { requestId: this.getAttribute("request-id") });
    }

    clicked(event) {
      const button = event.target.closest("button");
      if (!button) return;
      const verdict = button.dataset.verdict;
      if (button.hasAttribute("data-close")) this.place.querySelector("dialog")?.close();
      else if (button.hasAttribute("data-ask")) this.ask(button.dataset.ask);
      else if (verdict) this.decide(verdict);
    }

    // The first press of a button shows a question. Only the second press decides.
    ask(verdict) {
      if (verdict === "approve" && !this.place.querySelector("form").reportValidity()) return;
      this.promised = this.hold();
      for (const part of this.place.querySelectorAll("[data-step]")) part.hidden = part.dataset.step !== verdict;
      this.place.querySelector(`[data-step="${verdict}"] [data-first]`)?.focus();
    }

    inputs() {
      // A map, because the requester names the inputs, and a plain object already has members such as __proto__.
      // It starts with the fixed values that the card shows, or else with nulls, so that the vote never agrees to a value unseen.
      const form = this.place.querySelector("form");
      const shown = [form.dataset.unset, form.elements.namedItem("fixed")?.value];
      const values = new Map(shown.flatMap((json) => Object.entries(JSON.parse(json ?? "{}"))));
      for (const field of this.place.querySelectorAll("[data-input]")) {
        if (field.type === "radio" && !field.checked) continue;
        const value = field.type === "checkbox" ? field.checked : field.type === "radio" ? field.value === "true" : field.value;
        // A text that is no number is sent as it is, so that the service refuses it. In JSON, NaN would be null, which is no value.
        const isNumber = field.dataset.type === "number" && value.trim() && Number.isFinite(Number(value));
        if (value !== "") values.set(field.dataset.input, isNumber ? Number(value) : value);
      }
      return Object.fromEntries(values);
    }

    hold() { return this.place.querySelector("[data-hold]")?.textContent; }

    // Compares with the hold at the first press, because an open card can miss a lift or be redrawn unnoticed.
    async hasHoldChanged() {
      const promised = this.promised ?? this.hold();
      if (promised) await this.refresh(true);
      this.promised = this.hold();
      return this.promised !== promised;
    }

    async decide(verdict) {
      const form = this.place.querySelector("form");
      const text = form.elements.namedItem("comment").value.trim() || null;
      const body = { [verdict === "reject" ? "reason" : "comment"]: text, revision: Number(form.dataset.revision) };
      if (verdict === "approve" && this.place.querySelector("[data-input], [data-unset]")) body.inputs = this.inputs();
      const id = this.getAttribute("request-id");
      const { recorded } = this;
      // A decision by this vote is not announced like one by others.
      this.own = true;
      try {
        if (verdict === "approve" && await this.hasHoldChanged()) {
          this.say("Your vote wasn't recorded, because the hold has ended or changed. Check the request, and try again.");
          return;
        }
        const answer = await this.call(`/api/approvals/${encodeURIComponent(id)}/${verdict}`, body);
        const result = await answer.json();
        if (answer.ok) {
          this.place.querySelector("form")?.reset();
          await this.refresh();
          const decision = result.status === "pending" ? "" : ` The request was ${result.status}.`;
          recorded.textContent = `Your ${verdict === "approve" ? "approval" : "rejection"} was recorded.${decision}`;
          this.tell(verdict, { requestId: id, status: result.status, approval: result });
        } else {
          await this.refresh();
          this.say([refusals[result.code] ?? result.detail, ...Object.values(result.errors ?? {}).flat()].join(" "));
        }
      } catch {
        this.say("Can't connect to the approval server. Your text is still here. Please try again.");
      } finally {
        this.own = false;
      }
    }
  });

  customElements.define("approval-inbox", class extends ApprovalElement {
    path() { return "/embed/inbox"; }

    shows() { return null; }

    // Approvals in the list, and events after which an approval may wait for a person for whom it did not wait before.
    concerns({ id, types }) {
      return this.place.querySelector(`[data-open="${id}"]`)
        || types.some((type) => /^(requested|stage-opened|escalated|delegat|vote-retracted|reopened)/.test(type));
    }

    clicked(event) {
      const button = event.target.closest("button[data-open]");
      if (!button) return;
      const card = document.createElement("approval-card");
      card.getToken = this.getToken;
      for (const name of ["token-url", "failed-text"]) if (this.hasAttribute(name)) card.setAttribute(name, this.getAttribute(name));
      card.setAttribute("request-id", button.dataset.open);
      card.setAttribute("open", "");
      card.addEventListener("close", () => { card.remove(); this.refresh().then(() => this.place.querySelector("button")?.focus()); });
      this.shadowRoot.append(card);
    }
  });
})();
