// Shows the names in a field of Picker.razor as chips, followed by an entry for the next name.
// The hidden field always contains the whole text, so forms, drafts and live updates treat it like any other field.

// The same rules as in GroupsField and PrincipalLines. The other kinds of picker take one name.
const lists = {
  groups: { separator: ", ", split: (text) => text.match(/(?:"[^"]*"?|[^,"\r\n])+/g)?.filter((name) => /[^\s"]/.test(name)) ?? [] },
  principals: {
    separator: "\n",
    split: (text) => text.split(/[\r\n]/).flatMap((line) => (line.includes("=") ? line : line.split(/[,;]/))),
  },
};
const inherited = ["aria-invalid", "autocapitalize", "autocomplete", "autofocus", "dir", "maxlength", "spellcheck"];

function create(tag, attributes, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  return element;
}

export class Chips {
  #names = [];
  #text = "";
  #labels = new Map();
  #isRequired = false;
  #status = create("span", { class: "sr", "aria-live": "polite" });
  #row;

  constructor(field) {
    const { id } = field;
    this.field = field;
    this.kind = field.parentElement.dataset.picker;
    this.isList = this.kind in lists;
    this.#row = create("span", { id: `${id}-chips`, class: "picker-chips" });
    this.entry = create("input", { id: `${id}-entry`, role: "combobox", "aria-expanded": false, "aria-autocomplete": "list" });
    this.options = create("div", { id: `${id}-options`, class: "picker-options", role: "listbox", tabindex: -1, popover: "manual" });
    this.options.ariaLabel = "Suggestions";
    this.entry.setAttribute("aria-controls", this.options.id);
    this.box = create("div", { class: "picker-box" }, this.#row, this.entry, this.options, this.#status);
    // The user may have started typing before this script was loaded.
    if (field === document.activeElement && field.value !== field.defaultValue) {
      this.#text = field.value;
      this.#names = this.#split(`${field.value}.`);
      this.entry.value = this.#names.pop().slice(0, -1);
      this.#render();
    }
  }

  /** The position of the entry's caret in the whole text. */
  get caret() {
    return this.typed.length - this.entry.value.length + this.entry.selectionStart;
  }

  /** The whole text including the entry, even if that is empty. */
  get typed() {
    return this.isList ? this.#join([...this.#names, this.entry.value]) : this.entry.value;
  }

  /** The name at the end of the text. */
  get last() {
    return this.#split(this.typed).at(-1);
  }

  /** Takes the field's place, again after each change to the page. Returns true if something else has changed the text. */
  attach() {
    const { field, entry } = this;
    const hasFocus = field === document.activeElement;
    if (this.box.parentElement !== field.parentElement) field.before(this.box);
    field.parentElement.querySelector("label").htmlFor = entry.id;
    for (const name of inherited) {
      if (field.hasAttribute(name)) entry.setAttribute(name, field.getAttribute(name));
      else entry.removeAttribute(name);
    }
    entry.setAttribute("aria-describedby", `${this.#row.id} ${field.getAttribute("aria-describedby")}`);
    // Browsers cannot report a missing value in a hidden field.
    this.#isRequired ||= field.required;
    field.required = false;
    const isChanged = field.value !== this.#text;
    if (isChanged) this.#read();
    this.#prompt();
    if (hasFocus) entry.focus({ preventScroll: true });
    return isChanged;
  }

  /** Copies the entry to the field. In a field for one name, typing replaces the chip. */
  type() {
    if (!this.isList) this.#names = [];
    this.#write();
  }

  /** Replaces the whole text, and turns all of it into chips. */
  set(text) {
    const before = this.#names;
    this.field.value = this.#join([...new Set(this.#split(text))]);
    this.#read();
    const added = this.#names.filter((name) => !before.includes(name)).map((name) => `Added ${name}.`);
    const removed = before.filter((name) => !this.#names.includes(name)).map((name) => `Removed ${name}.`);
    this.#status.textContent = [...removed, ...added].join(" ");
  }

  /** Replaces one chip, and keeps what the user has typed after it. Returns false if the chip is gone. */
  replace(name, chosen) {
    if (!this.#names.includes(name)) return false;
    this.#names = [...new Set(this.#names.map((each) => (each === name ? chosen : each)))];
    this.#write();
    this.#status.textContent = `Added ${chosen}.`;
    return true;
  }

  /** The whole text without one chip. */
  without(index) {
    return this.#join([...this.#names.toSpliced(index, 1), this.entry.value]);
  }

  /** Replaces the names as typed with the labels that the server has rendered for them. */
  label(labels) {
    for (const [index, name] of this.#names.slice(0, labels.length).entries()) {
      this.#labels.set(name, labels[index]);
      this.#row.children[index].firstChild.replaceWith(labels[index].cloneNode(true));
    }
  }

  #split(text) {
    return (lists[this.kind]?.split(text) ?? [text]).map((name) => name.trim()).filter(Boolean);
  }

  #join(names) {
    return names.join(lists[this.kind]?.separator ?? "");
  }

  #write() {
    this.#text = this.field.value = this.#join([...this.#names, this.entry.value].filter(Boolean));
    this.#render();
  }

  #read() {
    this.#text = this.field.value;
    this.#names = this.#split(this.#text);
    this.entry.value = "";
    this.#render();
  }

  /** Keeps the unchanged chips at the start, because one of their buttons may have the focus. */
  #render() {
    const chips = [...this.#row.children];
    let kept = 0;
    while (kept < chips.length && chips[kept].dataset.name === this.#names[kept]) kept++;
    for (const chip of chips.slice(kept)) chip.remove();
    this.#row.append(...this.#names.map((name, index) => this.#chip(name, index)).slice(kept));
    this.#prompt();
  }

  #chip(name, index) {
    // The scripts take the first unnamed button of a form for its submit button.
    const button = create("button", { type: "button", name: "remove-chip", value: index, "aria-label": `Remove ${name}` });
    const label = this.#labels.get(name)?.cloneNode(true) ?? create("bdi", {}, name);
    return create("span", { class: "picker-chip", "data-name": name }, label, button);
  }

  #prompt() {
    const isEmpty = this.#names.length === 0;
    this.entry.required = this.#isRequired && isEmpty;
    this.entry.placeholder = isEmpty ? this.field.placeholder : "";
  }
}
