// A learner's page. Everything that the server sends is shown as text, never as markup.

/**
 * @typedef {[text: string, columns: number, color: number, ground: number, attributes: number]} Run
 * @typedef {{height: number, background: number, cursor: [number, number] | null,
 *   rows: [number, Run[]][]}} Frame
 * @typedef {{title: string, paragraphs: string[], key: string, question: string,
 *   options: string[]}} Stage
 * @typedef {{name: string, hasHandUp: boolean, notice: string, stage: Stage, vote?: number,
 *   canVote: boolean, counts: number[]}} Room
 * @typedef {{number: number, name: string, text: string}} Edit
 * @typedef {{frame?: Frame, room?: {state: Room}, editor?: Edit, files?: {names: string[]},
 *   download?: {name: string, text: string}, copy?: {text: string}, notice?: {text: string},
 *   closed?: {reason: string}}} PageOutput
 * @typedef {{type: string, name?: string, text?: string, x?: number, y?: number,
 *   number?: number}} PageInput
 */

/**
 * @template {HTMLElement} T
 * @param {string} id
 * @param {new () => T} type
 */
function find(id, type) {
  const found = document.getElementById(id);
  if (found instanceof type) return found;
  throw new Error(`the page has no #${id}`);
}

/** @param {string} id */
const part = (id) => find(id, HTMLElement);

/** @param {string} id */
const dialog = (id) => find(id, HTMLDialogElement);

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {string} text
 */
function make(tag, text = "") {
  const made = document.createElement(tag);
  made.textContent = text;
  return made;
}

const textLimit = 256 << 10;
const terminal = part("terminal");
const grid = part("screen");
const keyboard = find("keyboard", HTMLTextAreaElement);
const draft = find("draft", HTMLTextAreaElement);
const cell = { width: 8, height: 16 };

/** @type {WebSocket | undefined} */
let socket;
/** @type {Room | undefined} */
let room;
/** @type {Edit | undefined} */
let edit;
/** The last frame of each row that is not drawn yet. @type {Map<number, Run[]>} */
const staleRows = new Map();
let hasDashboard = Math.min(screen.width, screen.height) >= 500 && innerWidth >= 600;
let heardAt = 0;
let noticeTimer = 0;

// The connection

/** @param {PageInput} input */
function send(input) {
  if (new Blob([input.text ?? ""]).size > textLimit) {
    notify(`That is larger than ${textLimit >> 10} KiB.`);
    return false;
  }
  if (socket?.readyState !== WebSocket.OPEN) return false;
  socket.send(JSON.stringify(input));
  return true;
}

/** @param {string} text */
function notify(text) {
  part("notice").textContent = text;
  if (edit) part("advice").textContent = text;
  clearTimeout(noticeTimer);
  noticeTimer = setTimeout(() => {
    noticeTimer = 0;
    part("notice").textContent = room?.notice ?? "";
  }, 6000);
}

function disconnect() {
  if (socket) socket.onclose = socket.onmessage = null;
  socket?.close();
  socket = undefined;
}

function retry() {
  disconnect();
  notify("The server does not answer. Trying again…");
  setTimeout(connect, 500 + Math.random() * 1000);
}

async function connect() {
  const answer = await fetch("seat", { method: "POST" }).catch(() => undefined);
  const isRefused = answer !== undefined && answer.status >= 400 && answer.status < 500;
  part("join").hidden = !isRefused;
  part("class").hidden = isRefused;
  if (isRefused) {
    part("refusal").textContent = answer.status === 401 ? "" : await answer.text();
    return part("name").focus();
  }
  if (!answer?.ok) return retry();
  history.replaceState(null, "", location.pathname);
  disconnect();
  socket = new WebSocket(new URL("socket", location.href).href.replace(/^http/, "ws"));
  heardAt = Date.now();
  socket.onopen = () => {
    clearTimeout(noticeTimer);
    noticeTimer = 0;
    layOut();
  };
  socket.onclose = retry;
  socket.onmessage = (event) => {
    heardAt = Date.now();
    receive(JSON.parse(event.data));
  };
}

