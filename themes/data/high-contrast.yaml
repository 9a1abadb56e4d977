# Pure colours on black: every text has a contrast of at least 7:1.
name: high-contrast
appearance: dark
contrast: high
palette: { ink: "#ffffff", grey: "#c0c0c0", sky: "#7fd4ff", lime: "#5cff5c", gold: "#ffd700", amber: "#ffa858", coral: "#ff8080", violet: "#d8a8ff" }
roles:
  bg: { rgb: "#000000" }
  text: { rgb: ink, ansi: bright-white }
  dim: { rgb: grey, ansi: white, mono: "" }
  title: { rgb: ink, ansi: bright-white, style: bold }
  border: { rgb: grey, ansi: white }
  border-focused: { rgb: sky, ansi: bright-cyan, style: bold }
  header: { rgb: ink, ansi: bright-white, style: "bold underline" }
  hint-key: { rgb: sky, ansi: bright-cyan, style: bold }
  selection: { rgb: "#000000", on: sky, ansi: black, on-ansi: cyan, style: bold, mono: reverse }
  selection-inactive: { rgb: ink, on: "#404040", ansi: bright-white, mono: underline }
  input-cursor: { rgb: "#000000", on: ink, ansi: black, on-ansi: white, mono: reverse }
  ok: { rgb: lime, ansi: bright-green }
  warn: { rgb: amber, ansi: yellow }
  error: { rgb: coral, ansi: bright-red, style: bold }
  info: { rgb: sky, ansi: bright-cyan }
  leader: { rgb: gold, ansi: bright-yellow, style: bold }
  terminating: { rgb: amber, ansi: yellow }
  changed: { rgb: violet, ansi: bright-magenta }
  accent1: { rgb: sky, ansi: bright-cyan }
  accent2: { rgb: violet, ansi: bright-magenta }
  accent3: { rgb: lime, ansi: bright-green }
  accent4: { rgb: grey, ansi: white }
  graph: { rgb: sky, ansi: bright-cyan }
  bar-track: { rgb: "#606060", ansi: white }
  tab-active: { rgb: "#000000", on: ink, ansi: black, on-ansi: white, style: bold, mono: "bold reverse" }
  heat: { ramp: ["#808080", sky, lime, amber, coral], steps: 16, ansi: [bright-cyan, bright-green, bright-yellow, bright-red] }
