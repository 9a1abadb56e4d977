// Plays a lesson's recorded frames. Everything from the lesson is shown as text, never as markup.

import { Grid } from "../../../Gateways/CClass/page/grid.js";
import { find, make, part } from "../../../Gateways/CClass/page/parts.js";
import { printedPages } from "./paper.js";

/**
 * @typedef {import("../../../Gateways/CClass/page/grid.js").Run} Run
 * @typedef {{text: string, meaning?: string, isCode?: boolean}} Phrase
 * @typedef {{phrases: Phrase[], isCode: boolean}} Paragraph
 * @typedef {{label: string, isRight?: boolean, feedback: string}} Option
 * @typedef {{caption: string, command: string, rows: number[], phoneRows?: number[], travel?: number[][],
 *   phoneTravel?: number[][], text: string[]}} Picture
 * @typedef {{file: string, title: string}} Link
 * @typedef {{title: string, notice: string, narration: Paragraph[], question: string, options: Option[],
 *   task: Paragraph[], solution: string, result: Paragraph[], summary: string[][],
 *   pictures: Picture[]}} Scene
 * @typedef {{title: string, command: string, width: number, phoneWidth: number, background: number,
 *   rows: Run[][], scenes: Scene[], objective: string, hasIndex: boolean, previous?: Link,
 *   next?: Link}} Lesson
 */

/** @type {Lesson} */
const lesson = JSON.parse(part("lesson").textContent ?? "");
const grid = new Grid(part("pane"), part("screen"));
const solution = find("solution", HTMLDetailsElement);
const millisecondsPerWord = 300;
const millisecondsOfTravel = 1600;

/**
 * The option that was chosen in each scene.
 * @type {Map<number, number>}
 */
const choices = new Map();
let [sceneIndex, pictureIndex, timer] = [0, 0, 0];
let isAtEnd = false;
let travelTimer = 0;

const scene = () => lesson.scenes[sceneIndex];
const isAtResult = () => pictureIndex === scene().pictures.length - 1;

/** @param {Phrase} phrase */
function phraseNode({ text, meaning, isCode }) {
  if (!meaning) return make(isCode ? "code" : "span", text);
  const button = make("button", text);
  button.className = "term";
  button.onclick = () => { part("meaning").textContent = meaning; };
  return button;
}

/**
 * @param {string} id
 * @param {Paragraph[]} paragraphs
 */
function showText(id, paragraphs) {
  part(id).replaceChildren(...paragraphs.map(({ phrases, isCode }) => {
    const block = make(isCode ? "pre" : "p");
    block.append(...phrases.map(phraseNode));
    return block;
  }));
}

/** @param {number} option */
function choose(option) {
  if (pictureIndex > 0 || option >= scene().options.length) return;
  choices.set(sceneIndex, option);
  [...part("options").children].forEach((button, index) => button.setAttribute("aria-pressed", String(index === option)));
}

function showOptions() {
  part("options").replaceChildren(...scene().options.map(({ label, isRight }, index) => {
    const button = make("button", label);
    button.classList.toggle("right", isAtResult() && isRight === true);
    button.disabled = pictureIndex > 0;
    button.setAttribute("aria-pressed", String(index === choices.get(sceneIndex)));
    button.onclick = () => choose(index);
    return button;
  }));
}

/** The last column is kept back until the scene's result. */
function showSummary() {
  const row = (/** @type {string[]} */ cells, /** @type {"th" | "td"} */ tag) => {
    const line = make("tr");
    line.append(...cells.map((text) => make(tag, text)));
    return line;
  };
  const rows = scene().summary.map(([name, job, without]) => row([name, job, isAtResult() ? without : "?"], "td"));
  part("summary").hidden = rows.length === 0;
  part("summary").replaceChildren(row(["Part", "Its job", "Without it"], "th"), ...rows);
}

function verdict() {
  const right = scene().options.find(({ isRight }) => isRight);
  const chosen = scene().options[choices.get(sceneIndex) ?? -1];
  if (!right || !isAtResult()) return "";
  if (chosen === right) return "Your prediction was right.";
  return `${chosen?.feedback ?? ""} The answer is ${right.label}.`;
}

