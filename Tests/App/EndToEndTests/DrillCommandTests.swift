import TestSupport
import Testing

struct DrillCommandTests {
  @Test(.enabled(if: Repository.playsLongTests)) func aDrillSolvedInPlainModeIsListedAndGraded()
    throws
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let script = """
      printf '%s\\n' 'heal all' hint 'drill wait 5s' 'set selector svc checkout app=checkout' \
        'drill wait 20s' | "$0" drill network-1 --seed 5 --plain
      "$0" drill --list --topic network --level 1; "$0" grade --csv; exit
      """
    let output = try OrreryCommand(
      [], environment: ["XDG_STATE_HOME": folder.url.path, "XDG_CONFIG_HOME": folder.url.path],
      after: script
    ).output
    let onCall = try #require(output.split(separator: "Solved in").first)
    #expect(onCall.contains("until the drill ends") && onCall.contains("Hint 1:"))
    #expect(!onCall.contains("controller"), "\(output)")
    #expect(output.contains(/network-1 +level 1 .*\[solved in/), "\(output)")
    #expect(output.contains(/"network-1",5,false,solved,\d+,1,\d+/), "\(output)")
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: [false, true])
  func anExamGoesOnAfterAQuitOrAKill(isKilled: Bool) throws {
    let folder = try TemporaryFolder()
    let script = """
      cd "$XDG_STATE_HOME"; mkfifo in
      "$0" drill --exam 2 --tasks --topic access --seed 3 --minutes 9 --plain --answers r.yaml <in >out &
      exec 3>in; printf '%s\\n' 'drill give-up' 'drill next' 'create configmap my-work' >&3
      until grep -qs my-work orrery/drills/*/drill.json; do sleep 0.1; done
      \(isKilled ? "kill -9 $!" : "echo quit >&3"); wait
      printf '%s\\n' 'get configmaps' 'drill give-up' | "$0" drill --resume --plain
      "$0" grade --csv r.yaml; "$0" drill --resume --plain; exit
      """
    let run = try OrreryCommand([], environment: ["XDG_STATE_HOME": folder.url.path], after: script)
    #expect(run.output.contains(/Exam 2\/2.* [89]:\d\d/), "\(run.output)")
    #expect(run.output.contains("  my-work "))
    #expect(run.output.ranges(of: ",gave up,").count == 2 && !run.output.contains("unfinished,"))
    #expect(run.exitCode == 2 && run.errors.hasSuffix("no unfinished drill is saved\n"))
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "--topic dns", "--level 4", "--exam 0", "--exam 999", "--minutes 5", "--all", "nothing",
      "--check --plain", "network-1 --topic etcd", "--resume --exam 2",
    ])
  func badArgumentsGetOneLine(arguments: String) throws {
    let command = try OrreryCommand(["drill"] + arguments.split(separator: " ").map(String.init))
    #expect(command.exitCode == 2 && command.errors.split(separator: "\n").count == 1)
  }
}
