import Basics
import KubeAPI

struct EventStrategy: TypedStrategy {
  typealias Object = Event

  func checkCreate(_ event: Event, _ validator: inout Validator) {
    validator.metadata(event.metadata, Event.kind)
    validator.eventNamespace(event)
  }

  func cells(_ event: Event, age: String, now: Timestamp) -> [String] {
    let target: String = event.involvedObject.kind.lowercased() + "/" + event.involvedObject.name
    let instance: String = event.sourceHost.isEmpty ? event.reportingInstance : event.sourceHost
    let source: String = instance.isEmpty ? event.component : event.component + ", " + instance
    return [
      Cell.age(event.lastSeen, now), event.type, event.reason, target,
      event.involvedObject.fieldPath, source,
      event.printedMessage, Cell.age(event.firstSeen, now), String(event.occurrences),
      event.metadata.name,
    ]
  }
}
