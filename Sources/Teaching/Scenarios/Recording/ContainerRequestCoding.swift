import Basics
import KubeAPI

// The options of `pods/log` and `pods/exec`, as recordings store them.

extension LogOptions {
  var recorded: JSONValue {
    var fields: JSONObject = JSONObject([("container", .string(container))])
    if previous { fields["previous"] = .bool(true) }
    if timestamps { fields["timestamps"] = .bool(true) }
    fields["tailLines"] = tailLines.map(JSONValue.integer)
    fields["sinceSeconds"] = sinceSeconds.map(JSONValue.integer)
    fields["sinceTime"] = sinceTime.map { .string($0.rfc3339Micro) }
    fields["limitBytes"] = limitBytes.map(JSONValue.integer)
    if let cursor {
      fields["cursor"] = .array([
        .integer(Int64(clamping: cursor.container)), .integer(Int64(cursor.line)),
      ])
    }
    return .object(fields)
  }

  init(recorded json: JSONValue) {
    self.init()
    container = json.string("container")
    previous = json.isTrue("previous")
    timestamps = json.isTrue("timestamps")
    tailLines = json["tailLines"]?.integerValue
    sinceSeconds = json["sinceSeconds"]?.integerValue
    sinceTime = Timestamp(rfc3339: json.string("sinceTime"))
    limitBytes = json["limitBytes"]?.integerValue
    let position: [Int64] = json.items("cursor").compactMap(\.integerValue)
    if position.count == 2 {
      cursor = LogCursor(container: UInt64(clamping: position[0]), line: Int(position[1]))
    }
  }
}

extension ExecOptions {
  var recorded: JSONValue {
    var fields: JSONObject = JSONObject([("container", .string(container))])
    fields["command"] = .array(command.map(JSONValue.string))
    if !stdin.isEmpty { fields["stdin"] = .string(stdin) }
    return .object(fields)
  }

  init(recorded json: JSONValue) {
    self.init(container: json.string("container"), command: json.strings("command"))
    stdin = json.string("stdin")
  }
}
