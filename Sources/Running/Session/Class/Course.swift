import FileAccess
import Lessons
import Manifests
import Platform

/// What the teacher has told every seat to do.
package enum Assignment: Codable, Sendable {
  case scene(lesson: String, index: Int)
  case drills(DrillPlan)
  case cluster(SavedCluster.Branch)

  package var scene: QuestionID? {
    if case .scene(let lesson, let index) = self {
      QuestionID(lesson: lesson, scene: index)
    } else {
      nil
    }
  }
}

/// What every seat is given: the file `course.json`. Its parts are numbered, so that a seat takes each
/// once, however late it joins.
package struct Course: Codable, Sendable {
  /// A command for every learner's cluster.
  package struct Line: Codable, Sendable {
    package let number: Int
    package let text: String
  }

  /// A file for every home folder.
  package struct HomeFile: Codable, Sendable {
    let number: Int
    package let name: String
    let text: String
    /// The versions that it replaces, unless the learner has edited them.
    let earlier: [String]
  }

  /// The manifests or the scenario that a learner's own cluster starts from.
  package var paths: [String] = []
  /// The teacher's files that a seat needs to open its work, by path.
  package var files: [String: Data] = [:]
  package private(set) var assignment: Assignment?
  package private(set) var number: Int = 0
  /// The teacher has only moved on, so a learner who is busy stays.
  package private(set) var isOffer: Bool = false
  /// The commands since the last assignment, and the number of all so far.
  package private(set) var lines: [Line] = []
  package private(set) var lineCount: Int = 0
  package private(set) var homeFiles: [HomeFile] = []
  /// The number of the last file that was handed out, even if it has been withdrawn.
  private var homeFileCount: Int = 0
  /// Every drill and exam that has been set.
  package private(set) var drills: [DrillPlan] = []
  /// Whether it was read from a file of 0.15.0 or earlier.
  private var mayHaveUnnamedFiles: Bool = false

  private enum CodingKeys: String, CodingKey {
    case paths, files, assignment, number, isOffer, lines, lineCount, homeFiles, homeFileCount
    case drills
  }

  package init() {}

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    paths = try fields.decode([String].self, forKey: .paths)
    files = try fields.decode([String: Data].self, forKey: .files)
    assignment = try fields.decodeIfPresent(Assignment.self, forKey: .assignment)
    if case .scene(let lesson, let index)? = assignment {
      let present = try EarlierEdition.present(lesson, scene: index)
      assignment = .scene(lesson: present.lesson, index: present.scene)
    }
    number = try fields.decode(Int.self, forKey: .number)
    // The files of earlier releases end here.
    isOffer = try fields.decodeIfPresent(Bool.self, forKey: .isOffer) ?? false
    lines = try fields.decodeIfPresent([Line].self, forKey: .lines) ?? []
    lineCount = try fields.decodeIfPresent(Int.self, forKey: .lineCount) ?? 0
    homeFiles = try fields.decodeIfPresent([HomeFile].self, forKey: .homeFiles) ?? []
    let count = try fields.decodeIfPresent(Int.self, forKey: .homeFileCount)
    homeFileCount = count ?? homeFiles.last?.number ?? 0
    mayHaveUnnamedFiles = count == nil
    drills = try fields.decodeIfPresent([DrillPlan].self, forKey: .drills) ?? []
  }

  package mutating func assign(_ new: Assignment, isOffer: Bool) throws {
    // Moving within a lesson must not swap its text under those who are in it.
    if new.scene == nil || new.scene?.lesson != assignment?.scene?.lesson || !isOffer {
      files.merge(try Self.files(for: new)) { $1 }
    }
    if new.scene == nil || new.scene != assignment?.scene { lines = [] }
    (assignment, number, self.isOffer) = (new, number + 1, isOffer)
    if case .drills(let plan) = new { drills.append(plan) }
  }

  package mutating func add(line: String) {
    lineCount += 1
    lines.append(Line(number: lineCount, text: line))
  }
}

extension Course {
  private static let limit: Int = 16 << 20
  private static let homeLimit: (file: Int, all: Int) = (256 << 10, 2 << 20)

