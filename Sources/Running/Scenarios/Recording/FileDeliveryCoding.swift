import ContainerModel
import KubeAPI

extension FileDelivery {
  var recorded: JSONValue {
    .fields([
      "updates": JSONValue.array(updates.map(\.recorded)),
      "downloads": downloads.isEmpty ? JSONValue.null : .array(downloads.map(\.recorded)),
      "searches": searches.isEmpty ? JSONValue.null : .array(searches.map(\.recorded)),
      "forgetsSearches": forgetsSearches ? JSONValue.bool(true) : .null,
      "settles": settlesWrites ? JSONValue.bool(true) : .null, "home": JSONValue(hexadecimal: home),
    ])
  }

  init(recorded json: JSONValue) {
    self.init(json.items("updates").map(Update.init(recorded:)))
    downloads = json.items("downloads").map(Download.init(recorded:))
    searches = json.items("searches").map(SearchResult.init(recorded:))
    forgetsSearches = json.isTrue("forgetsSearches")
    settlesWrites = json.isTrue("settles")
    home = UInt64(json.string("home"), radix: 16)
  }
}

extension FileDelivery.Update {
  fileprivate var recorded: JSONValue {
    var fields = JSONObject([("path", .string(path))])
    fields["twin"] = realFile.map { .string($0.kind.rawValue) }
    if let realFile, realFile.isFile {
      fields["size"] = .integer(realFile.size)
      if realFile.digest != nil { fields["digest"] = JSONValue(hexadecimal: realFile.digest) }
      if realFile.owner != .user { fields["owner"] = .string(realFile.owner.rawValue) }
    }
    if mode != 0o644 { fields["mode"] = .integer(Int64(mode)) }
    switch contents {
    case .unchanged: fields["unchanged"] = .bool(true)
    case .mode: fields["onlyMode"] = .bool(true)
    case .realFile: break
    case .text(let text): fields["text"] = .string(text)
    }
    return .object(fields)
  }

  fileprivate init(recorded json: JSONValue) {
    var realFile = RealFileStatus.Kind(rawValue: json.string("twin")).map {
      RealFileStatus($0, size: min(max(json["size"]?.integerValue ?? 0, 0), 1 << 40))
    }
    realFile?.digest = UInt64(json.string("digest"), radix: 16)
    realFile?.owner = RealFileStatus.Owner(rawValue: json.string("owner")) ?? .user
    var contents: Contents = json.isTrue("unchanged") ? .unchanged : .realFile
    if json.isTrue("onlyMode") { contents = .mode }
    if let text = json["text"]?.stringValue { contents = .text(text) }
    self.init(
      json.string("path"), realFile, contents,
      mode: UInt16(clamping: json["mode"]?.integerValue ?? 0o644))
  }
}

extension SearchResult {
  fileprivate var recorded: JSONValue {
    .fields([
      "path": JSONValue.string(path), "search": JSONValue(hexadecimal: search),
      "lines": JSONValue.string(lines), "use": JSONValue.string(use.rawValue),
      "secret": isSecret ? JSONValue.bool(true) : .null,
    ])
  }

  fileprivate init(recorded json: JSONValue) {
    self.init(
      path: json.string("path"), search: UInt64(json.string("search"), radix: 16) ?? 0,
      lines: json.string("lines"), use: Use(rawValue: json.string("use")) ?? .shown)
    isSecret = json.isTrue("secret")
  }
}

extension Download {
  fileprivate var recorded: JSONValue {
    var fields = JSONObject([("url", .string(url))])
    switch answer {
    case .declined: break
    case .failed(let code, let problem):
      (fields["exitCode"], fields["problem"]) = (.integer(Int64(code)), .string(problem))
    case .response(let status, let location, let body):
      fields["status"] = .integer(Int64(status))
      (fields["location"], fields["text"]) = (location.map { .string($0) }, .string(body))
    }
    return .object(fields)
  }

  fileprivate init(recorded json: JSONValue) {
    self.init(json.string("url"), .declined)
    if let code = json["exitCode"]?.integerValue {
      answer = .failed(code: Int32(clamping: code), json.string("problem"))
    } else if let status = json["status"]?.integerValue {
      answer = .response(
        status: Int(status), location: json["location"]?.stringValue, body: json.string("text"))
    }
  }
}

extension JSONValue {
  fileprivate init(hexadecimal number: UInt64?) {
    self = number.map { .string(String($0, radix: 16)) } ?? .null
  }
}
