// A learner's page: what it shows of the room, and which of its panes are open.

import { listFiles, openEditor, saveArchive } from "./editor.js";
import { isConnected, noteRun, send, start } from "./link.js";
import { confirmThen, dialog, make, notify, part, saveFile, setStandingNotice } from "./parts.js";
import { copyText, draw, fit, focus, noteSelection, projector } from "./terminal.js";

/**
 * @typedef {import("./grid.js").Frame} Frame
 * @typedef {{title: string, paragraphs: string[], key: string, question: string,
 *   options: string[], feedback: string[]}} Stage
 * @typedef {{name: string, hasHandUp: boolean, notice: string, stage: Stage, vote?: number,
 *   canVote: boolean, counts: number[], canJoin: boolean, isInExam: boolean, isPaused: boolean,
 *   isShared: boolean, speech?: {number: number, text: string}, run?: number}} Room
 * @typedef {{frame?: Frame, projector?: Frame, room?: {state: Room},
 *   editor?: import("./editor.js").Edit, files?: {names: string[]},
 *   download?: {name: string, text: string}, archive?: {base64: string}, copy?: {text: string},
 *   selection?: {rows: string, text: string}, notice?: {text: string}}} PageOutput
 */

/** @type {Room | undefined} */
let room;
let hasDashboard = Math.min(screen.width, screen.height) >= 500 && innerWidth >= 600;
/** Whether the learner's dashboard stays open beside the teacher's screen. */
let isBeside = false;
let projected = { width: 100, height: 30 };
let dismissedSpeech = 0;

/** @param {PageOutput} output */
function received(output) {
  if (output.frame) draw(output.frame);
  if (output.projector) project(output.projector);
  if (output.room) showRoom(output.room.state);
  if (output.editor) openEditor(output.editor);
  if (output.files) listFiles(output.files.names);
  if (output.download) saveFile(output.download.name, output.download.text);
  if (output.archive) saveArchive(output.archive.base64);
  if (output.copy) copyText(output.copy.text);
  if (output.selection) noteSelection(output.selection);
  if (output.notice) notify(output.notice.text);
}

// The panes

/** Tells the server how many cells fit. A hidden tab asks for none. */
function layOut() {
  const isShared = room?.isShared ?? false;
  const isOwnShown = hasDashboard && (!isShared || isBeside);
  part("terminal").hidden = part("tools").hidden = part("touch").hidden = !isOwnShown;
  part("follow").hidden = hasDashboard;
  part("strip").hidden = !hasDashboard;
  part("projector").hidden = !isShared;
  part("panes").classList.toggle("following", !hasDashboard);
  part("beside").hidden = !isShared;
  part("beside").textContent = isBeside ? "Hide my cluster" : "Show my cluster too";
  part("mode").textContent = hasDashboard ? "Teacher's scene" : "My cluster";
  if (isShared) fitProjector();
  if (document.hidden) return void send({ type: "view" });
  send({ type: "view", ...(isOwnShown ? fit() : { number: 1 }) });
  if (isOwnShown) focus();
}

function fitProjector() {
  const { clientWidth: width, clientHeight: height } = projector.pane;
  const size = Math.min(width / projected.width / 0.61, height / projected.height / 1.17);
  projector.setTextSize(Math.max(6, Math.floor(size * 2) / 2));
}

/** @param {Frame} frame */
function project(frame) {
  const isResized = frame.width !== projected.width || frame.height !== projected.height;
  projected = frame;
  if (isResized) fitProjector();
  projector.draw(frame);
}

const resizes = new ResizeObserver(layOut);
for (const id of ["terminal", "projector"]) resizes.observe(part(id));
document.addEventListener("visibilitychange", layOut);

document.addEventListener("keydown", ({ key, ctrlKey, metaKey, target }) => {
  const isTyped = key.length === 1 && !ctrlKey && !metaKey && target === document.body;
  if (!isTyped || !hasDashboard || !part("terminal").hidden) return;
  notify("To type, show your cluster too.");
  send({ type: "dropped", name: key });
});

// Ctrl-W erases a word in a shell, and closes the tab here.
addEventListener("beforeunload", (event) => {
  if (hasDashboard && isConnected()) event.preventDefault();
});

// The buttons leave the keyboard with the dashboard.
for (const bar of document.querySelectorAll(".bar")) {
  bar.addEventListener("mousedown", (event) => {
    if (event.target instanceof HTMLButtonElement) event.preventDefault();
  });
}
for (const type of ["back", "next"]) part(type).onclick = () => send({ type });
part("help").onclick = () => dialog("keys").showModal();
part("mode").onclick = () => {
  hasDashboard = !hasDashboard;
  layOut();
};
part("beside").onclick = () => {
  isBeside = !isBeside;
  layOut();
};