  /// Reads a file for every home folder.
  ///
  /// - Parameter folders: the file is named relative to the first of these that holds it.
  package mutating func handOut(_ path: String, from folders: [String]) throws {
    let real = Paths.canonical(path)
    guard FileStatus(real)?.isRegular == true else { throw ClassProblem("\(path): no such file") }
    guard FileStatus(real)?.size ?? 0 <= Self.homeLimit.file else {
      throw ClassProblem("\(path): expected at most \(Self.homeLimit.file >> 10) KiB")
    }
    let bytes = try InputFile.read(real)
    guard let text = String(validating: bytes, as: UTF8.self), !bytes.contains(0) else {
      throw ClassProblem("\(path): expected UTF-8 text")
    }
    // A name relative to the root would be the teacher's whole path.
    let relative = folders.map { Paths.join(Paths.canonical($0), "") }
      .filter { $0 != "/" && real.hasPrefix($0) }
      .map { String(real.dropFirst($0.count)) }
    let name = relative.first { !("/" + $0).contains("/.") } ?? Paths.name(of: real)
    guard name.first != "." else { throw ClassProblem("\(path): a dot file is not handed out") }
    let (old, others) = (homeFiles.first { $0.name == name }, homeFiles.filter { $0.name != name })
    guard others.map(\.text.utf8.count).reduce(bytes.count, +) <= Self.homeLimit.all else {
      throw ClassProblem("\(path): a class hands out at most \(Self.homeLimit.all >> 20) MiB")
    }
    let earlier = old.map { Array(($0.earlier + [$0.text]).suffix(3)) } ?? []
    homeFileCount += 1
    homeFiles = others + [HomeFile(number: homeFileCount, name: name, text: text, earlier: earlier)]
  }

  /// Whether a file is one of Orrery's own kinds, such as a lesson or a learner's answers. Those hold
  /// answers, so a folder that is handed out leaves them behind.
  package static func isTeachersOwn(_ path: String) -> Bool {
    guard let bytes = try? InputFile.read(path, limit: limit),
      let trees = try? YAMLTree.documents(bytes, file: path)
    else { return false }
    return trees.contains { $0["apiVersion"]?.json == .string("orrery/v1") }
  }

  /// Up to 0.15.0, a class on the demo application began by handing out any `demo.yaml` that lay in
  /// the teacher's folder. Those who join from now on do not get it.
  ///
  /// - Parameter needed: the files that the class's lesson reads.
  package mutating func withdrawUnnamedFiles(keeping needed: [String]) {
    let name = "demo.yaml"
    guard mayHaveUnnamedFiles, paths.isEmpty, !needed.map(Paths.name(of:)).contains(name),
      files.keys.map(Paths.name(of:)).contains(name)
    else { return }
    homeFiles.removeAll { $0.number == 1 && $0.name == name }
  }

  /// Reads the files that the seats need a copy of.
  package static func files(at paths: [String]) throws -> [String: Data] {
    var files: [String: Data] = [:]
    for path in paths where FileStatus(path)?.isRegular == true {
      files[Paths.canonical(path)] = Data(try InputFile.read(path))
    }
    guard files.values.map(\.count).reduce(0, +) <= limit else {
      throw ClassProblem("the files for the seats are larger than \(limit >> 20) MiB")
    }
    return files
  }

  private static func files(for assignment: Assignment) throws -> [String: Data] {
    var (lesson, paths): (String?, [String]) = (nil, [])
    switch assignment {
    case .scene(let name, _): lesson = name
    case .drills(let plan): paths = plan.file.map { [$0] } ?? []
    case .cluster(let branch):
      if case .scene(let name, _) = branch.origin { lesson = name }
      if case .otherTopology(let name, _) = branch.origin { lesson = name }
      if case .drill(let plan, _) = branch.origin { paths = plan.file.map { [$0] } ?? [] }
    }
    if let lesson, LessonLibrary.id(matching: lesson) == nil {
      paths = try [lesson] + Self.paths(readBy: lesson)
    }
    return try files(at: paths)
  }

  /// The files that a lesson's steps read.
  package static func paths(readBy lesson: String) throws -> [String] {
    var paths: [String] = []
    guard LessonLibrary.id(matching: lesson) == nil else { return [] }
    _ = try LessonLibrary.load(lesson) { paths += $0.filter { !$0.isWritten }.map(\.path) }
    return paths
  }
}
