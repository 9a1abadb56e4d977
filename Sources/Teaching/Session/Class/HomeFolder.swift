import ContainerModel
import Engine
import KubeAPI

/// The files in the workstation's home folder, which a learner uploads and downloads.
extension ClusterSession {
  private static var home: String { LoginSettings.initial.directory }

  package var homeFileNames: [String] {
    workstationFiles.files(in: Self.home).map(\.baseName)
      .filter { $0.first != "." && homeFile(named: $0) != nil }.sorted()
  }

  package func homeFile(named name: String) -> String? {
    name.contains("/") ? nil : workstationFiles[Self.home + "/" + name]
  }

  package mutating func putHomeFile(_ text: String, named name: String) throws(ClassProblem) {
    guard !isBooting else { throw ClassProblem(Self.bootingNotice) }
    var files = StringMap()
    files[Self.home + "/" + name] = text
    put(files)
    guard homeFile(named: name) == text else {
      throw ClassProblem("the workstation did not accept \(name)")
    }
  }
}
