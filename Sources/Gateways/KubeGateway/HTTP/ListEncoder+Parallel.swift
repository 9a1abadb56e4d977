import KubeREST
import Platform

extension ListEncoder {
  /// A list of one slice starts no thread.
  static let parallel: ListEncoder = ListEncoder { count, job in
    var slices: [[UInt8]] = []
    Parallel.map(count: count, threads: Parallel.coreCount, job) { slices.append($0) }
    return slices
  }
}