const pictureScrolls = () => part("pane").scrollWidth > part("pane").clientWidth;

/** A picture that is wider than the page can take the focus, by Tab or by a click. */
function offerScrolling() {
  const attributes = { tabindex: "0", role: "group", "aria-label": "The picture. The arrow keys scroll it" };
  for (const [name, value] of Object.entries(attributes)) {
    if (pictureScrolls()) part("pane").setAttribute(name, value);
    else part("pane").removeAttribute(name);
  }
}

/**
 * Draws the frames in turn, and keeps the last.
 * @param {number[][]} frames
 * @param {number} width
 * @param {number} interval
 */
function drawFrames([rows, ...rest], width, interval) {
  clearTimeout(travelTimer);
  grid.draw({
    width, height: rows.length, background: lesson.background, cursor: null,
    rows: rows.map((row, y) => [y, lesson.rows[row]]),
  });
  if (rest.length > 0) travelTimer = setTimeout(() => drawFrames(rest, width, interval), interval);
}

function showPicture() {
  const [smallest, readable, columnsPerSize, rowsPerSize] = [7, 10, 0.61, 1.17];
  const picture = scene().pictures[pictureIndex];
  part("deck").classList.toggle("slide", picture.rows.length === 0);
  const sizeFor = (/** @type {number} */ columns) => part("pane").clientWidth / columns / columnsPerSize;
  const isPhone = getComputedStyle(part("pane")).position === "static";
  const sizeForRows = isPhone ? Infinity : part("pane").clientHeight / picture.rows.length / rowsPerSize;
  const phoneRows = isPhone && sizeFor(lesson.width) < readable ? picture.phoneRows : undefined;
  const prefersStillness = matchMedia("(prefers-reduced-motion: reduce)").matches;
  const travel = (prefersStillness ? [] : phoneRows ? picture.phoneTravel : picture.travel) ?? [];
  const width = phoneRows ? lesson.phoneWidth : lesson.width;
  grid.setTextSize(Math.max(smallest, Math.min(sizeForRows, sizeFor(width)) || smallest));
  drawFrames([...travel, phoneRows ?? picture.rows], width, millisecondsOfTravel / (travel.length || 1));
  offerScrolling();
  part("spoken").replaceChildren(...picture.text.map((line) => make("li", line)));
}

/**
 * @param {string} text
 * @param {string} address
 */
function link(text, address, className = "") {
  return Object.assign(make("a", text), { href: address, className });
}

function showEnd() {
  const questions = lesson.scenes.filter(({ options }) => options.some(({ isRight }) => isRight));
  const right = [...choices].filter(([index, option]) => lesson.scenes[index].options[option].isRight);
  const score = choices.size > 0 ? `You predicted ${right.length} of ${questions.length} correctly. ` : "";
  part("title").textContent = "The end of this lesson";
  part("place").textContent = lesson.title;
  part("objective").textContent = score + (lesson.objective ? `Test yourself: ${lesson.objective}` : "");
  part("onward").replaceChildren(
    ...(lesson.next ? [link(`Next lesson: ${lesson.next.title}`, lesson.next.file, "button")] : []),
    link("Start again", "#scene-1"),
  );
}

function show() {
  const keepsSummary = scene().summary.length > 0;
  for (const id of ["text", "picture"]) part(id).hidden = isAtEnd && !keepsSummary;
  part("end").hidden = !isAtEnd;
  find("back", HTMLButtonElement).disabled = sceneIndex === 0 && pictureIndex === 0 && !isAtEnd;
  for (const id of ["play", "next"]) find(id, HTMLButtonElement).disabled = isAtEnd;
  if (isAtEnd) showEnd();
  else showScene();
  if (isAtEnd && keepsSummary) showPicture();
}

