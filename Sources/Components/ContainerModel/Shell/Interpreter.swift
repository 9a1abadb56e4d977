import Basics
import KubeAPI
import PersistentCollections

// Control flow.
extension Shell {
  /// Carries out a frame; false if it has to wait.
  mutating func step(_ frame: Frame) -> Bool {
    switch frame {
    case .run(let command): start(command)
    case .sequence(let commands, let next):
      if next + 1 < commands.count { push(.sequence(commands, next: next + 1)) }
      start(commands[next])
    case .invoke(let words): invoke(words)
    case .execute(let words): execute(words)
    case .connect(let host, let port): process.status = connect(to: host, port: port)
    case .nginx(let launch): process.status = continueNginx(launch)
    case .agnhost(let step): process.status = continueAgnhost(step)
    case .entryPoint: runUnknown(container.setup.entryPointName)
    case .condition, .alias: break
    case .negate:
      process.status = process.status == 0 ? 1 : 0
      if process.ground == .assumed { process.ground = .guessed }
    case .exitOnError: if process.status != 0 { exit(process.status) }
    case .choose(let then, let otherwise):
      let (taken, skipped) = process.status == 0 ? (then, otherwise) : (otherwise, then)
      branch(into: taken, insteadOf: skipped)
      start(taken)
    case .loop(let test, let isUntil, let body, let hasTested, let count):
      if hasTested { branch(into: nil, insteadOf: body) }
      if hasTested, (process.status == 0) == isUntil || isStuck(after: count) {
        if (process.status == 0) != isUntil { process.followsGuess = true }
        process.status = 0
        break
      }
      let count: Int = count + (hasTested ? 1 : 0)
      push(.loop(test: test, isUntil: isUntil, body: body, hasTested: !hasTested, count: count))
      start(hasTested ? body : test)
    case .each(let variable, let values, let body):
      guard let value: String = values.first else { break }
      beginCommand()
      assign(variable, value)
      push(.run(body), .each(variable: variable, values: values.dropFirst(), body: body))
    case .substitute(let command):
      let pipe: Int = container.newID()
      container.pipes[pipe] = Pipe(writer: 0, reader: process.id)
      push(.collect(pipe: pipe))
      spawn(.run(command)) { $0.streams[1] = .pipe(pipe) }
    case .collect(let pipe):
      let output = container.pipes.removeValue(forKey: pipe)
      if output?.isGuess == true { process.hasGuessedSubstitution = true }
      var text: String = output?.text ?? ""
      while text.last == "\n" { text.removeLast() }
      process.substitutions.append(text)
    case .restoreStreams(let streams, let pipes):
      process.streams = streams
      for pipe in pipes { container.pipes[pipe] = nil }
    case .restoreVariables(let saved):
      for (name, value) in saved { process.variables[name] = value }
    case .endCall(let arguments, let saved):
      process.arguments = arguments
      return step(.restoreVariables(saved.reversed()))
    case .showPrompt(let pending): showPrompt(continuing: pending)
    case .prompt(let pending): return readCommand(after: pending)
    case .setStatus(let status, let ground): (process.status, process.ground) = (status, ground)
    case .sleep(let end): return hasPassed(end)
    case .join(let children, let deadline, let isWait):
      // An unknown program in the background may be a server, which never ends.
      if isWait, container.hasUnknownProgram { process.followsGuess = true }
      return join(children, deadline, failsWithAny: !isWait && process.options.contains("p"))
    case .filter(let arguments, let status): return continueFilter(arguments, status: status)
    case .follow(let path, let offset, let poll): return follow(path, from: offset, poll: poll)
    case .request, .program: return false
    case .call(let words): return call(words)
    case .programOutput(let output) where output.wantsLine && output.pieces.isEmpty:
      return answerProgram()
    case .programOutput(let output): show(output)
    case .response(let client, let response): process.status = report(response, to: client)
    case .serve(let server):
      guard hasPassed(server.end) else { return false }
      process.status = server.exitCode
      container.version += 1
    }
    return true
  }

  func hasPassed(_ deadline: Tick?) -> Bool { deadline.map { $0 <= now } ?? false }

  /// Whether a loop that should finish may be waiting for something that is not simulated.
  private func isStuck(after iterations: Int) -> Bool {
    guard iterations >= Limits.assumedIterations, let session, session.hasAssumed else {
      return false
    }
    return session.kind != .main || container.setup.expectedRunTime != nil
  }

  private mutating func join(_ children: [Int], _ deadline: Tick?, failsWithAny: Bool) -> Bool {
    if children.contains(where: container.processes.contains) {
      guard hasPassed(deadline) else { return false }
      for child in children { container.kill(child, status: isBusyBox ? 143 : 124) }
    }
    process.status = container.exited.last { $0.id == children.last }?.status ?? 0
    let deciding = failsWithAny ? children[...] : children.suffix(1)
    process.ground =
      container.exited.filter { deciding.contains($0.id) }.map(\.ground).max() ?? .simulated
    for child in children where failsWithAny {
      let status = container.exited.last { $0.id == child }?.status ?? 0
      if status != 0 { process.status = status }
    }
    container.exited.removeAll { children.contains($0.id) }
    return true
  }

