// Explain answers three questions: why something happened (`Why`), why it has not (`WhyNot`), and
// whether it would have happened without an input (`ButFor`).
