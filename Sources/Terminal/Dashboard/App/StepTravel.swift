import Basics
import Engine
import KubeAPI
import Screens
import SessionInterface
import Story
import StoryPlayback

/// Moves the mark along the way of a step that is told, in the first second of its reading time.
struct StepTravel: Sendable {
  /// Without movement, the whole way is lit at once.
  var isOn: Bool = false
  /// For an export, which chooses the mark's place itself. In thousandths.
  var restingAt: Int?
  private var step: TraceID?
  /// In real microseconds.
  private var period: Range<UInt64> = 0..<0

  private static let duration: UInt64 = 1_000_000

  /// - Parameter readingTime: how long the step is held, in real microseconds.
  mutating func follow(_ told: Step?, readingTime: UInt64?, at now: UInt64) {
    guard told?.id != step else { return }
    step = told?.id
    period = now..<now + (told == nil ? 0 : min(readingTime ?? Self.duration, Self.duration))
  }

  /// In thousandths.
  func progress(of told: Step?, at now: UInt64) -> Int {
    if let restingAt { return restingAt }
    guard isOn, let told else { return 1000 }
    guard told.id == step else { return 0 }
    guard period.contains(now) else { return 1000 }
    return Int((now - period.lowerBound) * 1000 / UInt64(period.count))
  }
}

extension AppState {
  /// The step whose actor and way the picture lights.
  var litStep: Step? { status.story.stop?.step ?? toldStep }

  private var toldStep: Step? {
    guard let pace = status.story.guided else { return nil }
    // A command that is given during a pause ends a moment after the last step that it causes.
    let recent = pace.step.flatMap {
      !status.clock.isRunning && timeline.now - $0.at < .milliseconds(50) ? $0 : nil
    }
    return pace.lit ?? recent
  }

  /// A repeat gets only a glance, and nothing travels in it.
  private var travellingStep: Step? {
    guard let step = litStep else { return nil }
    let isGlance = status.clock.isRunning && status.story.guided?.tempo.showsNews == false
    let drawsMachines = showsPicture && screen != .slowMotion || screen == .topology
    return drawsMachines && !isGlance ? step : nil
  }

  var stepProgress: Int { travel.progress(of: travellingStep, at: realNow) }
  package var isMarkTravelling: Bool { stepProgress < 1000 }

  mutating func followTravel() {
    guard travel.isOn else { return }
    let step = travellingStep
    travel.follow(
      step, readingTime: status.clock.isRunning ? status.story.guided?.tempo.readingTime : nil,
      at: realNow)
  }
}
