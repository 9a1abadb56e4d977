import Foundation
import TestSupport
import Testing

@Suite(
  .enabled(if: ["curl", "python3"].allSatisfy { Tool.find($0) != nil }, "needs curl and python3"))
struct DownloadTests {
  private let folder = try! TemporaryFolder()
  private let url = "http://127.0.0.1:\(try! Tool.freePort())"

  /// Runs a script beside a web server, whose log is the file `log`.
  private func run(_ script: String) throws -> String {
    let whole = """
      cd "$XDG_STATE_HOME"; mkdir -p site/folder home
      echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: fetched}}' >site/map.yaml
      head -c 17000000 /dev/zero >site/big
      python3 -m http.server -d site -b 127.0.0.1 \(url.suffix(from: url.lastIndex(of: ":")!).dropFirst()) >log 2>&1 &
      server=$!; until curl -s \(url)/ >/dev/null; do sleep 0.1; done; cd home
      plain() { printf '%s\\n' "$@" quit | "$0" --plain --empty --masters 1 --workers 1 $flags; }
      \(script)
      kill $server; exit
      """
    let run = try OrreryCommand([], environment: ["XDG_STATE_HOME": folder.url.path], after: whole)
    return run.output + run.errors
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aTypedURLIsDownloadedAndReplaysWithoutTheNetwork() throws {
    let output = try run(
      """
      flags='--record ../run.yaml'
      plain 'apply -f \(url)/map.yaml' 'curl -sO \(url)/map.yaml' 'wget -qO- \(url)/map.yaml | wc -c' \\
        'apply -f \(url)/none.yaml' 'curl -s -w %{http_code} \(url)/folder' 'curl -sSO \(url)/big'
      cp ../log ../before; "$0" run ../run.yaml && echo replayed
      """)
    for text in [
      "configmap/fetched created", "downloaded 61 bytes from the real network: \(url)/map.yaml",
      "61\n", "status code=404", "the real network answered 404", "301",
      "curl: (63) Orrery downloads at most 16 MiB", "replayed",
    ] {
      #expect(output.contains(text), "\(text) in \(output)")
    }
    #expect(folder.read("home/map.yaml").contains("fetched") && folder.read("home/big").isEmpty)
    #expect(folder.read("run.yaml").contains("name: fetched"))
    #expect(folder.read("log") == folder.read("before"))
    #expect(folder.read("log").ranges(of: "GET /map.yaml").count == 3)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func aLargeManifestIsDownloadedEditedAndApplied() throws {
    let output = try run(
      """
      seq -f '# %0998g' 1200 | cat ../site/map.yaml - >../site/large.yaml
      plain 'wget \(url)/large.yaml'
      plain 'sed -i 1s/fetched/edited/ large.yaml' 'wget \(url)/large.yaml' \\
        'cat large.yaml | kubectl apply -f -'
      """)
    #expect(output.contains("configmap/edited created"), "\(output)")
    #expect(folder.read("home/large.yaml.1") == folder.read("site/large.yaml"))
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func nothingElseDownloads() throws {
    let output = try run(
      """
      echo 'kubectl apply -f \(url)/map.yaml' >script.sh
      plain 'sh script.sh' 'ssh worker-1 curl -s \(url)/map.yaml' \\
        'ssh master-1 kubectl apply -f \(url)/map.yaml' \\
        'run a --image=busybox --restart=Never --attach -- wget \(url)/map.yaml'
      echo 'apply -f \(url)/map.yaml' | "$0" drill task-pod --plain
      echo '{apiVersion: orrery/v1, kind: Scenario, timeline: [{ssh: workstation,
        run: "curl \(url)/map.yaml; kubectl apply -f \(url)/map.yaml"}]}' >scenario.yaml
      "$0" run scenario.yaml
      """)
    #expect(!folder.read("log").contains("map.yaml"), "\(output)")
    #expect(output.contains("you have not typed its host"), "\(output)")
    #expect(output.ranges(of: "was not downloaded").count == 4, "\(output)")
  }
}
