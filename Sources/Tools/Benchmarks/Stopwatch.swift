import Platform

/// Time and memory of this process.
struct Stopwatch {
  private let wall = DispatchTime.now().uptimeNanoseconds
  private let cpu = Self.cpuNow()

  var wallSeconds: Double { Double(DispatchTime.now().uptimeNanoseconds - wall) / 1e9 }
  var cpuMicroseconds: Double { Self.cpuNow() - cpu }

  /// The microseconds of processor time that `work` takes.
  static func time(_ work: () -> Void) -> Double {
    let stopwatch = Stopwatch()
    work()
    return stopwatch.cpuMicroseconds
  }

  /// The processor time of all threads of another process; nil if the system does not report it.
  static func cpuMilliseconds(of process: pid_t) -> Double? {
    #if canImport(Glibc)
      var (clock, time) = (clockid_t(), timespec())
      guard clock_getcpuclockid(process, &clock) == 0, clock_gettime(clock, &time) == 0 else {
        return nil
      }
      return Double(time.tv_sec) * 1e3 + Double(time.tv_nsec) / 1e6
    #else
      return nil
    #endif
  }

  private static func cpuNow() -> Double {
    let usage = usage
    return Double(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1e6
      + Double(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec)
  }

  private static var usage: rusage {
    var usage = rusage()
    #if canImport(Glibc)
      getrusage(Int32(RUSAGE_SELF.rawValue), &usage)
    #else
      getrusage(RUSAGE_SELF, &usage)
    #endif
    return usage
  }

  // MARK: Memory

  static var peakMemoryMiB: Int {
    #if canImport(Glibc)
      Int(usage.ru_maxrss) >> 10
    #else
      Int(usage.ru_maxrss) >> 20
    #endif
  }

  /// The peak memory of a running process; nil if the system does not report it.
  static func peakMemoryMiB(of process: pid_t) -> Int64? {
    let status: String? = try? String(contentsOfFile: "/proc/\(process)/status", encoding: .utf8)
    let line: Substring? = status?.split(separator: "\n").first { $0.hasPrefix("VmHWM:") }
    return line.flatMap { Int64($0.filter(\.isNumber)) }.map { $0 >> 10 }
  }

  /// This process's resident memory; 0 if the system does not report it.
  static var residentBytes: Int64 {
    guard let text = try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8) else {
      return 0
    }
    let words = text.split(separator: " ")
    guard words.count > 1, let pages = Int64(words[1]) else { return 0 }
    return pages * Int64(sysconf(Int32(_SC_PAGESIZE)))
  }

  /// Asks the allocator to return unused memory to the system. The Glibc module lacks the header
  /// for this call.
  static func releaseFreeMemory() {
    guard let symbol = dlsym(nil, "malloc_trim") else { return }
    _ = unsafeBitCast(symbol, to: (@convention(c) (Int) -> Int32).self)(0)
  }
}
