import Basics
import ContainerModel
import Engine
import KubeAPI

/// `vi`, `vim` and `nano`: the terminal's client opens the file's text in the user's own editor.
struct Editor: NodeProgram {
  /// The text that was opened.
  private var original: String?

  mutating func step(_ io: inout ProgramIO, in world: inout World) {
    let program = io.call.words[0]
    guard io.arguments.count == 1, let name = io.arguments.first, !["-", "+"].contains(name.first)
    else {
      return io.refuse("\(program) with anything but the name of one file")
    }
    let (path, files) = (io.resolve(name), world[filesOf: io.host])
    if original == nil {
      guard !files.isDirectory(path) else {
        return io.fail("\(program): \"\(name)\" is a directory")
      }
      // Say so before the user has typed anything that would be lost.
      guard files.isDirectory(NodeFiles.resolve("..", in: path)) else {
        return io.fail("\(program): cannot write \"\(name)\": No such file or directory")
      }
      if let problem = files.spaceProblem(path) {
        return io.fail("\(program): cannot write \"\(name)\": \(problem)")
      }
      guard !files.isUnknown(path) else { return io.refuse("the contents of \(name)") }
    }
    guard let terminal = io.call.client,
      original != nil || world.edit(files[path] ?? "", named: path.baseName, onTerminal: terminal)
    else {
      return io.fail(
        "\(program): this terminal has no editor; use `sed -i` or redirection"
      )
    }
    original = original ?? files[path] ?? ""
    io.pause = .milliseconds(100)
    guard let answer = world.takeEdited(onTerminal: terminal) else { return }
    guard let text = answer else {
      return io.fail("\(program): the editor failed; \"\(name)\" is unchanged")
    }
    guard !files.isDirectory(path) else { return io.fail("\(program): \"\(name)\" is a directory") }
    let time = world.wallClock(of: io.host)
    if text != original { world[filesOf: io.host].write(text, to: path, at: time) }
    io.exit()
  }
}