// After a sleep, a socket can look open although the server has dropped it.
setInterval(() => socket && Date.now() - heardAt > 25000 && retry(), 2000);

/** @param {PageOutput} output */
function receive({ frame, room: news, editor, files, download, copy, notice, closed }) {
  if (frame) draw(frame);
  if (news) showRoom(news.state);
  if (editor) openEditor(editor);
  if (files) listFiles(files.names);
  if (download) saveFile(download.name, download.text);
  if (copy) copyText(copy.text);
  if (notice) notify(notice.text);
  if (closed) {
    disconnect();
    part("reason").textContent = closed.reason;
    dialog("closed").showModal();
  }
}

find("code", HTMLInputElement).value = location.hash.slice(1);
dialog("closed").onclose = connect;

part("join").onsubmit = async (event) => {
  event.preventDefault();
  const [name, code] = ["name", "code"].map((id) => find(id, HTMLInputElement).value);
  const body = JSON.stringify({ name, code });
  const answer = await fetch("join", { method: "POST", body }).catch(() => undefined);
  if (answer?.ok) return connect();
  part("refusal").textContent = (await answer?.text()) ?? "The server does not answer.";
};

// The dashboard

/** Chooses the text size, and tells the server how many cells fit. A hidden tab asks for none. */
function layOut() {
  terminal.hidden = part("tools").hidden = !hasDashboard;
  part("follow").hidden = hasDashboard;
  part("mode").textContent = hasDashboard ? "Teacher's scene" : "My cluster";
  if (!hasDashboard || document.hidden) return void send({ type: "view" });
  const { clientWidth: width, clientHeight: height } = terminal;
  const size = Math.max(7, Math.min(15, Math.floor(width / 49), Math.floor(height / 29)));
  cell.height = Math.floor(size * 1.17);
  terminal.style.fontSize = `${size}px`;
  terminal.style.setProperty("--row", `${cell.height}px`);
  cell.width = part("ruler").getBoundingClientRect().width / 10;
  send({ type: "view", x: Math.floor(width / cell.width), y: Math.floor(height / cell.height) });
  if (!document.querySelector("dialog[open]")) keyboard.focus();
}

/** @param {number} rgb */
const cssColor = (rgb) => `#${rgb.toString(16).padStart(6, "0")}`;

/** @param {Run} run */
function span([text, columns, color, ground, attributes]) {
  const made = make("span", text);
  const [front, back] = attributes & 16 ? [ground, color] : [color, ground];
  made.style.width = `${columns * cell.width}px`;
  made.style.color = cssColor(front) + (attributes & 2 ? "a0" : "");
  made.style.background = cssColor(back);
  if (attributes & 1) made.style.fontWeight = "bold";
  if (attributes & 4) made.style.fontStyle = "italic";
  if (attributes & 72) made.style.textDecoration = attributes & 8 ? "underline" : "line-through";
  return made;
}

function selectedText() {
  const selection = getSelection();
  return selection && grid.contains(selection.anchorNode) ? selection.toString() : "";
}

/** Replacing a row would end a selection, so the screen stands still while there is one. */
function drawRows() {
  if (selectedText()) return;
  for (const [y, runs] of staleRows) grid.children[y]?.replaceChildren(...runs.map(span));
  staleRows.clear();
}

/** @param {Frame} frame */
function draw({ height, background, cursor, rows }) {
  while (grid.children.length < height) grid.append(make("div"));
  while (grid.children.length > height) grid.lastChild?.remove();
  for (const [y, runs] of rows) staleRows.set(y, runs);
  drawRows();
  terminal.style.background = cssColor(background);
  const { style } = part("cursor");
  part("cursor").hidden = !cursor;
  if (cursor) [style.left, style.top] = [`${cursor[0] * cell.width}px`, `${cursor[1] * cell.height}px`];
}

/** @type {Record<string, string | undefined>} */
const keyNames = {
  Enter: "enter", Tab: "tab", Escape: "esc", Backspace: "backspace", Delete: "delete",
  ArrowUp: "up", ArrowDown: "down", ArrowLeft: "left", ArrowRight: "right",
  Home: "home", End: "end", PageUp: "page-up", PageDown: "page-down", F1: "f1", " ": "space",
};

