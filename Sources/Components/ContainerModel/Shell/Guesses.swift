import PersistentCollections

/// What an exit status rests on.
enum Ground: Sendable, Comparable {
  case simulated
  /// A program that is not simulated is taken to have succeeded.
  case assumed
  /// It follows from data that the model does not know, so a failure proves nothing.
  case guessed
}

// Follows guesses through variables, pipes, files and branches. A failure that none of them has
// reached is real, whatever was assumed before it.
extension Shell {
  /// Records that the script goes on with a result that the model does not know.
  mutating func assume(_ subject: String) {
    container.sessions.modify(process.session) { $0.hasAssumed = true }
    if !isUserCommand { container.noteAssumption(subject) }
    remark(subject)
    guess()
  }

  /// Marks the present command's status and output as guesses.
  mutating func guess() {
    process.ground = .guessed
    markGuessed(process.streams[1])
  }

  mutating func markGuessed(_ stream: Stream) {
    switch stream {
    case .pipe(let id): container.pipes.modify(id) { $0.isGuess = true }
    case .file(let path, isOnNode: false) where !process.isOnNode:
      guard var file = files[path].file, !file.isGuess else { return }
      file.isGuess = true
      files[path] = .file(file)
    default: break
    }
  }

  /// Starts a command, which rests on no guess until it uses one.
  mutating func beginCommand() {
    earlierGround = process.ground
    process.ground = .simulated
  }

  /// If the present command has used a guess, so does all that the process does from now on.
  mutating func followAnyGuess() {
    if process.ground == .guessed { process.followsGuess = true }
  }

  /// In a probe's `A && B`, an A whose result is not known passes, so that B is tried and counts.
  mutating func passUnknownCheckOfProbe() {
    guard case .probe? = session?.kind, process.ground == .guessed else { return }
    process.status = 0
    process.ground = .assumed
  }

  /// The last status decides which of two commands runs.
  mutating func branch(into taken: Command?, insteadOf skipped: Command?) {
    switch process.ground {
    case .simulated: break
    case .assumed:
      // A script that gives up when a program succeeds expects it to fail.
      if taken?.givesUp == true { process.followsGuess = true }
    case .guessed:
      guess()
      if taken?.onlyPrints == false || skipped?.onlyPrints == false { followAnyGuess() }
    }
  }
}

extension ContainerInstance {
  mutating func noteAssumption(_ subject: String) {
    if assumptions.count < Limits.remarks, !assumptions.contains(subject) {
      assumptions.append(subject)
    }
  }
}

extension Command {
  fileprivate var givesUp: Bool {
    contains { ["exit", "return", "false"].contains($0.programName) }
  }

  /// Whether the rest of the script goes the same way with or without it.
  fileprivate var onlyPrints: Bool {
    !contains {
      switch $0 {
      case .simple(let assignments, _, let redirects):
        !assignments.isEmpty || redirects.contains { $0.kind != .duplicate }
          || !["echo", "printf", "sleep", "true", ":"].contains($0.programName)
      case .list, .substituting: false
      default: true
      }
    }
  }

  private var programName: String? {
    guard case .simple(_, let words, _) = self, words.first?.count == 1,
      case .text(let name) = words[0][0].content
    else { return nil }
    return name
  }

  /// Whether this command, or one inside it, matches. Substitutions are processes of their own.
  private func contains(where matches: (Command) -> Bool) -> Bool {
    let parts: [Command] =
      switch self {
      case .simple, .malformed: []
      case .list(let parts), .pipeline(let parts): parts
      case .guarded(_, let part), .condition(let part), .negated(let part), .subshell(let part),
        .background(let part), .redirected(let part, _), .function(_, let part),
        .each(_, _, let part), .substituting(_, let part):
        [part]
      case .branch(let test, let then, let otherwise): [test, then, otherwise]
      case .loop(let test, _, let body): [test, body]
      case .match(_, let arms): arms.map(\.body)
      }
    return matches(self) || parts.contains { $0.contains(where: matches) }
  }
}
