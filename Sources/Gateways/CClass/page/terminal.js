// The learner's dashboard: its size, the keyboard, the mouse and the clipboard.

import { Grid } from "./grid.js";
import { send, type } from "./link.js";
import { find, part, saveFile } from "./parts.js";

const pane = part("terminal");
const keyboard = find("keyboard", HTMLTextAreaElement);
const grid = new Grid(pane, part("screen"));
export const projector = new Grid(part("projector"), part("projected"));

/** The smallest stage. Where a screen is wider than the window, it scrolls, because smaller text cannot be read. */
const least = { columns: 40, rows: 16, textSize: 13 };

/** Chooses the text size, and returns how many cells fit. */
export function fit() {
  const { clientWidth: width, clientHeight: height } = pane;
  grid.setTextSize(Math.max(least.textSize, Math.min(15, Math.floor(width / 49), Math.floor(height / 29))));
  return {
    x: Math.max(least.columns, Math.floor(width / grid.cell.width)),
    y: Math.max(least.rows, Math.floor(height / grid.cell.height)),
  };
}

export function focus() {
  if (!document.querySelector("dialog[open]") && !selectedText()) keyboard.focus({ preventScroll: true });
}

/** @param {import("./grid.js").Frame} frame */
export function draw(frame) {
  grid.draw(frame);
  const cursor = part("cursor");
  cursor.hidden = !frame.cursor;
  if (!frame.cursor) return;
  const place = [`calc(${frame.cursor[0]} * var(--column))`, `calc(${frame.cursor[1]} * var(--row))`];
  if (place.join() === cursor.dataset.place) return;
  cursor.dataset.place = place.join();
  // An input method opens its window where the text is typed.
  for (const { style } of [cursor, keyboard]) [style.left, style.top] = place;
  cursor.scrollIntoView({ block: "nearest", inline: "nearest" });
}

// Keys

/** @type {Record<string, string | undefined>} */
const keyNames = {
  Enter: "enter", Tab: "tab", Escape: "esc", Backspace: "backspace", Delete: "delete",
  ArrowUp: "up", ArrowDown: "down", ArrowLeft: "left", ArrowRight: "right",
  Home: "home", End: "end", PageUp: "page-up", PageDown: "page-down", F1: "f1", " ": "space",
};

/**
 * With Alt, these stand for the Ctrl keys that a browser keeps. A Mac types the signs.
 * @type {Record<string, string | undefined>}
 */
const reserved = { t: "t", n: "n", r: "r", w: "w", "†": "t", "®": "r", "∑": "w" };

/** With Alt, these edit a line as in bash. */
const editingKeys = "bdf.";

/** With Ctrl, these find, reload and paste. */
const browserLetters = "frv";

/**
 * The key's name for the dashboard; nothing for one that is left to the browser.
 * @param {KeyboardEvent} event
 */
function keyName(event) {
  const { key, ctrlKey, altKey, shiftKey } = event;
  if (event.metaKey || event.isComposing) return undefined;
  if (keyNames[key]) {
    return ctrlKey || altKey ? undefined : (shiftKey && key === "Tab" ? "shift-" : "") + keyNames[key];
  }
  if ([...key].length !== 1) return undefined;
  if (ctrlKey && !altKey) {
    // Caps Lock gives capitals too.
    const letter = shiftKey ? key : key.toLowerCase();
    const isBrowsers = browserLetters.includes(letter) || letter === "c" && selectedText();
    return /^[a-z\]]$/.test(letter) && !isBrowsers ? `ctrl-${letter}` : undefined;
  }
  if (altKey && !ctrlKey && reserved[key]) return `ctrl-${reserved[key]}`;
  if (altKey && !ctrlKey && editingKeys.includes(key)) return `alt-${key}`;
  // AltGr and a Mac's Option key type signs. With a plain letter or digit, Alt is a shortcut.
  return altKey && /^[a-z0-9]$/i.test(key) ? undefined : key;
}

