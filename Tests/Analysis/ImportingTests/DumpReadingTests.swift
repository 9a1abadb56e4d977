import Foundation
import KubeAPI
import Manifests
import TestSupport
import Testing

/// Every form of a dump gives the same copy, and a damaged one is refused.
struct DumpReadingTests {
  private static let items: [JSONValue] =
    (try? YAMLTree.documents(Imported.managed, file: "managed.yaml"))?.first?.json.items("items")
    ?? []

  private static func list(_ items: [JSONValue], kind: String = "List") -> JSONValue {
    .fields(["apiVersion": "v1", "kind": kind, "items": items])
  }

  @Test(.enabled(if: Repository.playsLongTests)) func `The form of a dump makes no difference`()
    throws
  {
    let (json, yaml) = (Self.list(Self.items).text(), Self.list(Self.items).yaml)
    let halves = [Array(Self.items[..<9]), Array(Self.items[9...])].map { Self.list($0) }
    let log =
      "\n==== START logs for container a of pod a/a ====\n{\"a\n==== END logs for container a of pod a/a ====\n"
    let padding = String(repeating: " ", count: 260_000)
    let texts: [String] = [
      json, yaml, String(yaml.dropLast()), "\u{FEFF}\(yaml)".replacing("\n", with: "\r\n"),
      Self.items.map(\.yaml).joined(separator: "---\n"), Self.items.map { $0.text() }.joined(),
      JSONValue.array(Self.items).text(), halves.map(\.yaml).joined(), "\(yaml)---\n\(yaml)",
      "\(halves[0].text())\(log)\(halves[1].text())",
      // The objects then straddle two of the reader's chunks.
      "{\(padding)\(json.dropFirst())",
    ]
    var forms: [[String: Data]] = texts.map { ["a.yaml": Data($0.utf8)] }
    forms.append(["a.json": try #require("\u{FEFF}\(json)".data(using: .utf16LittleEndian))])
    forms.append(["a.json": Data(halves[1].text().utf8), "b.yaml": Data(halves[0].yaml.utf8)])
    let expected = try Imported(Imported.managed).text
    for (number, files) in forms.enumerated() {
      #expect(try Imported(files).text == expected, "form \(number)")
    }
  }

  @Test func `The items of cluster-info dump have no kind`() throws {
    let kinds = ["Node", "Pod"]
    let lists = kinds.map { kind in
      let items = Self.items.filter { $0.string("kind") == kind }.compactMap(\.objectValue).map {
        JSONValue.object(JSONObject($0.fields.dropFirst(2).map { ($0.key, $0.value) }))
      }
      return Self.list(items, kind: kind + "List")
    }
    let expected = try Imported(
      Self.list(Self.items.filter { kinds.contains($0.string("kind")) }).yaml)
    #expect(
      expected.report.contains("rebuilt from their pods") && !expected.report.contains("Invalid"))
    #expect(try Imported(lists.map { $0.text() }.joined()).text == expected.text)
    #expect(try Imported(lists.map(\.yaml).joined(separator: "---\n")).text == expected.text)
  }

  @Test func `A list that is cut off anywhere is refused`() {
    for text in [Self.list(Self.items).text(), Self.list(Self.items).yaml] {
      for end in stride(from: 300, to: text.utf8.count - 1, by: 997).map({ $0 }) + [
        text.utf8.count - 2
      ] {
        let problem = #expect(throws: ManifestProblem.self) {
          try Imported(String(text.prefix(end)))
        }
        #expect(problem?.message.contains("cut off") == true, "\(end): \(problem?.message ?? "")")
      }
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func `A mixed or oversized dump is refused`() {
    let other = Imported.managed.replacing("8000-000000000001", with: "8000-000000000002")
    let bomb = (1...9).map { "a\($0): &a\($0) [\(String(repeating: "*a\($0 - 1),", count: 9))]\n" }
    let chain = (1...200).map { "a\($0): &a\($0) [*a\($0 - 1)]\n" }
    let cases: [(String, String)] = [
      (Imported.managed.replacing("replicas: 2", with: "replicas: two"), "damaged"),
      ("a0: &a0 x\n\(chain.joined())", "100 levels"),
      (Imported.managed + "---\n" + other, "mixes two clusters"),
      (
        Imported.managed.replacing("nodeName: ", with: "nodeName: other-"),
        "nodes that it does not list"
      ),
      (Self.list(Self.items).text() + "\n" + Imported.managed, "mixed with other text"),
      (Self.list(Array(Self.items[4...])).yaml, "lists no nodes"), ("", "lists no nodes"),
      ("apiVersion: orrery/v1\nkind: Scenario\n", "Orrery's own"), ("a\0b", "NUL"),
      ("a0: &a0 x\n" + bomb.joined(), "limit"),
      ("a: " + String(repeating: "[", count: 200), "limit"),
      ("a: " + String(repeating: "x", count: 17 << 20), "limit of 16 MiB"),
    ]
    for (text, message) in cases {
      let problem = #expect(throws: ManifestProblem.self) { try Imported(text) }
      #expect(problem?.message.contains(message) == true, "\(message): \(problem?.message ?? "")")
    }
  }
}