/**
 * The key's name for the dashboard; nothing for one that is left to the browser.
 * @param {KeyboardEvent} event
 */
function keyName(event) {
  const { key, code, ctrlKey, altKey, shiftKey } = event;
  if (event.metaKey || event.isComposing) return undefined;
  if (altKey && !ctrlKey && /^Key[TNW]$/.test(code)) return `ctrl-${code.slice(3).toLowerCase()}`;
  if (keyNames[key]) return (shiftKey && key === "Tab" ? "shift-" : "") + keyNames[key];
  if ([...key].length !== 1) return undefined;
  if (!ctrlKey || altKey) return key;
  const isCopy = key === "c" && selectedText();
  return /^[a-uw-z\]]$/.test(key) && !isCopy ? `ctrl-${key}` : undefined;
}

/** @param {Event} event */
const isForDashboard = ({ target }) =>
  hasDashboard && !part("class").hidden && (target === keyboard || target === document.body);

document.addEventListener("keydown", (event) => {
  if (!isForDashboard(event)) return;
  if (event.key === "Escape" && event.shiftKey) return part("hand").focus();
  const name = keyName(event);
  if (!name) return;
  event.preventDefault();
  getSelection()?.removeAllRanges();
  keyboard.blur();
  keyboard.focus();
  send({ type: "key", name });
});

// Dead keys, input methods and on-screen keyboards give text instead of keys.
function sendTyped() {
  for (const name of keyboard.value) send({ type: "key", name: name === "\n" ? "enter" : name });
  keyboard.value = "";
}
keyboard.addEventListener("input", (event) => event instanceof InputEvent && event.isComposing || sendTyped());
keyboard.addEventListener("compositionend", sendTyped);

document.addEventListener("paste", (event) => {
  if (!isForDashboard(event)) return;
  event.preventDefault();
  send({ type: "paste", text: event.clipboardData?.getData("text").replace(/\r\n/g, "\n") });
});

document.addEventListener("copy", (event) => {
  if (!selectedText()) return;
  event.preventDefault();
  event.clipboardData?.setData("text/plain", selectedText().replace(/ +$/gm, ""));
  getSelection()?.removeAllRanges();
});

document.addEventListener("selectionchange", drawRows);

/**
 * The Clipboard API needs HTTPS.
 * @param {string} text
 */
function copyText(text) {
  keyboard.value = text;
  keyboard.select();
  if (!document.execCommand("copy")) saveFile("copied.txt", text);
  keyboard.value = "";
}

/**
 * @param {string} type
 * @param {MouseEvent} event
 */
function point(type, event) {
  const { left, top } = grid.getBoundingClientRect();
  const [x, y] = [(event.clientX - left) / cell.width, (event.clientY - top) / cell.height];
  send({ type, x: Math.floor(x), y: Math.floor(y) });
}

// A click event is lost if its row is replaced while the button is down.
terminal.addEventListener("mouseup", (event) => {
  if (event.button !== 0 || selectedText()) return;
  point("click", event);
  keyboard.focus();
});

terminal.addEventListener("contextmenu", (event) => {
  if (selectedText()) return;
  event.preventDefault();
  point("menu", event);
});

let wheeled = 0;
terminal.addEventListener("wheel", (event) => {
  if (event.ctrlKey) return;
  wheeled += event.deltaY * (event.deltaMode ? cell.height : 1);
  if (Math.abs(wheeled) < 2 * cell.height) return;
  point(wheeled < 0 ? "wheelUp" : "wheelDown", event);
  wheeled = 0;
});

new ResizeObserver(layOut).observe(terminal);
document.addEventListener("visibilitychange", layOut);

for (const button of document.querySelectorAll("button")) {
  const name = button.dataset.key;
  if (name) button.onclick = () => send({ type: "key", name });
  if (button.closest("header")) button.onmousedown = (event) => event.preventDefault();
}
part("help").onclick = () => dialog("keys").showModal();
part("mode").onclick = () => {
  hasDashboard = !hasDashboard;
  layOut();
};

// The teacher's scene

part("hand").onclick = () => send({ type: "hand", number: room?.hasHandUp ? 0 : 1 });