/** @param {string[]} names */
function press(...names) {
  const control = part("control");
  if (control.getAttribute("aria-pressed") === "true" && /^[a-z\]]$/.test(names[0])) {
    names[0] = `ctrl-${names[0]}`;
  }
  control.setAttribute("aria-pressed", "false");
  type({ type: "key", names });
}

/** @param {Event} event */
const isForDashboard = ({ target }) =>
  !pane.hidden && !part("class").hidden && (target === keyboard || target === document.body);

document.addEventListener("keydown", (event) => {
  if (!isForDashboard(event)) return;
  if (event.key === "Escape" && event.shiftKey) return part("hand").focus();
  const name = keyName(event);
  if (!name && event.key !== "Dead") return;
  if (selectedText()) {
    getSelection()?.removeAllRanges();
    keyboard.blur();
  }
  focus();
  if (!name) return;
  event.preventDefault();
  press(name);
});

// Dead keys, input methods and on-screen keyboards give text instead of keys.
function sendTyped() {
  const names = [...keyboard.value.slice(0, 5000)].map((name) => name === "\n" ? "enter" : name);
  if (keyboard.value.length > 5000) type({ type: "paste", text: keyboard.value });
  else if (names.length) press(...names);
  keyboard.value = "";
}
keyboard.addEventListener("input", (event) => event instanceof InputEvent && event.isComposing || sendTyped());
keyboard.addEventListener("compositionend", sendTyped);

for (const button of document.querySelectorAll("button")) {
  const name = button.dataset.key;
  if (name) button.onclick = () => press(name);
}
part("control").onclick = () => {
  const control = part("control");
  control.setAttribute("aria-pressed", String(control.getAttribute("aria-pressed") !== "true"));
  focus();
};

// The clipboard

/** Only the seat knows which of the selected rows are parts of one wrapped line. */
let unwrapped = { rows: "", text: "" };

/** @param {typeof unwrapped} selection */
export function noteSelection(selection) {
  unwrapped = selection;
}

const selectedText = () => grid.selectedText() || projector.selectedText();

document.addEventListener("paste", (event) => {
  if (!isForDashboard(event)) return;
  event.preventDefault();
  type({ type: "paste", text: event.clipboardData?.getData("text").replace(/\r\n/g, "\n") });
});

document.addEventListener("copy", (event) => {
  const rows = selectedText();
  if (!rows) return;
  event.preventDefault();
  event.clipboardData?.setData("text/plain", rows === unwrapped.rows ? unwrapped.text : rows);
  getSelection()?.removeAllRanges();
});

let selectionTimer = 0;
document.addEventListener("selectionchange", () => {
  clearTimeout(selectionTimer);
  selectionTimer = setTimeout(() => {
    const text = grid.selectedText();
    if (text.includes("\n")) send({ type: "select", text });
  }, 30);
});

/**
 * The Clipboard API needs HTTPS.
 * @param {string} text
 */
export function copyText(text) {
  keyboard.value = text;
  keyboard.select();
  if (!document.execCommand("copy")) saveFile("copied.txt", text);
  keyboard.value = "";
}

// The mouse

/**
 * @param {string} type
 * @param {MouseEvent} event
 */
const point = (type, event) => send({ type, ...grid.cellAt(event) });

// A click event is lost if its row is replaced while the button is down.
pane.addEventListener("mouseup", (event) => {
  if (event.button !== 0 || selectedText()) return;
  point("click", event);
  focus();
});

pane.addEventListener("contextmenu", (event) => {
  if (selectedText()) return;
  event.preventDefault();
  point("menu", event);
});

let wheeled = 0;
pane.addEventListener("wheel", (event) => {
  if (event.ctrlKey) return;
  wheeled += event.deltaY * (event.deltaMode ? grid.cell.height : 1);
  if (Math.abs(wheeled) < 2 * grid.cell.height) return;
  point(wheeled < 0 ? "wheelUp" : "wheelDown", event);
  wheeled = 0;
});
