// A screen of cells: drawing it, and selecting its text.

import { make } from "./parts.js";

/**
 * @typedef {[text: string, columns: number, color: number, ground: number, attributes: number]} Run
 * @typedef {{width: number, height: number, background: number, cursor: [number, number] | null,
 *   rows: [number, Run[]][]}} Frame
 */

const upright = /[│┃║]/;
const frameAtEnd = /[\s\u2500-\u259f]+$/;
const blockRun = /^[\u2580-\u258f]/;
/** Each fills an eighth more of its cell than the one before. */
const lowerBlocks = "▁▂▃▄▅▆▇";
/** Each leaves an eighth more of its cell empty than the one before. */
const leftBlocks = "▉▊▋▌▍▎▏";
const rule = /^\s*[─━═┌┏╭╔└┗╰╚├┣]/;

/** @param {number} rgb */
const cssColor = (rgb) => `#${rgb.toString(16).padStart(6, "0")}`;

/**
 * The colour of a dim block: five parts of its own, and three of what is behind it.
 * @param {number} front
 * @param {number} back
 */
function dimmed(front, back) {
  /** @param {number} shift */
  const channel = (shift) => (5 * (front >> shift & 255) + 3 * (back >> shift & 255)) >> 3 << shift;
  return channel(16) | channel(8) | channel(0);
}

/**
 * Draws a run of one block element as a rectangle, because a font's glyphs leave gaps. A border
 * lies on whole pixels, as a background does, so it leaves no seam. The text stays, to be selected.
 * @param {CSSStyleDeclaration} style
 * @param {string} block
 * @param {string} front
 * @param {string} back
 */
function drawBlock(style, block, front, back) {
  style.color = "transparent";
  style.boxSizing = "border-box";
  style.background = front;
  if (block === "▀") {
    style.borderBottom = `calc(var(--row) / 2) solid ${back}`;
  } else if (lowerBlocks.includes(block)) {
    style.background = back;
    style.borderBottom = `calc(var(--row) * ${lowerBlocks.indexOf(block) + 1} / 8) solid ${front}`;
  } else if (leftBlocks.includes(block)) {
    style.borderRight = `calc(var(--column) * ${leftBlocks.indexOf(block) + 1} / 8) solid ${back}`;
  }
}

/** @param {Run} run */
function span([text, columns, color, ground, attributes]) {
  const made = make("span", text);
  const [front, back] = attributes & 16 ? [ground, color] : [color, ground];
  made.style.width = `calc(${columns} * var(--column))`;
  if (blockRun.test(text)) {
    const fill = attributes & 2 ? dimmed(front, back) : front;
    drawBlock(made.style, text[0], cssColor(fill), cssColor(back));
    return made;
  }
  made.style.color = cssColor(front) + (attributes & 2 ? "a0" : "");
  made.style.background = cssColor(back);
  if (attributes & 1) made.style.fontWeight = "bold";
  if (attributes & 4) made.style.fontStyle = "italic";
  if (attributes & 72) made.style.textDecoration = attributes & 8 ? "underline" : "line-through";
  return made;
}

export class Grid {
  /**
   * @param {HTMLElement} pane scrolls, and has the text size
   * @param {HTMLElement} element has a child for each row
   */
  constructor(pane, element) {
    this.pane = pane;
    this.element = element;
    this.cell = { width: 8, height: 16 };
    /**
     * The rows that are drawn.
     * @type {Run[][]}
     */
    this.rows = [];
    /**
     * The last frame of each row that is not drawn yet.
     * @type {Map<number, Run[]>}
     */
    this.stale = new Map();
    document.addEventListener("selectionchange", () => this.drawRows());
    element.addEventListener("mousedown", (event) => event.detail === 2 && this.selectWord(event));
  }

  /** @param {number} size in pixels */
  setTextSize(size) {
    const { style } = this.pane;
    style.fontSize = `${size}px`;
    const ruler = this.pane.appendChild(make("span", "0".repeat(100)));
    ruler.className = "ruler";
    this.cell = { width: ruler.getBoundingClientRect().width / 100, height: Math.floor(size * 1.17) };
    ruler.remove();
    style.setProperty("--row", `${this.cell.height}px`);
    style.setProperty("--column", `${this.cell.width}px`);
  }

