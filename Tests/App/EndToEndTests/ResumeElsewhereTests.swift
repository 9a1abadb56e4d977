import Foundation
import TestSupport
import Testing

/// Saved work resumes from any folder, with its files.
struct ResumeElsewhereTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  /// Runs a script in the folder `course`. `plain ARGUMENTS LINE...` types the lines.
  private func run(_ script: String) throws -> String {
    let whole = """
      cd "$XDG_STATE_HOME"; mkdir course other; cd course; small='--empty --masters 1 --workers 1'
      plain() { flags=$1; shift; printf '%s\\n' "$@" quit | "$0" $flags --plain; }
      \(script)
      exit
      """
    let run = try OrreryCommand([], environment: ["XDG_STATE_HOME": folder.url.path], after: whole)
    return run.output + run.errors
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aRunBringsItsFilesAndReplacesNone() throws {
    let output = try run(
      """
      plain "$small" 'mkdir k; k create cm brought --dry-run=client -o yaml > k/m.yaml; echo a | tee a b'
      echo edited >a; cd ../other; echo theirs >b
      plain --resume
      plain --resume 'apply -f k' 'echo got $(cat a b b.kept)'
      """)
    for text in ["a copy of 3 files", "configmap/brought created", "got edited theirs a"] {
      #expect(output.contains(text), "\(text) in \(output)")
    }
    #expect(folder.read("other/b") == "theirs\n" && folder.read("other/a").isEmpty)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func anExamOutlivesItsFolder() throws {
    let output = try run(
      """
      mkdir k; echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: given}}' >k/m.yaml
      echo '{apiVersion: orrery/v1, kind: Task, cluster: {masters: 1, workers: 1},
        metadata: {name: map, title: A map, topic: applications, level: 1}, setup: [{apply: k}],
        task: Create it., check: [{check: exists, that: {object: {kind: configmap, name: a}}}],
        hints: [Create.], solution: [{kubectl: create configmap a}], explain: Done.}' >task.yaml
      plain 'drill task.yaml --exam 1 --answers marks.yaml' 'echo one > notes'
      cd ..; mv course moved; cd moved
      plain 'drill --resume' 'echo two > notes'
      cd ../other; rm -r ../moved
      plain 'drill --resume' 'echo got $(cat notes; kubectl get cm given -o name)'
      """)
    #expect(output.contains("got two configmap/given"), "\(output)")
    #expect(folder.read("other/marks.yaml").contains("DrillResults"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aLessonKeepsTheLearnersFiles() throws {
    let output = try run(
      """
      echo '{apiVersion: orrery/v1, kind: Lesson, metadata: {name: maps, title: Maps},
        cluster: {masters: 1, workers: 1}, scenes: [{title: First, say: Hello.}]}' >../lesson.yaml
      plain "$small" 'lesson ../lesson.yaml' 'echo a > .vimrc; echo b > /opt/draft; echo c > notes'
      cd ../other
      plain "$small" 'lesson ../lesson.yaml' 'echo got $(cat .vimrc /opt/draft notes)'
      """)
    #expect(output.contains("got a b c"), "\(output)")
  }
}
