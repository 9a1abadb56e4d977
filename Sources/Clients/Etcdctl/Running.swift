import Basics
import Engine

extension EtcdAccess {
  /// Runs a command to completion, advancing virtual time only as needed. The command is
  /// interrupted after `span`.
  public mutating func run(_ invocation: inout EtcdctlInvocation, for span: Span) {
    let deadline = now + span
    while true {
      invocation.pump(&self)
      if invocation.isFinished || now >= deadline { break }
      step(through: min(deadline, max(now, invocation.nextWake ?? deadline)))
    }
    if !invocation.isFinished { invocation.interrupt(&self) }
  }
}
