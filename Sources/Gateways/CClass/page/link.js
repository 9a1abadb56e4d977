// Joining the class, and the connection to its server.

import { clearNotice, dialog, find, notify, part } from "./parts.js";

/**
 * @typedef {{type: string, name?: string, names?: string[], text?: string, x?: number, y?: number,
 *   number?: number}} PageInput
 */

export const textLimit = 256 << 10;
const outboxLimit = 5000;
const seatInUse = 409;
/** Tells this page's wrong codes from those of others at the same address. */
const browser = Math.random().toString(36).slice(2);

/** @type {WebSocket | undefined} */
let socket;
let heardAt = 0;
let hasEnded = false;
/**
 * The keys and pastes that are not sent yet.
 * @type {PageInput[]}
 */
let outbox = [];
let outboxTimer = 0;
/** The seat's run that they were typed for, and whether this connection has confirmed it. */
let run = 0;
let isSameRun = false;
/** @type {{opened: () => void, received: (output: any) => void}} */
let listener;

export const isConnected = () => socket?.readyState === WebSocket.OPEN;

/** @param {PageInput} input */
function fits({ text = "" }) {
  if (new Blob([text]).size <= textLimit) return true;
  notify(`That is larger than ${textLimit >> 10} KiB.`);
  return false;
}

/**
 * Returns whether it was sent.
 * @param {PageInput} input
 */
export function send(input) {
  if (!fits(input) || !isConnected()) return false;
  flush();
  socket?.send(JSON.stringify(input));
  return true;
}

/**
 * Sends keys or a paste. They wait through an outage, and a burst goes as one message.
 * @param {PageInput} input
 */
export function type(input) {
  const last = outbox[outbox.length - 1];
  if (!fits(input)) return;
  if (outbox.length > 100 || (last?.names?.length ?? 0) > outboxLimit) {
    return notify("Too much was typed at once, so the rest was dropped.");
  }
  if (last?.names && input.names) last.names = last.names.concat(input.names);
  else outbox.push(input);
  if (!outboxTimer) flush();
}

function flush() {
  if (!isConnected() || !isSameRun || !outbox.length) return;
  for (const input of outbox.splice(0)) socket?.send(JSON.stringify(input));
  clearTimeout(outboxTimer);
  outboxTimer = setTimeout(() => {
    outboxTimer = 0;
    flush();
  }, 10);
}

/**
 * A restarted seat has closed its shell, where the same keys would do something else.
 * @param {number | undefined} current
 * @param {boolean} isTyping
 */
export function noteRun(current, isTyping) {
  const hasRestarted = run !== 0 && current !== run;
  if (hasRestarted && (isTyping || outbox.length)) {
    if (outbox.some((input) => input.type !== "restarted")) {
      notify("Your cluster has restarted, so what you typed meanwhile was dropped.");
    }
    outbox = [{ type: "restarted" }];
  }
  run = current ?? 0;
  // Without a run, there is no seat to take the keys yet.
  isSameRun = run !== 0;
  flush();
}

function disconnect() {
  if (socket) socket.onclose = socket.onmessage = null;
  socket?.close();
  socket = undefined;
  isSameRun = false;
}

function retry(reason = "The server does not answer. Trying again…") {
  disconnect();
  if (!hasEnded) notify(reason);
  setTimeout(connect, (hasEnded ? 3000 : 500) + Math.random() * 1000);
}

/** @param {boolean} isOver */
function setEnded(isOver) {
  hasEnded = isOver;
  part("ended").hidden = !isOver;
  part("class").hidden = isOver;
}

async function connect() {
  const answer = await fetch("seat", { method: "POST" }).catch(() => undefined);
  if (answer?.status === seatInUse) {
    part("class").hidden = false;
    return retry(`${await answer.text()} Trying again…`);
  }
  if (answer && answer.status >= 400 && answer.status < 500) {
    part("join").hidden = false;
    part("class").hidden = part("ended").hidden = true;
    part("refusal").textContent = answer.status === 401 ? "" : await answer.text();
    return part("name").focus();
  }
  part("join").hidden = true;
  setEnded(hasEnded);
  if (!answer?.ok) return retry();
  history.replaceState(null, "", location.pathname);
  disconnect();
  socket = new WebSocket(new URL("socket", location.href).href.replace(/^http/, "ws"));
  heardAt = Date.now();
  socket.onopen = () => {
    // The connection may have brought a new token. Using it replaces the old one.
    fetch("seat", { method: "POST" }).catch(() => undefined);
    setEnded(false);
    clearNotice();
    listener.opened();
  };
  socket.onclose = () => retry();
  socket.onmessage = (event) => {
    heardAt = Date.now();
    const output = JSON.parse(event.data);
    if (output.ended) setEnded(true);
    if (!output.closed) return listener.received(output);
    disconnect();
    part("reason").textContent = output.closed.reason;
    dialog("closed").showModal();
  };
}

/** @param {typeof listener} given */
export function start(given) {
  listener = given;
  find("code", HTMLInputElement).value = location.hash.slice(1);
  dialog("closed").onclose = connect;
  // After a sleep, a socket can look open although the server has dropped it.
  setInterval(() => socket && Date.now() - heardAt > 25000 && retry(), 2000);
  connect();
}

part("join").onsubmit = async (event) => {
  event.preventDefault();
  const [name, code] = ["name", "code"].map((id) => find(id, HTMLInputElement).value);
  const body = JSON.stringify({ name, code, browser });
  const answer = await fetch("join", { method: "POST", body }).catch(() => undefined);
  if (answer?.ok) return connect();
  part("refusal").textContent = (await answer?.text()) ?? "The server does not answer.";
};
