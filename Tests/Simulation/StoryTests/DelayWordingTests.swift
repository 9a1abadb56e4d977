import Basics
import Engine
import Testing

struct DelayWordingTests {
  @Test(arguments: [true, false])
  func onlyATwoWayDelayIsToldAsEachWay(isOneWay: Bool) {
    let link = Fault.Target.link(from: "master-1", to: "worker-1", isOneWay: isOneWay)
    let text = Fault(link, .delay(.milliseconds(200))).text
    #expect(text.hasSuffix("each way") != isOneWay, "\(text)")
  }
}
