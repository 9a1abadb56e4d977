import FileAccess
import Foundation
import Testing

// The child is asked through /proc.
#if os(Linux)
  struct HostProgramTests {
    private func output(of words: [String]) throws -> String {
      let program = try HostProgram(words, isQuiet: true)
      var bytes: [UInt8] = []
      while let piece = program.read(waitingMilliseconds: 1_000) { bytes += piece }
      _ = program.finish(stopping: false)
      return String(decoding: bytes, as: UTF8.self)
    }

    @Test func aQuietProgramInheritsNoSocket() throws {
      let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
      try #require(descriptor >= 0)
      defer { close(descriptor) }
      let listing = try output(of: ["ls", "-l", "/proc/self/fd/"])
      #expect(listing.contains("pipe:"))
      #expect(!listing.contains("socket:"))
    }

    @Test func aProgramInheritsNoBlockedSignal() throws {
      var blocked = sigset_t()
      var before = sigset_t()
      sigemptyset(&blocked)
      sigaddset(&blocked, SIGTERM)
      pthread_sigmask(SIG_BLOCK, &blocked, &before)
      defer { pthread_sigmask(SIG_SETMASK, &before, nil) }
      let mask = try output(of: ["grep", "SigBlk", "/proc/self/status"])
      #expect(mask == "SigBlk:\t0000000000000000\n")
    }
  }
#endif
