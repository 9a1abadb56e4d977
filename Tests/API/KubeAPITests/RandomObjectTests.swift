import Basics
import KubeAPI
import KubeRegistry
import Manifests
import TestSupport
import Testing

/// Random valid documents round-trip, and corrupted ones are rejected.
@Suite struct RandomObjectTests {
  @Test(.enabled(if: Repository.playsLongTests), arguments: ResourceKind.essential) func roundTrips(
    kind: ResourceKind
  ) throws {
    var random = PRNG(seed: 11, stream: kind.seed)
    for _ in 0..<40 {
      let document = SchemaSampler.document(kind, &random)
      let object = try APIObject(json: document)
      let json = object.storedJSON()
      let again = try APIObject(json: json)
      #expect(again.body == object.body)
      #expect(again.storedJSON() == json)
      #expect(try JSONParser.parse(json.encoded()) == json)
      #expect(digest(again) == digest(object))
      // Through YAML too.
      let yaml = try ManifestReader.read(text: json.yaml, file: "f.yaml")
      #expect(yaml[0].object.body == object.body)
      // Defaulting is idempotent, and neither defaulting nor validation crashes.
      let complete = object.defaulted()
      #expect(complete.defaulted() === complete)
      _ = complete.validateCreate()
      _ = complete.validateUpdate(old: object)
    }
  }

  @Test(arguments: ResourceKind.essential) func anUnknownFieldAnywhereIsRefused(kind: ResourceKind)
  {
    var random = PRNG(seed: 12, stream: kind.seed)
    for _ in 0..<20 {
      var document = SchemaSampler.document(kind, &random)
      guard SchemaSampler.insertUnknown(into: &document, &random) else { continue }
      let problem = #expect(throws: DecodingProblem.self) { try APIObject(json: document) }
      #expect(problem?.kind == .strict)
      #expect(problem?.reason.contains("bogusField") == true)
    }
  }

  /// Patching only the affected fields gives the same result as patching the whole document.
  @Test(arguments: [ResourceKind.pod, .node, .event]) func patchesFieldsAsTheWhole(
    kind: ResourceKind
  ) throws {
    var random = PRNG(seed: 13, stream: kind.seed)
    for _ in 0..<60 {
      let object = try APIObject(json: SchemaSampler.document(kind, &random))
      let patch = SchemaSampler.change(kind, &random)
      let whole = try APIObject(json: object.storedJSON().mergePatched(with: patch))
      let patched = try object.applying(Patch(.merge, patch))
      #expect(patched.body == whole.body, "\(patch.text())")
      #expect(patched.json() == whole.json())
      #expect(digest(patched) == digest(whole))
      // These patches have no lists with a merge key, so a strategic merge gives the same result.
      #expect(try object.applying(Patch(.strategicMerge, patch)).body == whole.body)
    }
  }

  @Test(arguments: [
    #"{"metadata":{"annotations":{"ttl":"0"},"labels":null}}"#,
    #"{"spec":{"podCIDR":"10.0.1.0/24","taints":null}}"#,
    #"{"metadata":{"resourceVersion":"7"},"spec":{"unschedulable":true}}"#,
  ]) func patchingANodeKeepsItsStatus(text: String) throws {
    var random = PRNG(seed: 14)
    let patch = try JSONParser.parse(text)
    for _ in 0..<20 {
      let object = try APIObject(json: SchemaSampler.document(.node, &random))
      let whole = try APIObject(json: object.storedJSON().mergePatched(with: patch))
      #expect(try object.applying(Patch(.merge, patch)).body == whole.body)
      #expect(try object.applying(Patch(.strategicMerge, patch)).body == whole.body)
    }
  }

  @Test func uidsRoundTrip() {
    let uid = UID(high: 0x0123_4567_89AB_CDEF, low: 0x000A_0000_0000_00F0)
    #expect(uid.text == "01234567-89ab-cdef-000a-0000000000f0")
    #expect(UID(text: uid.text) == uid)
  }

  private func digest(_ object: APIObject) -> UInt64 {
    var digest = Digest()
    object.digest(into: &digest)
    return digest.value
  }
}

