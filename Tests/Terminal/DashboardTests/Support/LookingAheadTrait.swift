import Testing

/// Lets a test's desks look as far ahead as a real dashboard does.
///
/// To say that nothing comes, NEXT simulates a quarter of an hour after every change, which takes
/// longer than most tests. So without this trait it finds only the steps of the next moments, and
/// otherwise says "Looking ahead…".
struct LookingAheadTrait: TestTrait, SuiteTrait, TestScoping {
  @TaskLocal static var isOn: Bool = false

  let isRecursive: Bool = true

  func provideScope(
    for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
  ) async throws {
    try await Self.$isOn.withValue(true) { try await function() }
  }
}

extension Trait where Self == LookingAheadTrait {
  static var looksAhead: Self { LookingAheadTrait() }
}