  /** @param {Frame} frame */
  draw({ height, background, rows }) {
    while (this.element.children.length < height) this.element.append(make("div"));
    while (this.element.children.length > height) this.element.lastChild?.remove();
    for (const [y, runs] of rows) this.stale.set(y, runs);
    this.drawRows();
    this.pane.style.background = cssColor(background);
  }

  /** Replacing a row would end a selection, so the screen stands still while there is one. */
  drawRows() {
    if (this.range()) return;
    for (const [y, runs] of this.stale) {
      this.element.children[y]?.replaceChildren(...runs.map(span));
      this.rows[y] = runs;
    }
    this.stale.clear();
  }

  /** @param {MouseEvent} event */
  cellAt({ clientX, clientY }) {
    const { left, top } = this.element.getBoundingClientRect();
    return {
      x: Math.floor((clientX - left) / this.cell.width),
      y: Math.floor((clientY - top) / this.cell.height),
    };
  }

  /**
   * The text in each column of a row. A wide character leaves its second column empty.
   * @param {number} y
   */
  cells(y) {
    return (this.rows[y] ?? []).flatMap(([text, columns]) => {
      const characters = text.match(/\P{M}\p{M}*/gu) ?? [];
      return Array.from({ length: columns }, (_, x) => characters[x] ?? "");
    });
  }

  /** The selection, if there is one and it begins here. */
  range() {
    const selection = getSelection();
    const isHere = selection && !selection.isCollapsed && this.element.contains(selection.anchorNode);
    return isHere ? selection.getRangeAt(0) : undefined;
  }

  /**
   * The column at which one end of a selection lies in a row.
   * @param {number} y
   * @param {Node} node
   * @param {number} offset
   */
  column(y, node, offset) {
    const before = new Range();
    before.selectNodeContents(this.element.children[y]);
    if (before.comparePoint(node, offset) <= 0) before.setEnd(node, offset);
    let [x, rest] = [0, before.toString().length];
    for (const cells = this.cells(y); rest > 0 && x < cells.length; x++) rest -= cells[x].length;
    return x;
  }

  /** The selected text of the pane in which the selection starts, without its frame and margin. */
  selectedText() {
    const range = this.range();
    const ys = [...this.element.children].flatMap((row, y) => range?.intersectsNode(row) ? [y] : []);
    if (!range || !ys.length) return "";
    const [top, bottom] = [ys[0], ys[ys.length - 1]];
    const start = this.column(top, range.startContainer, range.startOffset);
    const end = this.column(bottom, range.endContainer, range.endOffset);
    const edges = this.cells(top).flatMap((text, x) => upright.test(text) ? [x] : []);
    let left = (edges.filter((x) => x <= start).pop() ?? -1) + 1;
    const right = edges.find((x) => x > start) ?? Infinity;
    const shown = ys.filter((y) => !rule.test(this.cells(y).slice(left, right).join("")) || ys.length === 1);
    if (shown.every((y) => this.cells(y)[left] === " ")) left++;
    return shown.map((y) => {
      const cells = this.cells(y);
      // A selection that starts at an indented line's first word keeps the indent.
      const isWhole = y !== top || ys.length > 1 && !cells.slice(left, start).join("").trim();
      const text = cells.slice(isWhole ? left : Math.max(left, start), y === bottom ? Math.min(right, end) : right);
      return text.join("").replace(frameAtEnd, "");
    }).join("\n");
  }

  /**
   * A browser's words end at hyphens, and a pod's name does not.
   * @param {MouseEvent} event
   */
  selectWord(event) {
    const { x, y } = this.cellAt(event);
    const row = this.element.children[y];
    const at = this.cells(y).slice(0, x).join("").length;
    const word = [...(row?.textContent ?? "").matchAll(/[\p{L}\p{N}_]+(?:[.-]+[\p{L}\p{N}_]+)*/gu)]
      .find(({ 0: text, index = 0 }) => index <= at && at < index + text.length);
    if (!word) return;
    event.preventDefault();
    /** @type {(offset: number) => [Node, number]} */
    const place = (offset) => {
      for (const { firstChild: text } of row.children) {
        if (!(text instanceof Text)) continue;
        if (offset <= text.length) return [text, offset];
        offset -= text.length;
      }
      return [row, row.children.length];
    };
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    getSelection()?.setBaseAndExtent(...place(word.index ?? 0), ...place((word.index ?? 0) + word[0].length));
  }
}
