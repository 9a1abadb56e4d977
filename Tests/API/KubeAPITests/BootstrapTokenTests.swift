import KubeAPI
import Testing

struct BootstrapTokenTests {
  @Test func aSignatureIsADetachedJWS() {
    let signature = BootstrapToken.signature(of: "hello", id: "abcdef", secret: "0123456789abcdef")
    #expect(
      signature
        == "eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9..MxsnbCjBaYzcbNIFa06F-wuF9LX26rhMlrL4zA1511s")
  }
}