  private mutating func start(_ command: Command) {
    switch command {
    case .simple(let assignments, let words, let redirects):
      checkErrorAfterward()
      beginCommand()
      startSimple(assignments, words, redirects)
      process.substitutions = []
    case .list(let commands):
      if commands.isEmpty { process.status = 0 } else { push(.sequence(commands, next: 0)) }
    case .guarded(let onSuccess, let command):
      if onSuccess { passUnknownCheckOfProbe() }
      let isTaken = (process.status == 0) == onSuccess
      branch(into: isTaken ? command : nil, insteadOf: isTaken ? nil : command)
      if isTaken { push(.run(command)) }
    case .condition(let command): push(.run(command), .condition)
    case .negated(let command): push(.run(command), .negate)
    case .pipeline(let stages):
      checkErrorAfterward()
      startPipeline(stages)
    case .branch(let test, let then, let otherwise):
      push(.run(test), .choose(then: then, otherwise: otherwise))
    case .loop(let test, let isUntil, let body):
      push(.loop(test: test, isUntil: isUntil, body: body, hasTested: false, count: 0))
    case .each(let variable, let words, let body):
      beginCommand()
      push(.each(variable: variable, values: fields(of: words)[...], body: body))
      branch(into: body, insteadOf: nil)
      process.status = 0
    case .match(let word, let arms):
      beginCommand()
      let subject: String = text(of: word)
      branch(into: .list(arms.map(\.body)), insteadOf: nil)
      process.status = 0
      guard ending == nil else { return }
      for arm in arms {
        for word in arm.patterns where pattern(of: word)?.matches(subject) == true {
          return push(.run(arm.body))
        }
      }
    case .subshell(let command):
      checkErrorAfterward()
      spawn(.run(command))
    case .background(let command):
      process.lastJob =
        fork(.run(command)) { ($0.streams[0], $0.isBackground) = (.null, true) } ?? 0
      process.status = 0
    case .redirected(let command, let redirects):
      beginCommand()
      if apply(redirects) { push(.run(command)) }
    case .function(let name, let body):
      if process.functions.count < Limits.variables || process.functions.contains(name) {
        process.functions[name] = body
      } else {
        assume("more than \(Limits.variables) functions")
      }
      process.status = 0
    case .malformed(let problem):
      // bash has syntax that this parser takes for an error.
      guard !process.isBash, image != nil else { return runUnknown("the syntax of this script") }
      beginCommand()
      abort("\(shellName): syntax error: " + problem)
    case .substituting(let commands, let command):
      (process.substitutions, process.hasGuessedSubstitution) = ([], false)
      push(.run(command))
      process.frames += commands.reversed().map(Frame.substitute)
    }
  }

  private mutating func checkErrorAfterward() {
    if process.options.contains("e"), !process.isInCondition { push(.exitOnError) }
  }

  private mutating func startSimple(
    _ assignments: [Assignment], _ words: [Word], _ redirects: [Redirect]
  ) {
    let arguments: [String] = fields(of: words)
    var saved: [(name: String, value: String?)] = []
    for assignment in assignments {
      saved.append((assignment.name, process.variables[assignment.name]))
      assign(assignment.name, text(of: assignment.value), isExported: !arguments.isEmpty)
    }
    guard ending == nil else { return }
    if process.options.contains("x") {
      let settings = assignments.map { "\($0.name)=\(process.variables[$0.name] ?? "")" }
      fail((["+"] + settings + arguments).joined(separator: " "))
    }
    if !arguments.isEmpty, !saved.isEmpty { push(.restoreVariables(saved)) }
    guard
      apply(
        redirects, isPermanent: arguments == ["exec"],
        readsInput: ![nil, ":", "true", "echo"].contains(arguments.first))
    else { return }
    if process.ground == .guessed { guess() }
    guard let name: String = arguments.first else {
      if process.substitutions.isEmpty { process.status = 0 }
      return
    }
    if let text = process.aliases[name], words.first?.first?.isQuoted == false,
      !process.frames.contains(where: { if case .alias(name) = $0 { true } else { false } })
    {
      let line = ([text] + arguments.dropFirst().map(ShellWords.quoted)).joined(separator: " ")
      return push(.invoke(["eval", line]), .alias(name))
    }
    guard let body: Command = process.functions[name] else { return invoke(arguments) }
    followAnyGuess()
    push(.run(body), .endCall(arguments: process.arguments, saved: []))
    process.arguments = [process.arguments[0]] + arguments.dropFirst()
  }

  private mutating func startPipeline(_ stages: [Command]) {
    var children: [Int] = []
    var input: Stream = process.streams[0]
    for (index, stage) in stages.enumerated() {
      let output: Stream = index + 1 < stages.count ? .pipe(container.newID()) : process.streams[1]
      let streams: [Stream] = [input, output] + process.streams[2...]
      guard let child: Int = fork(.run(stage), { $0.streams = streams }) else { return }
      if let writer: Int = children.last, case .pipe(let pipe) = input {
        container.pipes[pipe] = Pipe(writer: writer, reader: child)
      }
      children.append(child)
      input = output
    }
    push(.join(children, deadline: nil, isInterruptible: false))
  }

  /// Pops frames up to the innermost one that matches, undoing redirections on the way.
  ///
  /// - Returns: false if there is no such frame.
  mutating func unwind(to matches: (Frame) -> Bool) -> Bool {
    guard let index: Int = process.frames.lastIndex(where: matches) else { return false }
    while process.frames.count > index + 1, let frame: Frame = process.frames.popLast() {
      switch frame {
      case .restoreStreams, .restoreVariables, .endCall: _ = step(frame)
      default: break
      }
    }
    return true
  }
}