// The room

part("hand").onclick = () => send({ type: "hand", number: room?.hasHandUp ? 0 : 1 });
part("catch-up").onclick = () => {
  const join = () => send({ type: "join" });
  if (room?.isInExam) confirmThen("Joining the teacher hands in your exam.", join);
  else join();
};
part("dismiss").onclick = () => {
  dismissedSpeech = room?.speech?.number ?? 0;
  part("speech").hidden = true;
};

/** @param {Room} state */
function showRoom(state) {
  const wasShared = room?.isShared ?? false;
  room = state;
  noteRun(state.run, !part("cursor").hidden);
  part("who").textContent = state.name;
  setStandingNotice(state.notice);
  part("hand").textContent = state.hasHandUp ? "Lower hand" : "Raise hand";
  part("hand").classList.toggle("primary", state.hasHandUp);
  part("speech").hidden = !state.speech || state.speech.number === dismissedSpeech;
  part("said").textContent = state.speech?.text ?? "";
  part("paused").hidden = !state.isPaused;
  part("terminal").classList.toggle("paused", state.isPaused);
  showScene(state);
  showStrip(state);
  if (state.isShared !== wasShared) layOut();
}

/**
 * @param {Room} state
 * @param {string} label
 * @param {number} number
 */
function voteButton({ stage, vote, canVote }, label, number) {
  const button = make("button", label);
  button.disabled = !canVote;
  button.setAttribute("aria-pressed", String(number === vote));
  button.dataset.question = stage.key;
  button.onclick = () => send({ type: "vote", name: stage.key, number });
  return button;
}

/**
 * Keeps the buttons if they are the same. One that is replaced under a finger loses its click.
 * @param {HTMLElement} row
 * @param {HTMLElement[]} buttons
 */
function showButtons(row, buttons) {
  const isSame = buttons.length === row.children.length
    && buttons.every((button, index) => button.isEqualNode(row.children[index]));
  if (!isSame) row.replaceChildren(...buttons);
}

/** @param {Room} state */
function votingStatus({ stage, vote, canVote, counts }) {
  if (!stage.question) return "";
  if (vote !== undefined && stage.feedback[vote]) return stage.feedback[vote];
  if (!canVote) return counts.length ? "Voting is closed." : "You have seen the answer, so you cannot vote.";
  return vote === undefined ? "Choose an answer." : "Your vote counts. You can still change it.";
}

/**
 * A paragraph for each line of a lesson's text. Code, between fences, keeps its lines together.
 * @param {string} text
 */
function blocksOf(text) {
  return text.split("```").flatMap((piece, index) => {
    const lines = piece.split("\n").filter(Boolean);
    const isCode = index % 2 === 1;
    /** @type {HTMLElement[]} */
    const blocks = isCode ? [make("pre", lines.join("\n"))] : lines.map((line) => make("p", line));
    return blocks;
  });
}

/**
 * The teacher's scene, for a phone.
 * @param {Room} state
 */
function showScene(state) {
  const { stage, counts } = state;
  part("scene").textContent = stage.title || "The teacher has no lesson open.";
  part("narration").replaceChildren(...stage.paragraphs.flatMap(blocksOf));
  part("question").textContent = stage.question;
  showButtons(part("options"), stage.options.map((label, number) => {
    const button = voteButton(state, label, number);
    if (counts.length) button.append(make("b", `${counts[number]} vote${counts[number] === 1 ? "" : "s"}`));
    return button;
  }));
  part("voting").textContent = votingStatus(state);
}

/**
 * The row above a dashboard: where the teacher is, or how the vote stands.
 * @param {Room} state
 */
function showStrip(state) {
  const { stage, canJoin, canVote, vote, isShared } = state;
  part("strip").classList.toggle("calling", canJoin);
  part("catch-up").hidden = !canJoin;
  const advice = canVote && vote === undefined ? "The question is open. Vote before you play the scene." : "";
  part("where").textContent = canJoin ? `The teacher is at ${stage.title}`
    : [isShared ? "This is the teacher's screen." : "", advice || votingStatus(state)].join(" ");
  const letters = canJoin && !isShared ? [] : stage.options.map((label) => label[0]);
  showButtons(part("letters"), letters.map((letter, number) => voteButton(state, letter, number)));
}

start({ opened: layOut, received });
