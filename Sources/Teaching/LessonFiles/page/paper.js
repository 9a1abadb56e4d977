// A lesson on white paper, with one beat to a page.

import { Grid } from "../../../Gateways/CClass/page/grid.js";
import { make } from "../../../Gateways/CClass/page/parts.js";

/**
 * @typedef {import("./lesson.js").Lesson} Lesson
 * @typedef {import("./lesson.js").Scene} Scene
 * @typedef {import("./lesson.js").Paragraph} Paragraph
 */

const paperWhite = 0xffffff;
/** The page without its margins, in pixels. */
const [paperWidth, paperHeight] = [1040, 700];

/**
 * The same hue with the opposite lightness. The screen's background becomes white.
 * @param {number} rgb
 * @param {number} background
 */
function onPaper(rgb, background) {
  if (rgb === background) return paperWhite;
  const channels = [rgb >> 16, rgb >> 8 & 255, rgb & 255];
  const shift = 255 - Math.max(...channels) - Math.min(...channels);
  return channels.reduce((color, channel) => color << 8 | channel + shift, 0);
}

/**
 * @param {Lesson} lesson
 * @param {number[]} rows
 * @param {number} height what the page's text has left, in pixels
 */
function printedPicture(lesson, rows, height) {
  const [columnsPerSize, rowsPerSize] = [0.602, 1.17];
  const size = Math.floor(Math.min(paperWidth / lesson.width / columnsPerSize, height / rows.length / rowsPerSize));
  const screen = Object.assign(make("div"), { className: "rows" });
  screen.style.fontSize = `${size}px`;
  screen.style.setProperty("--row", `${Math.floor(size * rowsPerSize)}px`);
  screen.style.setProperty("--column", `${size * columnsPerSize}px`);
  const light = (/** @type {number} */ rgb) => onPaper(rgb, lesson.background);
  new Grid(screen, screen).draw({
    width: lesson.width, height: rows.length, background: paperWhite, cursor: null,
    rows: rows.map((row, y) => [y, lesson.rows[row].map(([text, columns, color, ground, attributes]) =>
      [text, columns, light(color), light(ground), attributes])]),
  });
  return screen;
}

/** @param {Paragraph[]} paragraphs */
const printedText = (paragraphs) =>
  paragraphs.map(({ phrases, isCode }) => make(isCode ? "pre" : "p", phrases.map(({ text }) => text).join("")));

/**
 * @param {Scene} scene
 * @param {boolean} isFilled
 */
function printedSummary({ summary }, isFilled) {
  const table = make("table");
  for (const cells of summary) {
    const row = table.appendChild(make("tr"));
    row.append(...cells.map((text, column) => make("td", isFilled || column < 2 ? text : "?")));
  }
  return summary.length > 0 ? [table] : [];
}

/**
 * @param {Scene} scene
 * @param {number} index of one of its pictures
 */
function printedWords(scene, index) {
  const { caption, command } = scene.pictures[index];
  const isResult = index === scene.pictures.length - 1;
  const answer = scene.options.find(({ isRight }) => isRight);
  const opening = [
    ...printedText([...scene.narration, ...scene.task]), make("p", scene.question),
    make("p", scene.options.map(({ label }) => label).join(" \u2003 ")),
  ];
  const result = [make("p", answer ? `${scene.question} ${answer.label}` : ""), ...printedText(scene.result)];
  return [
    ...(index === 0 ? opening : []), ...(command ? [make("pre", command)] : []), make("p", caption),
    ...(isResult ? result : []), ...(index === 0 || isResult ? printedSummary(scene, isResult) : []),
  ];
}

/**
 * About how high some blocks of text are on paper, in pixels. A hidden element cannot be measured.
 * @param {HTMLElement[]} blocks
 */
function printedHeight(blocks) {
  const [lettersPerLine, lineHeight, gap] = [95, 25, 8];
  const lines = (/** @type {HTMLElement} */ block) => block instanceof HTMLTableElement ? block.rows.length
    : (block.textContent ?? "").split("\n").reduce((sum, line) => sum + Math.ceil(line.length / lettersPerLine), 0);
  return blocks.reduce((sum, block) => sum + lines(block) * lineHeight + gap, 0);
}

/** @param {Lesson} lesson */
export function printedPages(lesson) {
  const [titleHeight, leastPictureHeight] = [50, 200];
  return lesson.scenes.flatMap((scene, number) => scene.pictures.map(({ rows }, index) => {
    const words = printedWords(scene, index);
    const room = Math.max(paperHeight - titleHeight - printedHeight(words), leastPictureHeight);
    const page = make("section");
    page.append(make("h1", `${number + 1}. ${scene.title}`), ...words);
    if (rows.length > 0) page.append(printedPicture(lesson, rows, room));
    return page;
  }));
}
