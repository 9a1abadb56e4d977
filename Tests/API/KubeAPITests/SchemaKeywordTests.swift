import Basics
import KubeAPI
import KubeRegistry
import Manifests
import Testing

struct SchemaKeywordTests {
  /// The validation errors of a CRD whose `spec` has this schema, and of an object with this value.
  private func problems(_ schema: String, _ value: String) throws -> String {
    let text = """
      ---
      {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ws.a.io},
       spec: {group: a.io, scope: Cluster, names: {plural: ws, kind: W}, versions: [{name: v1,
         served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {\(schema)}}}}}]}}
      ---
      {apiVersion: a.io/v1, kind: W, metadata: {name: w}, spec: \(value)}
      """
    return try ManifestReader.read(text: text, file: "w.yaml")
      .flatMap { $0.object.defaulted().validateCreate() }.map(\.message).joined(separator: "; ")
  }

  @Test(arguments: [
    (#"type: string, pattern: '^(\d+|\*)(/\d+)?$'"#, "'*/5'", "5/", "should match"),
    ("type: string, pattern: '(?i)^(abort|warn)?$'", "WARN", "warns", "should match"),
    ("type: string, pattern: '^(a+)+$'", "aa", String(repeating: "a", count: 500) + "b", "match"),
    ("type: string, format: date-time", "'2026-01-01T00:00:00Z'", "noon", "of type date-time"),
    ("type: string, format: ipv4", "10.0.0.1", "10.0.0.256", "of type ipv4"),
    ("type: number, multipleOf: 0.1", "0.3", "0.35", "a multiple of 0.1"),
    ("type: integer, anyOf: [{maximum: 1}, {minimum: 9}]", "9", "5", "at least one schema"),
    ("type: integer, oneOf: [{maximum: 9}, {minimum: 1}]", "0", "5", "Found 2 valid"),
    ("type: integer, allOf: [{maximum: 9}, {minimum: 1}]", "5", "0", "all the schemas"),
    ("type: integer, not: {maximum: 1}", "2", "1", "must not validate"),
  ])
  func aKeywordIsEnforced(schema: String, good: String, bad: String, message: String) throws {
    #expect(try problems(schema, good) == "")
    #expect(try problems(schema, bad).contains(message))
  }

  @Test(arguments: ["(a", "a)", "[a", "[z-a]", "*a", "a{2,1}", "a{1001}", "(?=a)", "a\\"])
  func aBadPatternIsRefused(_ pattern: String) throws {
    #expect(try problems("type: string, pattern: '\(pattern)'", "a").contains("regular expression"))
  }

  @Test func patternsAgreeWithSwiftRegex() throws {
    var random = PRNG(seed: 1, stream: 1)
    func pick(_ choices: String...) -> String { choices[random.index(below: choices.count)] }
    func term(_ depth: Int) -> String {
      let atom =
        depth > 0 && random.index(below: 2) == 0
        ? "(\(term(depth - 1))\(pick("|", ""))\(term(depth - 1)))"
        : pick("a", "b", ".", "[^a]", "[a-b]", #"\d"#)
      return atom + pick("", "", "*", "+", "?", "{2}", "{1,2}")
    }
    for _ in 0..<200 {
      let pattern = pick("^", "") + term(2) + term(1) + pick("$", "")
      let text = (0..<4).map { _ in pick("a", "b", "1", "") }.joined()
      let isAccepted = try problems("type: string, pattern: '\(pattern)'", "'\(text)'").isEmpty
      #expect(try isAccepted == text.contains(Regex(pattern)), "\(pattern) \(text)")
    }
  }
}
