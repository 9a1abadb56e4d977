/// Runs `body` for every seed on two threads; the results are in the order of the seeds.
package func overSeeds<Result: Sendable>(
  _ seeds: [UInt64], _ body: @escaping @Sendable (UInt64) -> Result
) async -> [Result] {
  await withTaskGroup(of: [(UInt64, Result)].self) { group in
    for lane in 0..<2 as Range<UInt64> {
      group.addTask { seeds.filter { $0 % 2 == lane }.map { ($0, body($0)) } }
    }
    var all: [(UInt64, Result)] = []
    for await part in group { all += part }
    return all.sorted { $0.0 < $1.0 }.map(\.1)
  }
}
