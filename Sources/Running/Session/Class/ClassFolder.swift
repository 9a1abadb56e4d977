import FileAccess
import Lessons
import Manifests
import Platform
import Scenarios

/// A question of a lesson.
package struct QuestionID: Codable, Hashable, Sendable {
  package var lesson: String
  package var scene: Int

  /// What stands for the lesson in a vote on "Who acts next?", which is not marked.
  package static let quiz: String = "?"

  package init(lesson: String, scene: Int) { (self.lesson, self.scene) = (lesson, scene) }
}

/// Who is in a class, and how they voted: the file `class.json`.
package struct Register: Codable, Sendable {
  /// What the board showed last for a learner. It stands until their seat runs again.
  package struct Standing: Codable, Equatable, Sendable {
    package let place: String
    package let checkpoints: [Bool?]

    package init(place: String, checkpoints: [Bool?]) {
      self.place = place
      self.checkpoints = checkpoints
    }
  }

  package struct Learner: Codable, Equatable, Sendable {
    package let seat: Int
    package let name: String
    /// The digest of the token that was used last; nil once the teacher has released the seat.
    package var key: String?
    /// Those of the tokens that were issued since. Nil in the files of earlier releases.
    package var nextKeys: [String]?
    /// Those of the latest tokens that have been replaced.
    package var replacedKeys: [String]?
    /// The tokens that the seat has had at its present address, each digested with that address.
    package var localKeys: [String]?
    package var votes: [QuestionID: Int] = [:]
    /// The questions whose answer this learner has seen.
    package var played: Set<QuestionID> = []
    /// Nil in the files of earlier releases.
    package var isInExam: Bool?
    package var standing: Standing?

    package init(seat: Int, name: String) { (self.seat, self.name) = (seat, name) }
  }

  /// The paths of a teacher's own certificate and its key.
  package struct CertificateFiles: Codable, Sendable {
    package let chain: String
    package let key: String

    package init(chain: String, key: String) { (self.chain, self.key) = (chain, key) }
  }

  package var id: UInt32 = .random(in: 0...(.max))
  package var code: String
  package var port: Int = 0
  /// Whether the class has served HTTPS itself. Browsers then send its cookies over nothing else.
  package var servesHTTPS: Bool?
  /// How often it has gone back to HTTP. Nil if it never has.
  package var returnsToHTTP: Int?
  /// The host of the last `--listen`, as a URL has it. Nil in the files of earlier releases.
  package var host: String?
  package var url: String?
  package var certificate: CertificateFiles?
  package var isLocked: Bool = false
  /// The lesson that the class was last started with.
  package var lesson: String?
  package var learners: [Learner] = []
  package var lastSeat: Int = 0
  package var revealed: Set<QuestionID> = []

  package init(code: String) { self.code = code }

  /// Whether the learners' link has HTTPS.
  package var isSecure: Bool { servesHTTPS == true || url?.hasPrefix("https:") == true }
}

/// A class on disk. Each file is replaced as a whole, so a crash leaves the old or the new one.
package struct ClassFolder: Sendable {
  package static let registerFile: String = "class.json"
  package static let courseFile: String = "course.json"
  /// The teacher's work is kept as that of this seat.
  package static let teacher: Int = 0

  package let root: PrivateFolder

  package init(_ path: String) { root = PrivateFolder(path) }

  private static var parent: PrivateFolder {
    PrivateFolder(Paths.join(PrivateFolder.state.path, "classes"))
  }

  package static func new() throws(FileProblem) -> ClassFolder {
    try parent.create()
    let name = SavedRun.localTime(Date().timeIntervalSince1970, "%Y-%m-%d-%H%M")
    return ClassFolder(try parent.newFolder(named: name).path)
  }

  /// The class in the state folder that was used last.
  package static var latest: ClassFolder? {
    Paths.names(in: parent.path).map { ClassFolder(Paths.join(parent.path, $0)) }
      .filter(\.exists).max { $0.status?.modifiedAt ?? 0 < $1.status?.modifiedAt ?? 0 }
  }

  private var status: FileStatus? { FileStatus(Paths.join(root.path, Self.registerFile)) }

  package var exists: Bool { status != nil }

  package func register() throws -> Register {
    var register: Register = try decode(Self.registerFile)
    register.lesson = register.lesson.map { EarlierEdition(rawValue: $0)?.successor ?? $0 }
    return register
  }

  package func course() throws -> Course { try decode(Self.courseFile) }

  private func decode<Value: Decodable>(_ name: String) throws -> Value {
    let path = Paths.join(root.path, name)
    let bytes = try InputFile.read(path, limit: 64 << 20)
    do { return try JSONDecoder().decode(Value.self, from: Data(bytes)) } catch {
      if let problem = JSONStream.problem(in: bytes, file: path) { throw problem }
      let keys: [any CodingKey] =
        switch error as? DecodingError {
        case .keyNotFound(let key, let context)?: context.codingPath + [key]
        case .typeMismatch(_, let context)?, .valueNotFound(_, let context)?: context.codingPath
        default: []
        }
      let field = keys.map { $0.intValue.map(String.init) ?? $0.stringValue }.joined(separator: ".")
      throw FileProblem(
        path,
        keys.isEmpty
          ? "the file is damaged, or is from a later version of Orrery"
          : "the field \(field) is missing, or has the wrong type")
    }
  }

  package func folder(ofSeat seat: Int) -> PrivateFolder {
    PrivateFolder(Paths.join(root.path, seat == Self.teacher ? "teacher" : "seat-\(seat)"))
  }

  package func files(ofSeat seat: Int) -> Coursework.Files {
    var files = Coursework.Files()
    for (name, part) in Coursework.Files.names {
      files[keyPath: part] = folder(ofSeat: seat).read(name) ?? ""
    }
    return files
  }
}

extension ClassFolder {
  /// Lets the class's copies of the teacher's files stand in for originals that are gone.
  package func useCopiesOfFiles() throws {
    StoredFiles.adopt(try course().files.mapValues(Array.init))
  }

  /// - Parameter text: what the file holds now.
  package func make(_ copy: Coursework.Copy, of text: String, forSeat seat: Int) throws(FileProblem)
  {
    let (folder, name) = (
      folder(ofSeat: seat), copy.name + (copy.revision.map { ".revision-\($0)" } ?? ".damaged")
    )
    guard !text.isEmpty, copy.revision == nil || !folder.has(name) else { return }
    try folder.keep(Array(text.utf8), as: name)
  }

  /// What to say about a seat's files that are there but cannot be read. The next write renames them.
  package func problem(ofSeat seat: Int) -> String? {
    let folder = folder(ofSeat: seat)
    return Coursework.Files.names.map(\.name).first { folder.has($0) && folder.read($0) == nil }
      .map { "The saved \($0) cannot be read. It is set aside in the class's folder" }
  }
}

extension Coursework.Files {
  static let answersName: String = "answers.yaml"
  static let resultsName: String = "drills.yaml"
  package static let workName: String = "work.json"

  package static var names: [(name: String, part: WritableKeyPath<Self, String>)] {
    [(answersName, \.answers), (resultsName, \.results), (workName, \.work)]
  }
}