/// Generates documents from templates with many fields that the engine stores but does not
/// interpret.
private enum SchemaSampler {
  /// Spec templates by kind.
  private static let specs: [ResourceKind: [String]] = [
    .pod: [
      #"{"containers":[{"name":"$","image":"$","env":[{"name":"$","value":"$"}],"securityContext":{"runAsUser":%,"capabilities":{"add":["$"]}}}]}"#,
      #"{"containers":[{"name":"$","resources":{"requests":{"cpu":"%m","memory":"%Mi"},"limits":{"cpu":"%"}},"ports":[{"containerPort":%,"protocol":"TCP"}]}],"nodeSelector":{"$":"$"}}"#,
      #"{"containers":[],"volumes":[{"name":"$","projected":{"sources":[{"configMap":{"name":"$","items":[{"key":"$","path":"$"}]}}]}}],"tolerations":[{"key":"$","operator":"Exists","tolerationSeconds":%}]}"#,
      #"{"containers":[{"name":"$","lifecycle":{"preStop":{"exec":{"command":["$","$"]}}},"readinessProbe":{"grpc":{"port":%,"service":"$"},"periodSeconds":%}}],"hostNetwork":true,"dnsConfig":{"options":[{"name":"$","value":"$"}]}}"#,
      #"{"containers":[{"name":"$"}],"affinity":{"podAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":%,"podAffinityTerm":{"topologyKey":"$","labelSelector":{"matchExpressions":[{"key":"$","operator":"In","values":["$"]}]}}}]}}}"#,
    ],
    .node: [
      #"{"podCIDR":"$","taints":[{"key":"$","effect":"NoSchedule","value":"$"}],"unschedulable":true}"#
    ],
    .service: [
      #"{"ports":[{"name":"$","port":%,"targetPort":"$"},{"port":%,"targetPort":%}],"sessionAffinityConfig":{"clientIP":{"timeoutSeconds":%}},"externalIPs":["$"]}"#,
      #"{"type":"LoadBalancer","ports":[{"port":%}],"loadBalancerSourceRanges":["$"]}"#,
    ],
    .lease: [#"{"holderIdentity":"$","leaseDurationSeconds":%,"preferredHolder":"$"}"#],
    .namespace: [#"{"finalizers":["$"]}"#],
  ]

  static func document(_ kind: ResourceKind, _ random: inout PRNG) -> JSONValue {
    var object = JSONObject()
    object["apiVersion"] = .string(kind.apiVersion)
    object["kind"] = .string(kind.kind)
    object["metadata"] = fill(
      #"{"name":"$","namespace":"$","labels":{"$":"$"},"annotations":{"$":"$"},"generation":%,"resourceVersion":"%","finalizers":["$"],"managedFields":[{"manager":"$","fieldsV1":{"f:$":{}}}]}"#,
      &random)
    switch kind {
    case .deployment, .replicaSet:
      let pod = spec(.pod, &random)
      object["spec"] = .object(
        JSONObject([
          ("replicas", .integer(Int64(random.below(9)))),
          ("selector", fill(#"{"matchLabels":{"$":"$"}}"#, &random)),
          ("template", .object(JSONObject([("spec", pod)]))),
        ]))
    case .configMap, .secret: object["data"] = fill(#"{"$":"QUJD","$":"QUJDRA=="}"#, &random)
    case .serviceAccount: object["imagePullSecrets"] = fill(#"[{"name":"$"}]"#, &random)
    case .event:
      object["involvedObject"] = fill(#"{"kind":"$","name":"$"}"#, &random)
      object["series"] = fill(#"{"count":%}"#, &random)
    case .endpointSlice:
      object["endpoints"] = fill(
        #"[{"addresses":["$"],"hints":{"forZones":[{"name":"$"}]},"conditions":{"ready":true}}]"#,
        &random)
    default: object["spec"] = spec(kind, &random)
    }
    return .object(object)
  }

  /// A merge patch of some top-level fields, including nulls and metadata.
  static func change(_ kind: ResourceKind, _ random: inout PRNG) -> JSONValue {
    let choices =
      switch kind {
      case .event:
        [
          #"{"count":%,"lastTimestamp":"2026-01-01T00:00:07Z"}"#,
          #"{"series":{"count":%},"action":"$"}"#, #"{"series":null,"count":%}"#, #"{"type":"$"}"#,
        ]
      case .node:
        [
          #"{"status":{"phase":"$","capacity":{"cpu":"%","memory":"%Mi"}}}"#,
          #"{"spec":{"unschedulable":null,"podCIDR":"$"}}"#, #"{"status":null}"#,
        ]
      default:
        [
          #"{"status":{"phase":"$","hostIP":"$","qosClass":"$"}}"#, #"{"status":null}"#,
          #"{"status":{"phase":null,"message":"$"},"metadata":{"labels":{"$":"$"}}}"#,
          #"{"spec":{"nodeName":"$"}}"#,
        ]
      }
    return fill(choices[random.index(below: choices.count)], &random)
  }

  private static func spec(_ kind: ResourceKind, _ random: inout PRNG) -> JSONValue {
    guard let choices = specs[kind] else { return .object(JSONObject()) }
    return fill(choices[random.index(below: choices.count)], &random)
  }

  private static let words = [
    "a", "web", "yes", "1", "é", "x y", "12:30", "null", "a: b", "2026-01-01", "-", "multi\\nline",
    "tab\\t", "#x", "~", "0.5", "{}", "longer text with spaces in it",
  ]

  /// Replaces `$` with a unique random string, so that keys never repeat, and `%` with a random
  /// number.
  private static func fill(_ template: String, _ random: inout PRNG) -> JSONValue {
    var text = ""
    var drawn = 0
    for character in template {
      switch character {
      case "$":
        drawn += 1
        text += words[random.index(below: words.count)] + "\(drawn)"
      case "%": text += String(random.below(1000) + 1)
      default: text.append(character)
      }
    }
    do { return try JSONParser.parse(text) } catch {
      Issue.record("the template is no JSON: \(text)")
      return .null
    }
  }

  /// Inserts an unknown field into a randomly chosen nested struct. Returns false if it found none.
  static func insertUnknown(into value: inout JSONValue, _ random: inout PRNG) -> Bool {
    switch value {
    case .object(var object):
      let maps = [
        "labels", "annotations", "nodeSelector", "matchLabels", "data", "requests", "limits",
        "fieldsV1",
      ]
      let inner = object.fields.indices.filter { index in
        switch object.fields[index].value {
        case .object, .array: !maps.contains(object.fields[index].key)
        default: false
        }
      }
      if let index = inner.isEmpty ? nil : inner[random.index(below: inner.count)],
        random.below(3) > 0, insertUnknown(into: &object.fields[index].value, &random)
      {
        value = .object(object)
        return true
      }
      object["bogusField"] = .integer(1)
      value = .object(object)
      return true
    case .array(var items):
      guard !items.isEmpty else { return false }
      let index = random.index(below: items.count)
      guard case .object = items[index], insertUnknown(into: &items[index], &random) else {
        return false
      }
      value = .array(items)
      return true
    default: return false
    }
  }
}
