import Platform

/// Asks Linux to back a large heap with huge pages. A large cluster touches memory at random, and
/// runs faster with them: see the performance page of the manual.
///
/// Where the system refuses any step, the heap simply keeps small pages.
enum HugePages {
  /// Reserves address space only; pages are allocated when first touched.
  private static let heapBytes: Int = 1 << 30
  /// A small cluster fits below this offset, and keeps small pages.
  private static let smallBytes: Int = 16 << 20

  /// Call this before the first thread starts.
  static func enable() {
    #if canImport(Glibc)
      // Under `ulimit -v` or `-d`, the reservation would take the space that threads need.
      for resource in [RLIMIT_AS, RLIMIT_DATA] {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(resource.rawValue), &limit) == 0, limit.rlim_cur == .max
        else { return }
      }
      // Swift's Glibc module leaves out malloc.h.
      let (trimThreshold, mmapLimit): (Int32, Int32) = (-1, -4)
      let defaultMmapLimit: Int32 = 65_536
      guard let symbol: UnsafeMutableRawPointer = dlsym(nil, "mallopt") else { return }
      typealias Mallopt = @convention(c) (Int32, Int32) -> Int32
      let mallopt: Mallopt = unsafeBitCast(symbol, to: Mallopt.self)

      // `madvise` covers only mapped memory, so grow the heap once and keep it from shrinking.
      _ = mallopt(mmapLimit, 0)
      let block: UnsafeMutableRawPointer? = malloc(heapBytes)
      _ = mallopt(mmapLimit, defaultMmapLimit)
      guard let block else { return }
      _ = mallopt(trimThreshold, .max)
      let start: UnsafeMutableRawPointer = (block + smallBytes).alignedToPage
      madvise(start, block + heapBytes - start, MADV_HUGEPAGE)
      free(block)
    #endif
  }
}

extension UnsafeMutableRawPointer {
  fileprivate var alignedToPage: UnsafeMutableRawPointer {
    self - Int(bitPattern: self) % Int(getpagesize())
  }
}