/** @param {Room} state */
function showRoom(state) {
  const { stage, vote, canVote, counts } = (room = state);
  part("who").textContent = state.name;
  if (!noticeTimer || state.notice) part("notice").textContent = state.notice;
  part("hand").textContent = state.hasHandUp ? "Lower hand" : "Raise hand";
  part("hand").classList.toggle("primary", state.hasHandUp);
  part("scene").textContent = stage.title || "The teacher has no lesson open.";
  part("narration").replaceChildren(...stage.paragraphs.map((text) => make("p", text)));
  part("question").textContent = stage.question;
  part("options").replaceChildren(...stage.options.map((label, number) => {
    const button = make("button", label);
    if (counts.length) button.append(make("b", `${counts[number]} vote${counts[number] === 1 ? "" : "s"}`));
    button.disabled = !canVote;
    button.setAttribute("aria-pressed", String(number === vote));
    button.onclick = () => send({ type: "vote", name: stage.key, number });
    return button;
  }));
  const status = vote === undefined ? "Choose an answer." : "You can still change your answer.";
  part("voting").textContent = !stage.question ? "" : canVote ? status : "Voting is closed.";
}

// The editor and files

/**
 * What has been typed survives a reload.
 * @param {Edit} opened
 */
function openEditor(opened) {
  if (edit?.number === opened.number) return;
  edit = opened;
  part("file").textContent = opened.name;
  part("advice").textContent = "Ctrl+S saves. Tab indents.";
  draft.value = sessionStorage.getItem(`edit-${opened.number}`) ?? opened.text;
  if (!dialog("editor").open) dialog("editor").showModal();
  draft.setSelectionRange(0, 0);
  draft.scrollTop = 0;
}

/** @param {"save" | "cancel"} type */
function closeEditor(type) {
  if (!send({ type, number: edit?.number, text: type === "save" ? draft.value : "" })) return;
  sessionStorage.clear();
  edit = undefined;
  dialog("editor").close();
  keyboard.focus();
}

part("save").onclick = () => closeEditor("save");
part("cancel").onclick = () => closeEditor("cancel");
// Esc is a habit from vi, and must not throw the edit away.
dialog("editor").onclose = () => edit && !dialog("editor").open && dialog("editor").showModal();
draft.addEventListener("input", () => sessionStorage.setItem(`edit-${edit?.number}`, draft.value));
draft.addEventListener("keydown", (event) => {
  if (event.key === "s" && (event.ctrlKey || event.metaKey)) closeEditor("save");
  else if (event.key === "Tab" && !event.shiftKey) document.execCommand("insertText", false, "  ");
  else if (event.key !== "Escape") return;
  event.preventDefault();
});

/** @param {FileList | null | undefined} files */
async function upload(files) {
  for (const file of [...(files ?? [])]) {
    try {
      if (file.size > textLimit) throw new RangeError();
      const text = new TextDecoder("utf-8", { fatal: true }).decode(await file.arrayBuffer());
      send({ type: "upload", name: file.name, text });
    } catch {
      notify(`${file.name} is not UTF-8 text of up to ${textLimit >> 10} KiB.`);
    }
  }
  chooser.value = "";
}

const chooser = find("chooser", HTMLInputElement);
chooser.addEventListener("change", () => upload(chooser.files));
part("upload").onclick = () => chooser.click();
terminal.addEventListener("dragover", (event) => event.preventDefault());
terminal.addEventListener("drop", (event) => {
  event.preventDefault();
  upload(event.dataTransfer?.files);
});

part("list").onclick = () => send({ type: "list" });

/** @param {string[]} names */
function listFiles(names) {
  const buttons = names.map((name) => {
    const button = make("button", name);
    button.onclick = () => send({ type: "download", name });
    return button;
  });
  const advice = make("p", "None yet. Try :get deploy -o yaml > mine.yaml");
  part("files").replaceChildren(...(names.length ? buttons : [advice]));
  if (!dialog("downloads").open) dialog("downloads").showModal();
}

/**
 * @param {string} name
 * @param {string} text
 */
function saveFile(name, text) {
  const link = make("a");
  link.href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}

connect();
