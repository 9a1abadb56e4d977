# Only the sixteen colours of the terminal: follows whatever palette it has.
name: terminal-16
appearance: any
roles:
  bg: default
  dim: bright-black
  title: { rgb: default, ansi: default, style: bold }
  border: bright-black
  border-focused: blue
  header: { rgb: default, ansi: default, style: bold }
  hint-key: { rgb: cyan, ansi: cyan, style: bold }
  selection: { rgb: default, ansi: default, style: reverse, mono: reverse }
  selection-inactive: { rgb: default, ansi: default, style: underline, mono: underline }
  input-cursor: { rgb: default, ansi: default, style: reverse, mono: reverse }
  ok: green
  warn: yellow
  error: { rgb: red, ansi: red, style: bold }
  info: blue
  leader: { rgb: bright-yellow, ansi: bright-yellow, style: bold }
  follower: cyan
  terminating: yellow
  accent1: blue
  accent2: magenta
  accent3: cyan
  accent4: default
  accent5: bright-cyan
  accent6: green
  graph: cyan
  tab-active: { rgb: default, ansi: default, style: "bold reverse", mono: "bold reverse" }
  heat: { ramp: [blue, cyan, yellow, red], steps: 4, ansi: [blue, cyan, yellow, red] }
