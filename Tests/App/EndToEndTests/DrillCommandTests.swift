import TestSupport
import Testing

struct DrillCommandTests {
  @Test func aDrillSolvedInPlainModeIsListedAndGraded() throws {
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

  @Test(arguments: [
    "--topic dns", "--level 4", "--exam 0", "--exam 999", "--minutes 5", "--all", "nothing",
    "--check --plain", "network-1 --topic etcd",
  ])
  func badArgumentsGetOneLine(arguments: String) throws {
    let command = try OrreryCommand(["drill"] + arguments.split(separator: " ").map(String.init))
    #expect(command.exitCode == 2 && command.errors.split(separator: "\n").count == 1)
  }
}