function showScene() {
  const { title, notice, narration, question, task, result, pictures } = scene();
  document.title = `${title} - ${lesson.title}`;
  part("title").textContent = title;
  part("place").textContent = `${lesson.title}, scene ${sceneIndex + 1} of ${lesson.scenes.length}`;
  part("notice").textContent = pictureIndex === 0 ? notice : "";
  showText("narration", pictureIndex === 0 ? narration : []);
  part("question").textContent = question;
  showOptions();
  showText("task", task);
  part("commands").textContent = scene().solution;
  solution.hidden = !scene().solution;
  solution.open = pictureIndex > 0 || task.length === 0;
  part("offer").textContent = task.length > 0 ? "Show the solution" : "Next does this for you";
  part("typed").textContent = pictures[pictureIndex].command;
  part("typed").hidden = !pictures[pictureIndex].command;
  part("caption").textContent = pictures[pictureIndex].caption;
  showSummary();
  part("verdict").textContent = verdict();
  showText("result", isAtResult() ? result : []);
  part("meaning").textContent = "";
  part("play").textContent = timer ? "Pause" : "Play";
  showPicture();
}

function stop() {
  clearTimeout(timer);
  timer = 0;
}

/** @param {1 | -1} direction */
function step(direction) {
  stop();
  if (isAtEnd) {
    isAtEnd = direction > 0;
  } else if (scene().pictures[pictureIndex + direction]) {
    pictureIndex += direction;
  } else if (lesson.scenes[sceneIndex + direction]) {
    sceneIndex += direction;
    pictureIndex = direction > 0 ? 0 : scene().pictures.length - 1;
    history.replaceState(null, "", `#scene-${sceneIndex + 1}`);
  } else if (direction > 0) {
    isAtEnd = true;
    history.replaceState(null, "", "#end");
  }
  show();
}

/** Plays the scene to its result, and holds each caption long enough to read. */
function play() {
  pictureIndex = isAtResult() ? 0 : pictureIndex + 1;
  const words = Math.max(scene().pictures[pictureIndex].caption.split(" ").length, 4);
  const least = scene().pictures[pictureIndex].travel ? millisecondsOfTravel * 1.5 : 0;
  timer = isAtResult() ? 0 : setTimeout(play, Math.max(words * millisecondsPerWord, least));
  show();
}

function openLinkedScene() {
  stop();
  const linked = Number(location.hash.replace("#scene-", "")) - 1;
  sceneIndex = lesson.scenes[linked] ? linked : 0;
  pictureIndex = 0;
  isAtEnd = false;
  show();
  scrollTo(0, 0);
}

/** @param {KeyboardEvent} event */
function takeKey(event) {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const isInPicture = event.target === part("pane") && pictureScrolls();
  if (isInPicture && event.key.startsWith("Arrow")) return;
  const option = ["a", "b", "c", "d"].indexOf(event.key);
  if (event.key === "ArrowRight" || event.key === "PageDown") step(1);
  else if (event.key === "ArrowLeft" || event.key === "PageUp") step(-1);
  else if (event.key === " " && event.target === document.body && !isAtEnd) part("play").click();
  else if (option >= 0) choose(option);
  else return;
  event.preventDefault();
}

document.body.classList.add("deck");
part("command").textContent = lesson.command;
part("contents").append(...lesson.scenes.map(({ title }, index) => {
  const item = make("li");
  item.append(link(title, `#scene-${index + 1}`));
  return item;
}));
if (lesson.hasIndex) part("around").append(link("All lessons", "index.html"));
if (lesson.previous) part("around").append(link(`Before: ${lesson.previous.title}`, lesson.previous.file));
if (lesson.next) part("around").append(link(`Next: ${lesson.next.title}`, lesson.next.file));
part("back").onclick = () => step(-1);
part("next").onclick = () => step(1);
part("play").onclick = () => {
  if (!timer) return play();
  stop();
  show();
};
addEventListener("keydown", takeKey);
addEventListener("beforeprint", () => part("paper").replaceChildren(...printedPages(lesson)));
addEventListener("hashchange", openLinkedScene);
addEventListener("resize", () => isAtEnd || showPicture());
openLinkedScene();
